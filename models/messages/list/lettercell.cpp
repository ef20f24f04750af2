// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/lettercell.h"

#include "brokers/headerrules.h"
#include "base/core/displaytime.h"
#include "messages/list/lettertablemodel.h"

#include <QDateTime>
#include <QLocale>
#include <QTimeZone>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::lettercell {

namespace {

constexpr qsizetype longestCell = 300;
constexpr qsizetype longestToolTip = 2000;

QString timeCell(std::optional<EpochMs> time)
{
    return time ? DisplayTime::dateTime(*time) : QString();
}

template <typename T>
QVariant valueOf(const std::optional<T> &known)
{
    return known ? QVariant::fromValue(*known) : QVariant();
}

QVariant textOrNothing(const QString &text)
{
    return text.isEmpty() ? QVariant() : QVariant(text);
}

QString plainTip(const QString &text)
{
    return u"<p style=\"white-space:pre-wrap\">%1</p>"_s.arg(text.left(longestToolTip).toHtmlEscaped());
}

QString handlingTip(const Handling &handling)
{
    QStringList lines{stateText(handling.state), handling.who, handling.at > 0 ? timeCell(handling.at) : QString(),
                      handling.reason};
    lines.removeAll(QString());
    return plainTip(lines.join(u'\n'));
}

} // namespace

QString firstLine(const QString &text)
{
    const auto begin = QStringView(text).trimmed();
    const auto end = std::ranges::find_if(begin, [](QChar c) {
        return c == u'\n' || c == u'\r' || c == QChar::LineSeparator || c == QChar::ParagraphSeparator;
    });
    return begin.first(std::min<qsizetype>(end - begin.begin(), longestCell)).toString();
}

QString stateText(HandledState state)
{
    switch (state) {
    case HandledState::Open:
        break;
    case HandledState::Redriven:
        return LetterTableModel::tr("Redriven");
    case HandledState::Discarded:
        return LetterTableModel::tr("Discarded");
    }
    return LetterTableModel::tr("Open", "a message that is not handled yet");
}

QString text(const DeadLetter &letter, int column)
{
    switch (column) {
    case LetterTableModel::FailedAt:
        return timeCell(letter.failureTime());
    case LetterTableModel::EnqueuedAt:
        return timeCell(letter.enqueuedAt);
    case LetterTableModel::ExpiresAt:
        return timeCell(letter.expiresAt);
    case LetterTableModel::Size:
        return letter.payload.isPresent()
            ? QLocale().formattedDataSize(letter.payload.size(), 1, QLocale::DataSizeTraditionalFormat)
            : QString();
    default:
        return firstLine(value(letter, column).toString());
    }
}

QVariant value(const DeadLetter &letter, int column)
{
    switch (column) {
    case LetterTableModel::FailedAt:
        return valueOf(letter.failureTime());
    case LetterTableModel::Error:
        return textOrNothing(letter.error);
    case LetterTableModel::Queue:
        return textOrNothing(letter.sourceQueue.isEmpty() ? letter.address.queue
                                                          : letter.sourceQueue + u" → "_s + letter.address.queue);
    case LetterTableModel::Group:
        return textOrNothing(letter.failedGroup());
    case LetterTableModel::Partition:
        return valueOf(letter.address.partition);
    case LetterTableModel::Retries:
        return valueOf(letter.retries);
    case LetterTableModel::TransactionId:
        return textOrNothing(letter.transactionId);
    case LetterTableModel::EnqueuedAt:
        return valueOf(letter.enqueuedAt);
    case LetterTableModel::ExpiresAt:
        return valueOf(letter.expiresAt);
    case LetterTableModel::Size:
        return letter.payload.isPresent() ? QVariant(qint64(letter.payload.size())) : QVariant();
    case LetterTableModel::MessageId:
        return textOrNothing(letter.headers.empty() || !letter.address.group.isEmpty() ? letter.messageId
                                                                                       : letter.name());
    case LetterTableModel::RowId:
        return textOrNothing(letter.rowId);
    case LetterTableModel::State:
        return stateText(letter.handling.state);
    default:
        return {};
    }
}

QString toolTip(const DeadLetter &letter, int column)
{
    const auto known = value(letter, column);
    if (!known.isValid()) {
        return {};
    }
    switch (column) {
    case LetterTableModel::FailedAt:
    case LetterTableModel::EnqueuedAt:
    case LetterTableModel::ExpiresAt:
        return QDateTime::fromMSecsSinceEpoch(known.toLongLong(), QTimeZone::UTC).toString(Qt::ISODateWithMs);
    case LetterTableModel::Retries:
        return known.toString();
    case LetterTableModel::State:
        return handlingTip(letter.handling);
    case LetterTableModel::Size:
        return QLocale().toString(known.toLongLong());
    default:
        return plainTip(known.toString());
    }
}

bool isNumber(int column)
{
    return column == LetterTableModel::Retries || column == LetterTableModel::Size;
}

QString recordKey(const std::vector<Header> &headers)
{
    const auto row = std::ranges::find(headers, recordKeyRow, &Header::name);
    return row != headers.end() && row->value ? QString::fromUtf8(payloadStart(*row->value)).left(longestCell)
                                              : QString();
}

} // namespace dlo::lettercell
