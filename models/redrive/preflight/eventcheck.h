// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/copypairs.h"
#include "redrive/preflight/eventcomparison.h"
#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! Whether a consumer would get an event that is out of date, or one that it gets or has had anyway.
class EventCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(EventCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Planned
    {
        std::shared_ptr<std::vector<DeadLetter>> messages = std::make_shared<std::vector<DeadLetter>>(); //!< unedited
        Finding::Rows rows = {};
        bool hasKeys = false;
        bool isComplete = true;
    };

    void addPair(const CheckedMessage &message);
    QCoro::Task<> checkQueue(QString queue, const Planned *planned);
    QCoro::Task<std::shared_ptr<const SourceEvents>> sourceEventsOf(QString queue, const Planned *planned);
    QCoro::Task<QString> labelOf(DeadLetter message);
    QCoro::Task<> describe(QString queue, const Planned *planned, FieldPath field, EventComparison::Result found);

    std::map<QString, Planned> m_planned; //!< by destination
    qsizetype m_kept = 0;
    qsizetype m_keptBytes = 0;
    CopyPairs m_pairs;
    Finding::Rows m_repeated;
    QString m_repeatEvidence;
};

} // namespace dlo
