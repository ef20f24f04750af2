// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/text/causetexts.h"

#include "views/text/visibletext.h"

#include <QCoreApplication>
#include <QStringList>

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
    QStringList parts{note.status == CauseStatus::None ? QString() : status(note.status),
                      note.owner.isEmpty() ? QString() : CauseTexts::tr("Owner: %1").arg(visible(note.owner)),
                      visible(note.ticket), visible(note.text.simplified())};
    parts.removeAll(QString());
    return parts.join(u" · ");
}

} // namespace dlo::causetexts
