// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/retrytimesection.h"

#include "brokers/retrytime.h"
#include "session/session.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/text/visibletext.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace dlo {

RetryTimeSection::RetryTimeSection(const QString &selected, Session &session, ProfileStore &profiles)
    : QueueSection(
          session, tr("Retry time"),
          tr("How long can a consumer take to give up on a message, with all its retries? Where the broker does not "
             "show this, verification uses your time. If it is too short, a redrive can be reported as held and still "
             "fail."))
    , m_profiles(profiles)
    , m_queue(namedWidget<QComboBox>("retryTimeQueue", this))
    , m_time(namedWidget<QLineEdit>("retryTime", this))
{
    m_queue->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_time->setPlaceholderText(tr("Such as 90s or 10m; empty for the default"));
    fieldlimit::guard(m_time);
    listQueues(selected);
    m_time->setText(savedTime());
    m_form->addRow(tr("Consumers &of:"), m_queue);
    m_form->addRow(tr("&Retry time:"), m_time);
    setFocusProxy(m_time);
    connect(m_queue, &QComboBox::currentIndexChanged, this, [this] {
        if (!m_time->isModified())
            m_time->setText(savedTime());
    });
    connect(m_time, &QLineEdit::textChanged, this, &QueueSection::edited);
}

void RetryTimeSection::listQueues(const QString &selected)
{
    const QStringList meant
        = retrytime::queuesMeantBy(selected, m_session->queues(), liveQueues(m_session->profile().options));
    QStringList names = meant;
    for (const Queue &queue : m_session->queues()) {
        if (meant.isEmpty() && !queue.isDeadLetterQueue() && queue.retriesTo.isEmpty())
            names += queue.name;
    }
    names.sort();
    for (const QString &name : std::as_const(names))
        m_queue->addItem(visible(name), name);
    m_queue->addItem(tr("All queues without a time of their own"), QString(retrytime::otherQueues));
    m_queue->setCurrentIndex(meant.size() == 1 ? 0 : -1);
}

QString RetryTimeSection::savedTime() const
{
    const RetryTimes times = m_session ? retryTimes(m_session->profile().options) : RetryTimes();
    const auto saved = times.constFind(m_queue->currentData().toString());
    return saved == times.cend() ? QString() : retrytime::toText(*saved);
}

bool RetryTimeSection::isChanged() const
{
    return m_time->text() != savedTime();
}

QCoro::Task<QString> RetryTimeSection::save()
{
    if (m_queue->currentIndex() < 0)
        co_return tr("Choose the queue that the messages are redriven to.");
    const auto time = retrytime::parse(m_time->text());
    if (!time && !m_time->text().trimmed().isEmpty())
        co_return tr("Enter a duration from 0 to 14 days, such as 90s or 10m.");
    co_return saveOptions(m_profiles,
                          [&](Options &options) { retrytime::set(options, m_queue->currentData().toString(), time); });
}

} // namespace dlo
