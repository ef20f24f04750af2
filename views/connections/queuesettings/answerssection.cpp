// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/answerssection.h"

#include "brokers/retrytime.h"
#include "session/session.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/text/visibletext.h"
#include "triage/notes/decisionstore.h"

#include <QFormLayout>
#include <QListWidget>

using namespace Qt::StringLiterals;

namespace dlo {

AnswersSection *AnswersSection::create(const QString &selected, Session &session, DecisionStore &store)
{
    const Options &options = session.profile().options;
    const QStringList meant = retrytime::queuesMeantBy(selected, session.queues(), liveQueues(options));
    const QueueAnswers saved = store.answers(session.decisionScope());
    Answers answers;
    // A DLQ whose sources are not known can concern any queue.
    std::ranges::copy_if(saved.all(), std::back_inserter(answers), [&](const QueueAnswers::Answer &answer) {
        return meant.isEmpty() || answer.queue == selected || meant.contains(answer.queue);
    });
    return answers.empty() ? nullptr : new AnswersSection(std::move(answers), session, store);
}

AnswersSection::AnswersSection(Answers answers, Session &session, DecisionStore &store)
    : QueueSection(session, tr("Answers"),
                   tr("Reviews and commands rely on these answers. Clear one to be asked again."))
    , m_store(store)
    , m_answers(std::move(answers))
    , m_list(namedWidget<QListWidget>("queueAnswers", tr("Saved answers"), this))
{
    m_list->setSpacing(style::smallGap);
    for (const QueueAnswers::Answer &answer : m_answers)
        (new QListWidgetItem(visible(answer.queue + u": "_s + answer.text()), m_list))->setCheckState(Qt::Checked);
    m_form->addRow(m_list);
    setFocusProxy(m_list);
    connect(m_list, &QListWidget::itemChanged, this, &QueueSection::edited);
}

AnswersSection::Answers AnswersSection::cleared() const
{
    Answers answers;
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->checkState() != Qt::Checked)
            answers.push_back(m_answers[size_t(row)]);
    }
    return answers;
}

QCoro::Task<QString> AnswersSection::save()
{
    QueueAnswers removed;
    for (const QueueAnswers::Answer &answer : cleared())
        removed.add(answer);
    m_store.setAnswers(m_session->decisionScope(), {}, removed);
    const auto saved = co_await m_store.sync();
    co_return saved ? QString() : visible(saved.error().serverText);
}

} // namespace dlo
