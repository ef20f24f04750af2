// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/plancheck.h"

namespace dlo {

//! The PlanCheck of the messages that a run has yet to send, after a pause and before it sends failed copies again. GUI
//! thread.
class RestCheck
{
public:
    using MakeCheck = std::function<PlanCheck *(RedrivePlan plan, QObject *parent)>;

    explicit RestCheck(MakeCheck make);

    void setDue() { m_isDue = true; }
    [[nodiscard]] bool isDue() const { return m_isDue; } //!< nothing may be sent meanwhile
    //! The ended check, which is deleted later; null if there was nothing to check. Unless it has finished, it stays
    //! due. The arguments need to live only until the first suspension.
    QCoro::Task<QPointer<PlanCheck>> run(const RedrivePlan &plan, const RunTally &tally, QObject *parent);
    //! Empty if it may be sent.
    [[nodiscard]] QString harmOf(quint32 row) const { return m_excluded.value(row, m_harms.value(row)); }
    //! Its message stays in the DLQ for a reason that no check finds.
    void exclude(quint32 row, const QString &code);

private:
    QCoro::Task<QPointer<PlanCheck>> check(RedrivePlan plan, Finding::Rows rows, Finding::Rows sent,
                                           QPointer<QObject> parent);

    MakeCheck m_make;
    bool m_isDue = false;
    bool m_checksOrder = false; //!< the run leaves messages in the DLQ, so it cannot keep the order itself
    // Codes, by row of the run:
    QHash<quint32, QString> m_harms;
    QHash<quint32, QString> m_excluded;
};

} // namespace dlo
