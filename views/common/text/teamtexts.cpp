// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/teamtexts.h"

#include "views/common/text/decisiontexts.h"
#include "views/common/text/sentences.h"
#include "triage/notes/decision.h"

using namespace Qt::StringLiterals;

namespace dlo::teamtexts {

namespace {

struct TeamTexts
{
    Q_DECLARE_TR_FUNCTIONS(TeamTexts)
};

} // namespace

QString failure(const Error &error)
{
    if (error.component != Component::TeamDatabase)
        return sentences::ofError(error).what;
    if (error.kind == ErrorKind::Conflict)
        return error.serverText;
    const QString pattern = isLinkError(error) ? TeamTexts::tr("The team database cannot be reached: %1")
                                               : TeamTexts::tr("The team database cannot be used: %1");
    return pattern.arg(error.serverText.endsWith(u'.') ? error.serverText : QString(error.serverText + u'.'));
}

QString outage(const Team::Status &status)
{
    const QString age = status.syncedAt == 0
        ? TeamTexts::tr("What your colleagues have done is not known.")
        : TeamTexts::tr("What your colleagues have done is known up to %Ln minute(s) ago.", nullptr,
                        int((QDateTime::currentMSecsSinceEpoch() - status.syncedAt) / 60'000) + 1);
    return status.error ? QString(failure(*status.error) + u' ' + age) : age;
}

QString version(const DecisionRows &rows)
{
    QStringList parts;
    for (const DecisionRow &row : rows) {
        if (row.kind == DecisionRow::decisionKind)
            parts += decisiontexts::summary(row.decision());
        else
            parts << row.note().text << row.note().owner << row.note().ticket;
    }
    parts.removeAll(QString());
    return parts.isEmpty() ? TeamTexts::tr("(removed)") : parts.join(u" · "_s).simplified();
}

} // namespace dlo::teamtexts
