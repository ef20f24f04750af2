// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/text/causetexts.h"

#include "views/text/visibletext.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace dlo::causetexts {

namespace {

struct CauseTexts
{
    Q_DECLARE_TR_FUNCTIONS(CauseTexts)
};

} // namespace

QString status(CauseStatus status)
{
    switch (status) {
    case CauseStatus::Investigating:
        return CauseTexts::tr("Investigating");
    case CauseStatus::FixReady:
        return CauseTexts::tr("Fix ready");
    case CauseStatus::Resolved:
        return CauseTexts::tr("Resolved");
    case CauseStatus::WontFix:
        return CauseTexts::tr("Won’t fix");
    case CauseStatus::None:
        break;
    }
    return CauseTexts::tr("No status");
}

QString line(const CauseNote &note)
{
    QStringList parts{note.isUntied ? untied() : QString(),
                      note.status == CauseStatus::None ? QString() : status(note.status),
                      note.owner.isEmpty() ? QString() : CauseTexts::tr("Owner: %1").arg(visible(note.owner)),
                      visible(note.ticket), visible(note.text.simplified())};
    parts.removeAll(QString());
    return parts.join(u" · ");
}

QString untied()
{
    return CauseTexts::tr("Not tied to a queue");
}

CauseNote combined(const NotesByQueue &notes)
{
    if (!notes.isEmpty() && std::count(notes.begin(), notes.end(), notes.first()) == notes.size())
        return notes.first();
    QStringList tied;
    QStringList others;
    for (const auto &[queue, note] : notes.asKeyValueRange()) {
        if (note.isUntied)
            others += line(note);
        else if (!note.isEmpty())
            tied += visible(queue) + QLatin1StringView(": ") + line(note);
    }
    others.removeDuplicates();
    return {.text = (tied + others).join(u"; ")};
}

} // namespace dlo::causetexts
