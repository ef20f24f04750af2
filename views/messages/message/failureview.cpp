// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/failureview.h"

#include "brokers/failures/deathhistory.h"
#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/maskedmessage.h"
#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/common/visiblelines.h"
#include "views/common/dialogparts.h"

#include <QClipboard>
#include <QDateTime>
#include <QFontDatabase>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QLocale>
#include <QPlainTextEdit>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! Never splits a surrogate pair.
QString elidedFailureText(const QString &text, qsizetype longest)
{
    return text.size() <= longest ? text : text.left(longest - (text[longest].isLowSurrogate() ? 1 : 0)) + u'…';
}
} // namespace

FailureView::FailureView(QWidget *parent)
    : QScrollArea(parent)
    , m_form(new QFormLayout)
    , m_error(addRow("failureError"_L1, tr("Error")))
    , m_type(addRow("failureType"_L1, tr("Exception type")))
    , m_time(addRow("failureTime"_L1, tr("Failed at")))
    , m_attempts(addRow("failureAttempts"_L1, tr("Attempts")))
    , m_origin(addRow("failureOrigin"_L1, tr("Origin")))
    , m_task(addRow("failureTask"_L1, tr("Task")))
    , m_taskDue(addRow("failureTaskDue"_L1, tr("Task due")))
    , m_taskExpiry(addRow("failureTaskExpiry"_L1, tr("Task expiry")))
    , m_redrives(addRow("failureRedrives"_L1, tr("Redriven")))
    , m_deliveries(addRow("failureDeliveries"_L1, tr("Deliveries left")))
    , m_copies(addRow("failureCopies"_L1, tr("Duplicates")))
    , m_history(addRow("failureHistory"_L1, tr("Dead-lettered")))
    , m_format(addRow("failureFormat"_L1, tr("Reported by")))
    , m_wrapped(addRow("failureWrapped"_L1, tr("Original message")))
    , m_traceArea(new QWidget)
    , m_traceTitle(wrappedLabel("failureTraceTitle", m_traceArea))
    , m_trace(readOnlyTextBox("failureTrace"_L1, tr("Stack trace"), m_traceArea))
{
    setObjectName("failureView"_L1);
    setAccessibleName(tr("Failure details"));
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    m_form->setHorizontalSpacing(8);
    m_form->setVerticalSpacing(4);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_trace->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_trace->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_trace->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_trace->setMinimumHeight(120);
    auto *copy = iconButton("failureCopyTrace"_L1, u"copy"_s, tr("Copy the whole stack trace"), m_traceArea);
    connect(copy, &QToolButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_texts.failure.stackTrace); });

    auto *title = new QHBoxLayout;
    title->addWidget(m_traceTitle, 1);
    title->addWidget(copy);
    auto *trace = innerColumn(m_traceArea, 2);
    trace->addLayout(title);
    trace->addWidget(m_trace, 1);
    auto *content = new QWidget;
    auto *column = paddedColumn(content, {8, 8, 2, 4});
    column->addLayout(m_form);
    column->addWidget(m_traceArea, 1);
    column->addStretch(0);
    setWidget(content);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &FailureView::showTimes);
    showTexts({});
}

PlainLabel *FailureView::addRow(QLatin1StringView name, const QString &title)
{
    auto *value = new PlainLabel(PlainLabel::Fit::Wrap);
    value->setObjectName(name);
    value->setAccessibleDescription(title);
    m_form->addRow(title, value);
    if (auto *label = qobject_cast<QLabel *>(m_form->labelForField(value)))
        label->setAlignment(Qt::AlignLeading | Qt::AlignTop); // next to the first of several lines
    return value;
}

void FailureView::setRow(PlainLabel *value, const QString &text)
{
    constexpr qsizetype longest = 500; // the heading has the whole error
    value->setText(visibleLines(elidedFailureText(text, longest)));
    m_form->setRowVisible(value, !text.isEmpty());
}

FailureView::Texts FailureView::textsOf(const DeadLetter &letter, const FailureRules &rules, const MaskRules &masks,
                                        const MessageDecoder &decoder)
{
    // What a text widget lays out without delay.
    constexpr qsizetype longestTrace = 50'000;
    constexpr qsizetype longestLine = 2'000;
    constexpr qsizetype mostLines = 1'000;
    constexpr qsizetype mostKeys = 10;
    Texts texts{.failure = rules.read(letter.headers, letter.payload.view(), letter.address.queue),
                .deliveriesLeft = letter.deliveriesLeft,
                .copyNumber = letter.copyNumber,
                .copyCount = letter.copyCount,
                .redrives = letter.redrives};
    Failure &failure = texts.failure;
    if (failure.wrapped)
        failure.wrapped->payload.clear();
    if (letter.failedAt)
        failure.failedAt = letter.failedAt;
    if (masks.masksHeader(failures::deathHeader))
        failure.history.clear();
    std::vector<QString *> quoted{&failure.error, &failure.exceptionType, &failure.origin, &failure.stackTrace,
                                  &failure.task};
    for (DeadLettering &entry : failure.history) {
        entry.routingKeys.resize(std::min(entry.routingKeys.size(), mostKeys));
        for (QString &key : entry.routingKeys) // they often hold customer IDs
            quoted.push_back(&key);
    }
    if (!masks.isEmpty()) {
        const MaskScan scan(masks, letter, decoder);
        const MessageMasker masker(scan);
        for (QString *text : quoted)
            *text = masker.failure(*text);
    }
    const QString trace = QString(failure.stackTrace).replace("\r\n"_L1, "\n"_L1);
    QStringList lines = elidedFailureText(trace, longestTrace).split(u'\n').mid(0, mostLines);
    for (QString &line : lines)
        line = elidedFailureText(line, longestLine);
    const QString shown = lines.join(u'\n');
    texts.isTraceCut = shown != trace;
    texts.shownTrace = visibleLines(shown);
    return texts;
}

void FailureView::showLetter(const DeadLetter &letter, const FailureRules &rules, const MaskRules &masks)
{
    if (letter.key() != m_key || masks != m_masks)
        showTexts({});
    m_key = letter.key();
    m_masks = masks;
    m_job.start(
        this,
        [letter, rules, masks, decoder = DisplayMask::decoderFor()] { return textsOf(letter, rules, masks, decoder); },
        [this](const Texts &texts) {
            showTexts(texts);
            Q_EMIT failureRead(!texts.isEmpty());
        });
}

void FailureView::clear()
{
    m_job.cancel();
    showTexts({});
}

void FailureView::showTexts(const Texts &texts)
{
    if (texts.shownTrace != m_texts.shownTrace) // keeps the selection and scroll position on a refresh
        m_trace->setPlainText(texts.shownTrace);
    m_texts = texts;
    const Failure &failure = m_texts.failure;
    setRow(m_error, failure.error.trimmed().section(u'\n', 0, 2));
    setRow(m_type, failure.exceptionType);
    showTimes();
    showCounts();
    setRow(m_task, failure.task);
    setRow(m_attempts, failure.attempts ? QLocale().toString(*failure.attempts) : QString());
    setRow(m_origin, failure.origin);
    setRow(m_format, failure.format);
    QString wrapped;
    if (failure.wrapped && failure.wrapped->pointer.isEmpty())
        wrapped = tr("The writer of the dead letter encoded it. A redrive undoes that.");
    else if (failure.wrapped)
        wrapped = (failure.wrapped->encoding != WrappedMessage::Encoding::Json
                           && failure.wrapped->redrive == WrappedMessage::Redrive::Wrapper
                       ? tr("At %1. To edit it, use “Decode” on the Payload tab.", "a JSON Pointer")
                       : tr("At %1.", "a JSON Pointer"))
                      .arg(failure.wrapped->pointer);
    setRow(m_wrapped, wrapped);
    m_traceTitle->setText(texts.isTraceCut ? tr("Stack trace (truncated; copy it to see all of it)")
                                           : tr("Stack trace"));
    m_traceArea->setVisible(!failure.stackTrace.isEmpty());
}

void FailureView::showCounts()
{
    const QLocale locale;
    const auto &left = m_texts.deliveriesLeft;
    QString deliveries;
    if (left)
        deliveries = tr("%1. The broker drops the message when none are left.").arg(locale.toString(*left));
    setRow(m_deliveries, deliveries);
    setRow(m_redrives, m_texts.redrives > 0 ? tr("%Ln time(s)", nullptr, m_texts.redrives) : QString());
    setRow(m_copies,
           m_texts.copyCount > 1 ? tr("%1 of %2 identical messages")
                                       .arg(locale.toString(m_texts.copyNumber), locale.toString(m_texts.copyCount))
                                 : QString());
}

QString FailureView::reasonText(const DeadLettering &entry)
{
    switch (entry.reason) {
    case DeadLettering::Reason::Rejected:
        return tr("rejected by a consumer");
    case DeadLettering::Reason::Expired:
        return tr("expired (TTL)");
    case DeadLettering::Reason::QueueFull:
        return tr("queue length limit exceeded");
    case DeadLettering::Reason::DeliveryLimit:
        return tr("delivery limit exceeded");
    case DeadLettering::Reason::Other:
        break;
    }
    return visible(entry.reasonName);
}

QString FailureView::historyText(const DeadLettering &entry)
{
    const int count = int(std::min<qint64>(entry.count.value_or(0), std::numeric_limits<int>::max()));
    QStringList lines{visible(entry.queue) + u": "_s + reasonText(entry)};
    QStringList when;
    if (count > 0)
        when.append(tr("%Ln time(s)", nullptr, count));
    if (entry.time)
        when.append(count > 1 ? tr("first at %1").arg(sentences::localTime(*entry.time))
                              : sentences::localTime(*entry.time));
    QStringList route;
    if (entry.exchange)
        route.append(entry.exchange->isEmpty() ? tr("Default exchange")
                                               : tr("Exchange %1").arg(visible(*entry.exchange)));
    if (const QString keys = entry.routingKeys.join(u", "_s); !keys.isEmpty())
        route.append(tr("routing key %1").arg(visible(keys)));
    lines << when.join(u", "_s) << route.join(u", "_s);
    lines.removeAll(QString());
    return lines.join(u'\n');
}

void FailureView::showTimes()
{
    const Failure &failure = m_texts.failure;
    const auto timeText = [](std::optional<EpochMs> at) { return at ? sentences::localTime(*at) : QString(); };
    setRow(m_time, timeText(failure.failedAt));
    setRow(m_taskDue, timeText(failure.notBefore));
    const QString expiry = timeText(failure.discardedAfter);
    const bool hasExpired = failure.discardedAfter && *failure.discardedAfter < QDateTime::currentMSecsSinceEpoch();
    setRow(m_taskExpiry,
           hasExpired
               ? tr("Expired at %1. Workers will discard the task unless you change its “expires” header.").arg(expiry)
               : expiry);
    QStringList entries;
    for (const DeadLettering &entry : failure.history)
        entries.append(historyText(entry));
    m_history->setText(entries.join(u"\n\n"_s));
    m_form->setRowVisible(m_history, !entries.isEmpty());
}

} // namespace dlo
