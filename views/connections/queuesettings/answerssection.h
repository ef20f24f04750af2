// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueanswers.h"
#include "views/connections/queuesettings/queuesection.h"

class QListWidget;

namespace dlo {

class DecisionStore;

//! The answers that were saved for a queue, or for a DLQ's sources. Clearing one removes it.
class AnswersSection final : public QueueSection
{
    Q_OBJECT
public:
    //! Null if there are none.
    [[nodiscard]] static AnswersSection *create(const QString &selected, Session &session, DecisionStore &store);

    [[nodiscard]] bool isChanged() const override { return !cleared().empty(); }
    QCoro::Task<QString> save() override;

private:
    using Answers = std::vector<QueueAnswers::Answer>;

    AnswersSection(Answers answers, Session &session, DecisionStore &store);
    [[nodiscard]] Answers cleared() const;

    DecisionStore &m_store;
    Answers m_answers;
    QListWidget *m_list;
};

} // namespace dlo
