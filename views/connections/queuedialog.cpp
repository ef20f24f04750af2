// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuedialog.h"

#include "brokers/queueroles.h"
#include "session/profilestore.h"
#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/fieldlimit.h"
#include "views/common/growtofit.h"
#include "views/common/plainlabel.h"
#include "views/text/sentences.h"
#include "views/common/visibledelegate.h"
#include "views/text/visibletext.h"
#include "views/common/dialogparts.h"
#include "views/common/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int queueDialogWidth = 540;

QString errorText(const Error &error)
{
    const auto message = sentences::ofError(error);
    return QString(message.what + u' ' + message.next).trimmed();
}

} // namespace

QueueDialog::QueueDialog(Session &session, ProfileStore &profiles, const QString &confirm, QWidget *parent)
    : QDialog(parent)
    , m_session(&session)
    , m_profiles(profiles)
    , m_form(new QFormLayout)
    , m_status(wrappedLabel("queueStatus", this))
    , m_confirm(new QPushButton(confirm, this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    m_status->hide();
    m_confirm->setObjectName(u"queueConfirm"_s);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->addButton(m_confirm, QDialogButtonBox::AcceptRole);
    auto *column = new QVBoxLayout(this);
    column->setSpacing(10);
    column->addWidget(new PlainLabel(sentences::connection(session.profile()), PlainLabel::Fit::Elide, this));
    column->addLayout(m_form);
    column->addWidget(m_status);
    column->addStretch(1);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QueueDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(&session, &QObject::destroyed, this, &QDialog::reject);
}

void QueueDialog::done(int result)
{
    ++m_lookup;
    QDialog::done(result);
}

void QueueDialog::watch(QLineEdit *field)
{
    fieldlimit::guard(field);
    const auto reset = [this, field] {
        ++m_lookup;
        m_checked = {};
        const bool tooLong = fieldlimit::exceeds(field);
        m_confirm->setEnabled(!tooLong && !queue().isEmpty());
        report(tooLong ? fieldlimit::sentence() : QString());
    };
    connect(field, &QLineEdit::textChanged, this, reset);
    reset();
    QWidget *input = field->parentWidget() == this ? field : field->parentWidget();
    auto *buttons = findChild<QDialogButtonBox *>();
    setTabOrder(input, buttons);
    input->setFocus();
}

void QueueDialog::report(const QString &text)
{
    showLine(m_status, text);
    growToFit(*this);
}

void QueueDialog::submit()
{
    if (!m_session || !m_session->isReady())
        return report(tr("No connection is open."));
    if (!m_checked.unverified.isEmpty())
        return save();
    report(tr("Checking…"));
    QCoro::connect(queuemarking::check(m_session->client(), queue(), destination()), this,
                   [this, lookup = ++m_lookup](const Result<queuemarking::Check> &checked) {
                       if (lookup == m_lookup)
                           onChecked(checked);
                   });
}

void QueueDialog::onChecked(const Result<queuemarking::Check> &checked)
{
    using enum queuemarking::Check::Problem;
    if (!checked)
        return report(errorText(checked.error()));
    if (checked->problem == OwnDestination)
        return report(tr("A DLQ cannot be its own default destination."));
    if (checked->problem != None)
        return report(tr("The broker has no queue named %1.")
                          .arg(visible(checked->problem == NoQueue ? checked->queue : checked->destination)));
    m_checked = *checked;
    // A queue that is already in the tree needs no second confirmation.
    if (m_session && std::ranges::contains(m_session->queues(), m_checked.queue, &Queue::name))
        m_checked.unverified.removeAll(m_checked.queue);
    if (m_checked.unverified.isEmpty())
        return save();
    report(tr("This connection cannot check that %1 exists. Check the spelling, then confirm again to save.")
               .arg(visible(m_checked.unverified.join(u", "_s))));
}

void QueueDialog::save()
{
    if (!m_session || !m_session->isReady())
        return report(tr("No connection is open."));
    const auto saved = m_profiles.changeOptions(
        QString(m_session->profile().id), [this](auto &options) { apply(options, *m_session->client(), m_checked); });
    if (saved)
        accept();
    else
        report(errorText(saved.error()));
}

MarkDialog::MarkDialog(const QString &queue, Session &session, ProfileStore &profiles, QWidget *parent)
    : QueueDialog(session, profiles, tr("&Mark as DLQ"), parent)
    , m_queue(queue)
    , m_destination(new QComboBox(this))
    , m_isLive(checkBox("markLive"_L1, tr("Mark it as &live instead, so that checks do not take it for an error queue"),
                        this))
{
    setObjectName(u"markDialog"_s);
    const auto &queues = session.queues();
    const auto known = std::ranges::find(queues, queue, &Queue::name);
    const bool marked = known != queues.end() && known->marked;
    setWindowTitle(marked ? tr("Set default destination") : tr("Mark as DLQ"));
    if (marked)
        confirmButton()->setText(tr("&Save"));

    QStringList names;
    for (const Queue &each : queues) {
        if (each.name != queue)
            names += each.name;
    }
    names.sort();
    m_destination->setObjectName(u"markDestination"_s);
    m_destination->setItemDelegate(new VisibleDelegate(m_destination));
    m_destination->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_destination->setEditable(true);
    m_destination->setInsertPolicy(QComboBox::NoInsert);
    // Inline completion would turn a typed "orders" into "orders-dlq".
    m_destination->completer()->setCompletionMode(QCompleter::PopupCompletion);
    m_destination->completer()->setCaseSensitivity(Qt::CaseSensitive);
    m_destination->addItems(names);
    m_destination->setCurrentIndex(-1);
    m_destination->setEditText(defaultDestinationOf(queues, queue));
    m_destination->lineEdit()->setPlaceholderText(tr("Optional"));

    form()->addRow(tr("Queue:"), new PlainLabel(visible(queue), PlainLabel::Fit::Elide, this));
    form()->addRow(tr("Default &destination:"), m_destination);
    form()->addRow(new PlainLabel(tr("Messages that name no source queue are redriven to the default destination. The "
                                     "mark is saved with this connection; nothing changes on the broker."),
                                  PlainLabel::Fit::Wrap, this));
    form()->addRow(m_isLive);
    addWarning(queuemarking::riskOf(queues, queue));
    watch(m_destination->lineEdit());
    setTabOrder(m_destination, m_isLive);
    connect(m_isLive, &QCheckBox::toggled, this, [this, text = confirmButton()->text()](bool isLive) {
        m_destination->setEnabled(!isLive);
        confirmButton()->setText(isLive ? tr("&Mark as live") : text);
        if (auto *warning = findChild<Banner *>())
            warning->setVisible(!isLive);
    });
    resize(queueDialogWidth, heightForWidth(queueDialogWidth));
}

void MarkDialog::addWarning(queuemarking::Risk risk)
{
    using enum queuemarking::Risk;
    if (risk == None)
        return confirmButton()->setDefault(true);
    const QString what = risk == HasPolicy ? tr("This queue has its own DLQ, so it is probably live.")
        : risk == HasConsumer              ? tr("This queue has messages in flight, so it may have a consumer.")
                                           : tr("Mark this queue only if it holds nothing but dead letters.");
    auto *warning = hiddenBanner("markWarning", this);
    warning->setClosable(false);
    form()->addRow(warning);
    warning->show(risk == MayBeLive ? Banner::Kind::Warning : Banner::Kind::Error,
                  {what,
                   tr("The live-queue guard does not apply to a marked queue: its messages are treated "
                      "like any other dead letters.")});
    auto *cancel = findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Cancel);
    confirmButton()->setProperty(theme::primary, false);
    (risk == MayBeLive ? confirmButton() : cancel)->setDefault(true);
}

QString MarkDialog::destination() const
{
    return m_isLive->isChecked() ? QString() : m_destination->currentText();
}

void MarkDialog::apply(queuemarking::Options &options, const Broker &broker, const queuemarking::Check &checked) const
{
    if (m_isLive->isChecked())
        queuemarking::markLive(options, broker, checked.queue);
    else
        queuemarking::mark(options, broker, checked);
}

AddQueueDialog::AddQueueDialog(Session &session, ProfileStore &profiles, QWidget *parent)
    : QueueDialog(session, profiles, tr("&Add"), parent)
    , m_queue(new QLineEdit(this))
{
    setObjectName(u"addQueueDialog"_s);
    setWindowTitle(tr("Add queue"));
    m_queue->setObjectName(u"addQueueName"_s);
    m_queue->setPlaceholderText(tr("Name, ID, URL or ARN"));
    form()->addRow(tr("&Queue:"), m_queue);
    form()->addRow(new PlainLabel(tr("Adds an existing queue to this connection. Nothing changes on the broker."),
                                  PlainLabel::Fit::Wrap, this));
    confirmButton()->setDefault(true);
    watch(m_queue);
    resize(queueDialogWidth, heightForWidth(queueDialogWidth));
}

QString AddQueueDialog::queue() const
{
    return m_queue->text().trimmed();
}

void AddQueueDialog::apply(queuemarking::Options &options, const Broker &broker,
                           const queuemarking::Check &checked) const
{
    queuemarking::add(options, broker, checked.queue);
}

} // namespace dlo
