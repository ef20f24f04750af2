// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/causetexts.h"

#include "messages/diagnosis/cause/causekey.h"
#include "views/common/text/visibletext.h"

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

QString title(const QString &cause)
{
    return CauseKey::parse(cause).title(CauseTexts::tr("(no error text)"));
}

QString advice(FailureClass failureClass, const QString &function)
{
    switch (failureClass) {
    case FailureClass::Outage:
        return CauseTexts::tr("Probably an outage. Redrive when it is over.");
    case FailureClass::BadData:
        return CauseTexts::tr("The payload is at fault. Fix it, and then redrive.");
    case FailureClass::Bug:
        return function.isEmpty()
            ? CauseTexts::tr("Probably a bug in the consumer. Redrive after a deploy.")
            : CauseTexts::tr("Probably a bug in %1. Redrive after a deploy.").arg(visible(function));
    case FailureClass::Permanent:
        return CauseTexts::tr("A redrive will probably fail again.");
    case FailureClass::Unclassified:
        break;
    }
    return {};
}

QString line(const CauseNote &note)
{
    QStringList parts{note.isUntied ? untied() : QString(), visible(note.tag),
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
    if (!notes.isEmpty() && std::ranges::count(notes, notes.first()) == notes.size())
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
