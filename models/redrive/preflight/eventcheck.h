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
        Finding::Rows rows = {};
        Finding::Rows withKeys = {};
        LoadedLetters messages = {}; //!< of \c rows, in finish()
        QString destination = {};
    };

    //! An import, a restore or a copy for another queue is meant to have every message.
    [[nodiscard]] bool mayRepeat(const CheckedMessage &message) const;
    void addPair(const CheckedMessage &message);
    //! A reading queue has later events from its other sources, and may have partitions of its own.
    QCoro::Task<> checkReadingQueue(QString queue, QString destination, Finding::Rows rows, PlannedLetters asSent);
    QCoro::Task<> checkQueue(QString queue, const Planned *planned);
    QCoro::Task<std::shared_ptr<const SourceEvents>> readSource(EventComparison::Input input,
                                                                const EventComparison *comparison);
    QCoro::Task<QString> labelOf(const Planned *planned, std::size_t at);
    QCoro::Task<> describe(QString queue, const Planned *planned, FieldPath field, EventComparison::Result found);

    std::map<QString, Planned> m_planned; //!< by destination
    std::map<std::pair<QString, QString>, Finding::Rows> m_routed; //!< by reading queue and destination
    QSet<quint32> m_outdated; //!< rows
    QHash<quint32, DeadLetter> m_asSent; //!< unedited, by row, where the plan has another payload or key
    std::vector<bool> m_mayRepeat = std::vector<bool>(plan().letters.size()); //!< by row
    CopyPairs m_pairs;
    Finding::Rows m_repeated;
    QString m_repeatEvidence;
};

} // namespace dlo
