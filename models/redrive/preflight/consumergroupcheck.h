// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"
#include "brokers/actionpreview.h"

#include <QCoreApplication>

namespace dlo {

//! Who receives the copies, on brokers whose dead letters belong to consumer groups.
class ConsumerGroupCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(ConsumerGroupCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    //! Hashes of IDs. A set of a million would stall the window, so finish() sorts them on a worker.
    using Messages = std::vector<size_t>;
    using Reader = ActionPreview::Reader;
    struct Copy
    {
        quint32 row = 0;
        size_t message = 0; //!< one message has a row for each group that failed it
        size_t partition = 0; //!< a hash
        bool goesBack = false; //!< in another queue, it is new to every group
    };
    struct Target
    {
        std::vector<Copy> copies = {};
        QHash<Reader, Messages> failedIn = {};
        QMap<Reader, Finding::Rows> rowsOfGroup = {}; //!< of those that go back
    };

    void addListedFailures(const EntryList &listed);
    //! By group: the rows whose copies it receives. Empty optional: all.
    using Receivers = QMap<Reader, std::optional<Finding::Rows>>;
    [[nodiscard]] static Finding repeatsIn(const QString &queue, const Target &target, Receivers receivers);
    QCoro::Task<> checkConflation(const Target *target, ConsumerGroup group);
    QCoro::Task<> readFailures(QString queue, Target *target);
    QCoro::Task<> checkEarlierCopies(QString queue, const Target *target);
    QCoro::Task<> checkTarget(QString queue, Target *target, std::vector<ConsumerGroup> groups);

    QMap<QString, Target> m_targets;
    bool m_isRouted = false; //!< a copy returns to a reading queue through its source
};

} // namespace dlo
