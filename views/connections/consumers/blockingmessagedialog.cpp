// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/consumers/blockingmessagedialog.h"

#include "base/core/displaytime.h"
#include "base/core/job.h"
#include "payload/masking/displaymask.h"
#include "session/blockagewatch.h"
#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/editor/text/editorpane.h"
#include "views/messages/message/maskedtabs.h"
#include "views/messages/message/schemaloader.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/common/text/blockagetexts.h"
#include "views/common/text/visibletext.h"

#include <QAction>
#include <QComboBox>
#include <QPushButton>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

sentences::Message whyNoMessage(NoBlockingMessage reason)
{
    switch (reason) {
    case NoBlockingMessage::Passed:
        return {BlockingMessageDialog::tr("The group has moved past that message."), {}};
    case NoBlockingMessage::Ambiguous:
        return {BlockingMessageDialog::tr("The partition grew too fast to find that message."), {}};
    case NoBlockingMessage::EndOfPartition:
        return {BlockingMessageDialog::tr("No later message is waiting."), {}};
    case NoBlockingMessage::NotListed:
        break;
    }
    return {BlockingMessageDialog::tr("The broker no longer lists that message."),
            BlockingMessageDialog::tr("Search the consumer’s log for this partition.")};
}

QString blockedPosition(const Blockage &blockage, qint64 distance, const DeadLetter &message)
{
    constexpr qsizetype maxIdLength = 200;
    QStringList parts{visible(blockage.queue)};
    if (blockage.offset)
        parts += BlockingMessageDialog::tr("offset %1").arg(*blockage.offset + distance);
    else if (!message.transactionId.isEmpty())
        parts += visible(message.transactionId.left(maxIdLength));
    if (message.enqueuedAt)
        parts += BlockingMessageDialog::tr("sent %1").arg(DisplayTime::dateTime(*message.enqueuedAt));
    if (blockage.waiting > distance + 1)
        parts += BlockingMessageDialog::tr("%L1 waiting behind it").arg(*blockage.waiting - distance - 1);
    return parts.join(u" · "_s);
}

} // namespace

BlockingMessageDialog::BlockingMessageDialog(Session &session, const Blockage &blockage, QWidget *parent)
    : QDialog(parent)
    , m_session(&session)
    , m_blockages{blockage}
    , m_heading(wrappedLabel("blockingMessageHeading", this))
    , m_partition(namedWidget<QComboBox>("blockingMessagePartition", tr("Partition"), this))
    , m_position(wrappedLabel("blockingMessagePosition", this))
    , m_banner(hiddenBanner("blockingMessageBanner", this))
    , m_retry(new QAction(tr("Try again"), this))
    , m_tabs(namedWidget<QTabWidget>("blockingMessageTabs", this))
    , m_headers(new HeadersView(m_tabs))
{
    setUpDialog(this, "blockingMessageDialog", tr("Blocking message"));
    setFontWeight(m_heading, QFont::DemiBold);
    m_banner->setClosable(false);

    std::ranges::copy_if(session.blockages().of(blockage.queue, blockage.group), std::back_inserter(m_blockages),
                         [&blockage](const Blockage &other) {
                             return other.queue == blockage.queue && other.partition != blockage.partition;
                         });
    m_partition->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_partition->setMinimumContentsLength(16);
    for (const Blockage &each : m_blockages)
        m_partition->addItem(tr("Partition %1").arg(visible(each.partition)));
    m_partition->setVisible(m_blockages.size() > 1);

    auto *editor = new PayloadEditor(m_tabs);
    m_payload = new PayloadViews(editor, new EditorPane(editor, m_tabs), m_tabs);
    m_headers->setBlocked(tr("These headers are read-only."));
    m_tabs->setDocumentMode(true);
    m_tabs->addTab(m_payload, tr("&Payload"));
    m_tabs->addTab(m_headers, tr("&Headers"));
    m_masked = new MaskedTabs(*m_tabs, *m_payload, *m_headers);
    QSizePolicy policy = m_tabs->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_tabs->setSizePolicy(policy);
    PlainLabel *note = wrappedLabel("blockingMessageNote", this,
                                    tr("Message 1 is the first that the group has not acknowledged. A consumer that "
                                       "reads in batches may be failing on a later one."));
    style::setMuted(note);

    auto *heading = new QHBoxLayout;
    heading->addWidget(m_heading, 1);
    heading->addWidget(m_partition);
    QVBoxLayout *column = dialogColumn(this);
    column->addLayout(heading);
    column->addWidget(m_position);
    column->addWidget(m_banner);
    column->addWidget(m_tabs, 1);
    column->addWidget(note);
    column->addLayout(buildButtons());
    resize(760, 540);

    const auto reload = [this] { load(); };
    connect(m_partition, &QComboBox::currentIndexChanged, this, [this] {
        m_distances = {0};
        load();
    });
    connect(m_retry, &QAction::triggered, this, reload);
    connect(&session, &Session::decodersChanged, this, reload);
    connect(&session, &QObject::destroyed, this, &QDialog::reject);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &BlockingMessageDialog::updateMasking);
    connect(m_payload, &PayloadViews::leaveRequested, this, &QDialog::reject);
    connect(m_payload, &PayloadViews::queueDecodersRequested, this, [this] {
        Q_EMIT decodersRequested(m_session, m_message.address.queue, m_payload->controller().decoders());
    });
    load();
}

QBoxLayout *BlockingMessageDialog::buildButtons()
{
    m_previous = plainButton("blockingMessagePrevious", tr("Pre&vious message"), this);
    m_next = plainButton("blockingMessageNext", tr("&Next message"), this);
    m_number = elidedLabel("blockingMessageNumber", this);
    for (QPushButton *button : {m_previous, m_next})
        button->setAutoDefault(true); // Enter on one of them must not close the dialog.
    m_next->setDefault(true);
    connect(m_previous, &QPushButton::clicked, this, [this] {
        m_distances.pop_back();
        load();
    });
    connect(m_next, &QPushButton::clicked, this, [this] {
        m_distances.push_back(m_distances.back() + 1);
        load();
    });
    auto *row = new QHBoxLayout;
    row->addWidget(m_previous);
    row->addWidget(m_next);
    row->addWidget(m_number, 1);
    row->addWidget(closeButtonRow("blockingMessageClose", this));
    return row;
}

void BlockingMessageDialog::updateButtons(bool hasNext)
{
    const QWidget *focused = focusWidget();
    m_next->setEnabled(hasNext);
    m_previous->setEnabled(m_distances.size() > 1);
    if (focused == m_next && !hasNext)
        m_previous->setFocus(); // It would move on to Close.
    m_number->setText(tr("Message %L1").arg(m_distances.size()));
}

QCoro::Task<void> BlockingMessageDialog::load()
{
    if (!m_session)
        co_return;
    const QPointer self(this);
    const quint64 generation = ++m_generation;
    const Blockage blockage = m_blockages.at(std::size_t(m_partition->currentIndex()));
    m_heading->setText(blockagetexts::withGroup(blockage, m_session->depth().now()));
    m_position->setText(tr("Loading…"));
    m_banner->dismiss();
    updateButtons(blockage.waiting > m_distances.back() + 1);
    m_tabs->hide();
    const auto found = co_await m_session->blockages().message(blockage, m_distances.back());
    if (!self || generation != m_generation || !m_session)
        co_return;
    if (found && *found)
        co_return showMessage(blockage, **found);
    const bool isAtEnd = found && found->error() == NoBlockingMessage::EndOfPartition;
    if (isAtEnd || (found && found->error() == NoBlockingMessage::Passed))
        updateButtons(false);
    m_position->setText(isAtEnd ? visible(blockage.queue) : blockedPosition(blockage, m_distances.back(), {}));
    if (found)
        m_banner->show(Banner::Kind::Info, whyNoMessage(found->error()),
                       found->error() == NoBlockingMessage::Ambiguous ? m_retry : nullptr);
    else
        m_banner->show(Banner::Kind::Error, sentences::ofError(found.error()), m_retry);
}

void BlockingMessageDialog::showMessage(const Blockage &blockage, const DeadLetter &message)
{
    qint64 &distance = m_distances.back();
    if (blockage.offset) // The ID of a log record is "<partition>:<offset>".
        distance = std::max(distance, message.messageId.section(u':', 1).toLongLong() - *blockage.offset);
    updateButtons(blockage.waiting > distance + 1);
    m_position->setText(blockedPosition(blockage, distance, message));
    // It is decoded like the dead letters of its queue, whose decoders may be saved under the DLQ's name.
    m_message = message;
    m_message.address.queue = m_session->catalogue().listedFor(blockage.queue);
    m_message.sourceQueue = blockage.queue;
    updateMasking();
    m_headers->showHeaders(message.headers);
    m_tabs->setTabVisible(m_masked->indexOf(m_headers), !message.headers.empty());
    m_payload->setQueueDecoding({}, false);
    m_payload->showPayload(message.payload, false);
    m_tabs->show();
    const SchemaContext schemas = MessageDecoder::of(m_session->client()).contextOf(m_message);
    if (!DecodedMessage::isConfigured(message.payload.view(), schemas))
        return;
    onWorker(queueDecodingOf, message.payload, schemas)
        .then(this, [this, generation = m_generation](const PayloadViews::QueueDecoding &decoding) {
            if (generation == m_generation)
                m_payload->setQueueDecoding(decoding, true);
        });
}

void BlockingMessageDialog::updateMasking()
{
    if (m_session)
        m_masked->showLetter(m_message, DisplayMask::activeFor(m_session->profile().id),
                             MessageDecoder::of(m_session->client()));
}

} // namespace dlo
