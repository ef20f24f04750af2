// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/retrytimedialog.h"

#include "brokers/retrytime.h"
#include "session/profilestore.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/growtofit.h"
#include "views/common/plainlabel.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

RetryTimeDialog::RetryTimeDialog(const QString &selected, const Session &session, ProfileStore &profiles,
                                 QWidget *parent)
    : QDialog(parent)
    , m_profiles(profiles)
    , m_profileId(session.profile().id)
    , m_saved(retryTimes(session.profile().options))
    , m_queue(new QComboBox(this))
    , m_time(new QLineEdit(this))
    , m_problem(wrappedLabel("retryTimeProblem"_L1, this))
{
    setObjectName(u"retryTimeDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Retry time"));
    m_queue->setObjectName(u"retryTimeQueue"_s);
    m_queue->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_time->setObjectName(u"retryTime"_s);
    m_time->setPlaceholderText(tr("Such as 90s or 10m; empty for the default"));
    fieldlimit::guard(m_time);
    m_problem->hide();
    listQueues(selected, session);
    showSavedTime();

    auto *form = new QFormLayout;
    form->addRow(tr("Consumers &of:"), m_queue);
    form->addRow(tr("&Retry time:"), m_time);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole)->setDefault(true);
    auto *column = dialogColumn(this);
    column->addWidget(wrappedLabel(
        "retryTimeHint"_L1, this,
        tr("How long can a consumer take to give up on a message, with all its retries? Where the broker does not "
           "show this, verification uses your time. If it is too short, a redrive can be reported as held and still "
           "fail.")));
    column->addLayout(form);
    column->addWidget(m_problem);
    column->addStretch();
    column->addWidget(buttons);
    connect(m_queue, &QComboBox::currentIndexChanged, this, &RetryTimeDialog::showSavedTime);
    connect(m_time, &QLineEdit::textChanged, m_problem, &QWidget::hide);
    connect(buttons, &QDialogButtonBox::accepted, this, &RetryTimeDialog::save);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(&session, &QObject::destroyed, this, &QDialog::reject);
    const int wanted = 80 * fontMetrics().averageCharWidth();
    resize(wanted, heightForWidth(wanted));
    if (m_queue->currentIndex() >= 0)
        m_time->setFocus();
}

void RetryTimeDialog::listQueues(const QString &selected, const Session &session)
{
    const QStringList meant
        = retrytime::queuesMeantBy(selected, session.queues(), liveQueues(session.profile().options));
    QStringList names = meant;
    for (const Queue &queue : session.queues()) {
        if (meant.isEmpty() && !queue.isDeadLetterQueue() && queue.retriesTo.isEmpty())
            names += queue.name;
    }
    names.sort();
    for (const QString &name : std::as_const(names))
        m_queue->addItem(visible(name), name);
    m_queue->addItem(tr("All queues without a time of their own"), QString(retrytime::otherQueues));
    m_queue->setCurrentIndex(meant.size() == 1 ? 0 : -1);
}

void RetryTimeDialog::showSavedTime()
{
    const auto saved = m_saved.constFind(m_queue->currentData().toString());
    if (!m_time->isModified())
        m_time->setText(saved == m_saved.cend() ? QString() : retrytime::toText(*saved));
}

void RetryTimeDialog::save()
{
    if (m_queue->currentIndex() < 0)
        return report(tr("Choose the queue that the messages are redriven to."));
    const auto time = retrytime::parse(m_time->text());
    if (!time && !m_time->text().trimmed().isEmpty())
        return report(tr("Enter a duration from 0 to 14 days, such as 90s or 10m."));
    const auto saved = m_profiles.changeOptions(
        m_profileId, [&](auto &options) { retrytime::set(options, m_queue->currentData().toString(), time); });
    if (saved)
        return accept();
    const auto message = sentences::ofError(saved.error());
    report(message.what + u' ' + message.next);
}

void RetryTimeDialog::report(const QString &problem)
{
    showLine(m_problem, problem);
    growToFit(*this);
}

} // namespace dlo
