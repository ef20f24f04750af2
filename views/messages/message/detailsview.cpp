// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/detailsview.h"

#include "base/core/displaytime.h"
#include "monitoring/dlq/dlqindex.h"
#include "messages/list/lettercell.h"
#include "messages/list/traceid.h"
#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QClipboard>
#include <QCryptographicHash>
#include <QFontDatabase>
#include <QGridLayout>
#include <QGuiApplication>
#include <QLocale>
#include <QToolButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr qsizetype hashedAtOnce = qsizetype(256) * 1024; // what is longer is hashed on a worker

//! An id in a right-to-left script must not turn what stands around it (first strong isolate … pop).
QString isolated(const QString &text)
{
    return QChar(0x2068) + text + QChar(0x2069);
}
} // namespace

DetailsView::DetailsView(QWidget *parent)
    : QScrollArea(parent)
{
    setObjectName("detailsView"_L1);
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    auto *content = new QWidget;
    auto *grid = new QGridLayout(content);
    grid->setContentsMargins(8, 8, 2, 8);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    addRow(grid, u"handled"_s, tr("State"));
    addRow(grid, u"handledBy"_s, tr("Handled by"));
    addRow(grid, u"handledAt"_s, tr("Handled at"));
    addRow(grid, u"handledReason"_s, tr("Reason"));
    addRow(grid, u"queue"_s, tr("Queue"));
    addRow(grid, u"sourceQueue"_s, tr("Source queue"));
    addRow(grid, u"partition"_s, tr("Partition"));
    addRow(grid, u"fifoGroup"_s, tr("FIFO group"));
    addRow(grid, u"sequence"_s, tr("Sequence number"));
    addRow(grid, u"state"_s, tr("State when read"));
    addRow(grid, u"partitionId"_s, tr("Partition ID"));
    addRow(grid, u"group"_s, tr("Consumer group"));
    addRow(grid, u"siblings"_s, tr("Also failed in"));
    addRow(grid, u"transactionId"_s, tr("Transaction ID"));
    addRow(grid, u"redriveId"_s, tr("Redrive ID"));
    addRow(grid, u"deduplicationId"_s, tr("Deduplication ID"));
    addRow(grid, u"messageId"_s, tr("Message ID"));
    addRow(grid, u"rowId"_s, tr("Dead letter ID"));
    addRow(grid, u"failedAt"_s, tr("Failed at"));
    addRow(grid, u"enqueuedAt"_s, tr("Enqueued at"));
    addRow(grid, u"expiresAt"_s, tr("Expires at"));
    addRow(grid, u"retries"_s, tr("Retries"));
    addRow(grid, u"producer"_s, tr("Producer"));
    addRow(grid, u"trace"_s, tr("Trace ID"));
    addRow(grid, u"protection"_s, tr("Encryption"));
    addRow(grid, u"size"_s, tr("Size"));
    addRow(grid, u"sha256"_s, tr("SHA-256"));
    grid->setRowStretch(int(m_rows.size()), 1);
    setWidget(content);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &DetailsView::showTimes);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &DetailsView::showTraceId);
}

void DetailsView::addRow(QGridLayout *grid, const QString &id, const QString &title)
{
    const int row = int(m_rows.size());
    auto *name = new QLabel;
    name->setTextFormat(Qt::PlainText);
    name->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    auto *value = new PlainLabel(PlainLabel::Fit::Wrap);
    value->setObjectName("details_"_L1 + id);
    value->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    auto *copy = iconButton("detailsCopy_"_L1 + id, u"copy"_s, {}, nullptr);
    connect(copy, &QToolButton::clicked, this,
            [this, row] { QGuiApplication::clipboard()->setText(m_rows[size_t(row)].copied); });
    name->setBuddy(value);
    grid->addWidget(name, row, 0);
    grid->addWidget(value, row, 1);
    grid->addWidget(copy, row, 2);
    m_rows.push_back({id, name, value, copy, {}});
    setTitle(id, title);
}

void DetailsView::showPlace(const DeadLetter &letter)
{
    const auto &address = letter.address;
    setOrNotTold(u"queue"_s, address.queue);
    setOrNotTold(u"sourceQueue"_s, letter.sourceQueue);
    if (address.partition)
        set(u"partition"_s, isolated(visible(*address.partition)), *address.partition);
    else
        set(u"partition"_s, tr("Removed by the broker"), {});
    setOrNotTold(u"partitionId"_s, address.partitionId);
    set(u"group"_s, isolated(sentences::groupName(letter.failedGroup())), letter.failedGroup());
    setOrNotTold(u"fifoGroup"_s, address.partition.value_or(QString()));
    setOrNotTold(u"sequence"_s, letter.sequence);
    const bool isFifo = !letter.sequence.isEmpty() && address.group.isEmpty() && !letter.isLogRecord();
    const bool hasPartition = !isFifo && (address.partition != QString() || !address.group.isEmpty());
    for (const auto &[id, applies] : {std::pair(u"deduplicationId"_s, isFifo), std::pair(u"redriveId"_s, !isFifo)}) {
        setOrNotTold(id, letter.transactionId);
        setRowVisible(id, applies && address.group.isEmpty() && !letter.transactionId.isEmpty());
    }
    setRowVisible(u"fifoGroup"_s, isFifo);
    setRowVisible(u"sequence"_s, !letter.sequence.isEmpty());
    setRowVisible(u"partition"_s, hasPartition);
    setRowVisible(u"partitionId"_s, hasPartition);
    setRowVisible(u"group"_s, !letter.failedGroup().isEmpty());
    setRowVisible(u"siblings"_s, !address.group.isEmpty());
}

void DetailsView::setTitle(const QString &id, const QString &title)
{
    const auto row = std::ranges::find(m_rows, id, &Row::id);
    qobject_cast<QLabel *>(row->name)->setText(title);
    row->value->setAccessibleDescription(title);
    row->copy->setAccessibleName(tr("Copy: %1").arg(title));
    row->copy->setToolTip(row->copy->accessibleName());
}

void DetailsView::setNumbersPartitions(bool numbers)
{
    setTitle(u"sequence"_s, numbers ? tr("Source offset") : tr("Sequence number"));
    setTitle(u"partition"_s, numbers ? tr("Source partition") : tr("Partition"));
    setTitle(u"partitionId"_s, numbers ? tr("DLQ partition") : tr("Partition ID"));
}

void DetailsView::setCountsReceives(bool counts)
{
    setTitle(u"retries"_s, counts ? tr("Receives") : tr("Retries"));
}

void DetailsView::showSiblings(const SiblingGroups &siblings)
{
    QStringList names;
    for (const auto &group : siblings.groups)
        names.append(isolated(sentences::groupName(group)));
    auto text = names.join(u", "_s);
    if (names.isEmpty())
        text = siblings.complete ? tr("No other consumer group") : tr("Not checked");
    else if (!siblings.complete)
        text = tr("%1, and possibly others", "consumer groups").arg(text);
    set(u"siblings"_s, text, siblings.groups.join(u", "_s));
}

void DetailsView::showTimes()
{
    setTime(u"failedAt"_s, m_letter.failureTime());
    setTime(u"enqueuedAt"_s, m_letter.enqueuedAt);
    setTime(u"expiresAt"_s, m_letter.expiresAt);
    setTime(u"handledAt"_s, m_letter.handling.at > 0 ? std::optional(m_letter.handling.at) : std::nullopt);
}

void DetailsView::showTraceId()
{
    setOrNotTold(u"trace"_s, traceid::of(m_letter, DisplayMask::active()));
}

void DetailsView::showHandling(const Handling &handling)
{
    setOrNotTold(u"handled"_s, lettercell::stateText(handling.state));
    setOrNotTold(u"handledBy"_s, handling.who);
    setOrNotTold(u"handledReason"_s, handling.reason);
    for (const QString &id : {u"handled"_s, u"handledBy"_s, u"handledAt"_s})
        setRowVisible(id, !handling.isOpen());
    setRowVisible(u"handledReason"_s, !handling.reason.isEmpty());
}

void DetailsView::showState(LetterState state)
{
    setOrNotTold(u"state"_s,
                 state == LetterState::InFlight      ? tr("In flight (received by a consumer)")
                     : state == LetterState::Delayed ? tr("Delayed (not yet available)")
                     : state == LetterState::Visible ? tr("Visible")
                                                     : QString());
    setRowVisible(u"state"_s, state != LetterState::NotTold);
}

void DetailsView::setRowVisible(const QString &id, bool shown)
{
    const auto row = std::ranges::find(m_rows, id, &Row::id);
    row->name->setVisible(shown);
    row->value->setVisible(shown);
    row->copy->setVisible(shown);
}

void DetailsView::showLetter(const DeadLetter &letter)
{
    m_letter = letter;
    showPlace(letter);
    showState(letter.state);
    showHandling(letter.handling);
    setOrNotTold(u"transactionId"_s, letter.transactionId);
    setRowVisible(u"transactionId"_s, !letter.address.group.isEmpty());
    setOrNotTold(u"messageId"_s, letter.messageId);
    setOrNotTold(u"rowId"_s, letter.rowId);
    showTimes();
    setOrNotTold(u"retries"_s, letter.retries ? QString::number(*letter.retries) : QString());
    setOrNotTold(u"producer"_s, letter.producer);
    showTraceId();
    const auto protection = sentences::protection(letter);
    set(u"protection"_s, protection, protection);
    if (letter.payload.isPresent()) {
        const auto bytes = QLocale().toString(letter.payload.size());
        set(u"size"_s,
            letter.payload.size() < 1024 ? sentences::size(letter.payload.size())
                                         : tr("%1 (%2 bytes)").arg(sentences::size(letter.payload.size()), bytes),
            QString::number(letter.payload.size()));
    } else {
        setOrNotTold(u"size"_s, {});
    }
    m_hashing.cancel();
    m_hashWanted = true;
    set(u"sha256"_s, {}, {});
    if (isVisible())
        updateHash();
}

void DetailsView::showEvent(QShowEvent *event)
{
    QScrollArea::showEvent(event);
    if (m_hashWanted)
        updateHash();
}

void DetailsView::set(const QString &id, const QString &shown, const QString &copied)
{
    const auto row = std::ranges::find(m_rows, id, &Row::id);
    Q_ASSERT(row != m_rows.end());
    row->value->setText(shown);
    row->copied = copied;
    row->copy->setEnabled(!copied.isEmpty());
}

void DetailsView::setOrNotTold(const QString &id, const QString &value)
{
    if (value.isEmpty())
        set(id, tr("Not reported"), {});
    else
        set(id, isolated(visible(value)), value);
}

void DetailsView::setTime(const QString &id, const std::optional<EpochMs> &time)
{
    if (!time) {
        setOrNotTold(id, {});
        return;
    }
    const auto utc = sentences::utcTime(*time);
    const auto shown = sentences::localTime(*time);
    set(id, DisplayTime::zone() == DisplayTime::Zone::Utc ? shown : shown + u'\n' + utc, utc);
}

void DetailsView::updateHash()
{
    m_hashWanted = false;
    if (!m_letter.payload.isPresent()) {
        setOrNotTold(u"sha256"_s, {});
        return;
    }
    const auto sha256
        = [](const Slice &payload) { return QCryptographicHash::hash(payload.view(), QCryptographicHash::Sha256); };
    if (m_letter.payload.size() <= hashedAtOnce)
        return showHash(sha256(m_letter.payload));
    set(u"sha256"_s, tr("Calculating…"), {});
    m_hashing.start(this, std::bind_front(sha256, m_letter.payload), std::bind_front(&DetailsView::showHash, this));
}

void DetailsView::showHash(const QByteArray &sha256)
{
    const auto hash = QString::fromLatin1(sha256.toHex());
    // Groups of eight, so that it can wrap and be compared by eye.
    QString grouped;
    for (qsizetype i = 0; i < hash.size(); i += 8)
        grouped += (i > 0 ? u" "_s : QString()) + hash.sliced(i, 8);
    set(u"sha256"_s, grouped, hash);
}

} // namespace dlo
