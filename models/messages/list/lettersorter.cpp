// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/lettersorter.h"

#include "messages/groups/chunks.h"
#include "messages/list/lettercell.h"
#include "messages/list/lettertablemodel.h"
#include "messages/names/namevalue.h"
#include "messages/list/textorder.h"

#include <QHash>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <limits>
#include <ranges>
#include <utility>

namespace dlo {

namespace {

bool sortsAsNumber(const QString &text)
{
    return !text.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

//! What is sorted as a number; unknown is the least.
std::optional<qint64> numberOf(const LetterEntry &letter, int column)
{
    switch (column) {
    case LetterTableModel::FailedAt:
        return letter.failureTime();
    case LetterTableModel::EnqueuedAt:
        return letter.enqueuedAt();
    case LetterTableModel::ExpiresAt:
        return letter.expiresAt();
    case LetterTableModel::State:
        return qint64(letter.handling().state);
    case LetterTableModel::Retries:
        return letter.retries();
    default:
        return letter.payload().transform([](QByteArrayView payload) { return qint64(payload.size()); });
    }
}

bool isNumberColumn(int column)
{
    return column == LetterTableModel::FailedAt || column == LetterTableModel::EnqueuedAt
        || column == LetterTableModel::ExpiresAt || column == LetterTableModel::Retries
        || column == LetterTableModel::Size || column == LetterTableModel::State;
}

QString sortTextOf(const LetterEntry &letter, int column)
{
    switch (column) {
    case LetterTableModel::Error:
        return letter.error();
    case LetterTableModel::Queue:
        return letter.sourceQueue().isEmpty() ? letter.queue() : letter.sourceQueue(); // what the cell begins with
    case LetterTableModel::Group:
        return letter.failedGroup();
    case LetterTableModel::Partition:
        return letter.partition().value_or(QString());
    case LetterTableModel::TransactionId:
        return letter.transactionId();
    case LetterTableModel::MessageId:
        return letter.messageId();
    case LetterTableModel::RowId:
        return letter.rowId();
    case LetterTableModel::Key:
        return lettercell::recordKey(letter.headers());
    default:
        return {};
    }
}

//! Few different ones in many letters.
bool repeats(int column)
{
    return column == LetterTableModel::Queue || column == LetterTableModel::Group
        || column == LetterTableModel::Partition;
}

//! Partitions are mostly numbers: 9 before 10.
std::strong_ordering compareTexts(const QString &a, const QString &b, int column)
{
    if (column == LetterTableModel::Partition && sortsAsNumber(a) && sortsAsNumber(b) && a.size() != b.size())
        return a.size() <=> b.size();
    return TextOrder::compare(a, b) <=> 0;
}

//! What is missing comes last, whichever way the others go.
bool isValueBefore(const PayloadValue &a, const PayloadValue &b, Qt::SortOrder order)
{
    const bool aMissing = a.kind == PayloadValue::Kind::Missing;
    const bool bMissing = b.kind == PayloadValue::Kind::Missing;
    if (aMissing || bMissing) {
        return !aMissing && bMissing;
    }
    const auto result = PayloadValue::compare(a, b);
    return order == Qt::AscendingOrder ? std::is_lt(result) : std::is_gt(result);
}

//! Sorts \a numbers, which are indexes into \a values. The decimals are compared only where their doubles are equal.
void sortNumbers(std::span<quint32> numbers, const std::vector<PayloadValue> &values, Qt::SortOrder order)
{
    std::vector<std::pair<double, quint32>> keyed;
    keyed.reserve(numbers.size());
    for (const quint32 at : numbers) {
        double key = std::numeric_limits<double>::quiet_NaN(); // stays if it is out of range
        std::from_chars(values[at].bytes.begin(), values[at].bytes.end(), key);
        keyed.emplace_back(order == Qt::AscendingOrder ? key : -key, at);
    }
    std::ranges::stable_sort(keyed, [&](const auto &a, const auto &b) {
        return std::islessgreater(a.first, b.first) ? a.first < b.first
                                                    : isValueBefore(values[a.second], values[b.second], order);
    });
    std::ranges::copy(keyed | std::views::values, numbers.begin());
}

} // namespace

LetterSorter::LetterSorter(LetterSearch search, const FailedBetween &failedBetween, Column column, bool usesSendTime,
                           std::optional<QueueTail> tail)
    : m_search(std::move(search))
    , m_failedBetween(failedBetween)
    , m_column(std::move(column))
    , m_usesSendTime(usesSendTime)
    , m_tail(std::move(tail))
{ }

Observed LetterSorter::test(const LetterEntry &letter) const
{
    if (m_tail && !m_tail->contains(letter)) {
        return Observed::No;
    }
    if (m_failedBetween) {
        const auto at = m_usesSendTime ? letter.ageFrom() : letter.failureTime();
        if (!at || *at < m_failedBetween->first || *at > m_failedBetween->second) {
            return at ? Observed::No : Observed::Unknown;
        }
    }
    return m_search.test(letter).value();
}

bool LetterSorter::sortsByPayload() const
{
    return m_column.path || m_column.column == LetterTableModel::Name;
}

PayloadValue LetterSorter::fieldValue(const LetterEntry &letter) const
{
    FieldReader message(letter, m_search.decoder());
    return m_column.path ? sortValue(message, *m_column.path)
                         : nameValue(message, savedNameField(letter, m_search.decoder()));
}

bool LetterSorter::isBefore(const LetterEntry &a, const LetterEntry &b) const
{
    if (sortsByPayload())
        return isValueBefore(fieldValue(a), fieldValue(b), m_column.order);
    const int column = m_column.column;
    const auto result = isNumberColumn(column) ? numberOf(a, column) <=> numberOf(b, column)
                                               : compareTexts(sortTextOf(a, column), sortTextOf(b, column), column);
    return m_column.order == Qt::AscendingOrder ? std::is_lt(result) : std::is_gt(result);
}

//! By keys that are made once for each row: a letter is far away in memory, and to look into a payload takes its time.
template <typename Key, typename KeyOf, typename Before>
void LetterSorter::sortBy(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled, const KeyOf &keyOf,
                          const Before &before) const
{
    std::vector<std::pair<Key, quint32>> keyed;
    keyed.reserve(rows.size());
    for (const quint32 row : rows) {
        if (cancelled) {
            return;
        }
        keyed.emplace_back(keyOf(letters[row]), row);
    }
    const bool ascending = m_column.order == Qt::AscendingOrder;
    std::ranges::stable_sort(keyed, [&](const auto &a, const auto &b) {
        return ascending ? before(a.first, b.first) : before(b.first, a.first);
    });
    std::ranges::transform(keyed, rows.begin(), [](const auto &one) { return one.second; });
}

void LetterSorter::sortByText(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled) const
{
    const int column = m_column.column;
    const auto before = [column](const QString &a, const QString &b) { return std::is_lt(compareTexts(a, b, column)); };
    if (!repeats(column)) {
        TextOrder([&](quint32 row) { return sortTextOf(letters[row], column); }, m_column.order, cancelled).sort(rows);
        return;
    }
    // Only the different ones are compared as texts.
    QHash<QString, quint32> ranks;
    for (const quint32 row : rows) {
        if (cancelled) {
            return;
        }
        ranks.insert(sortTextOf(letters[row], column), 0);
    }
    QStringList texts = ranks.keys();
    std::ranges::sort(texts, before);
    quint32 rank = 0;
    for (qsizetype i = 0; i < texts.size(); ++i) {
        rank += i > 0 && before(texts[i - 1], texts[i]) ? 1 : 0;
        ranks[texts[i]] = rank;
    }
    sortBy<quint32>(
        rows, letters, cancelled, [&](const LetterEntry &letter) { return ranks.value(sortTextOf(letter, column)); },
        std::less<>());
}

void LetterSorter::sortByField(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled) const
{
    using enum PayloadValue::Kind;
    std::vector<PayloadValue> values(rows.size());
    QThreadPool &pool = *QThreadPool::globalInstance();
    forEachChunk(pool, chunksOf(rows.size(), pool), [&](const Chunk &chunk) {
        for (size_t at = chunk.from; at < chunk.to && !cancelled; ++at)
            values[at] = fieldValue(letters[rows[at]]);
    });
    const Qt::SortOrder order = m_column.order;
    // A key ends at its first character beyond ASCII, so it does no harm to cut a later one in half.
    constexpr qsizetype keyBytes = TextOrder::keyLength + 16;
    TextOrder texts(
        [&values](quint32 at) { return QString::fromUtf8(QByteArrayView(values[at].bytes).left(keyBytes)); }, order,
        cancelled);
    texts.setComparison([&values](quint32 a, quint32 b) {
        const auto result = PayloadValue::compare(values[a], values[b]);
        return int(std::is_gt(result)) - int(std::is_lt(result));
    });
    Rows sorted; // indexes into rows and values
    sorted.reserve(rows.size());
    for (const auto kind : order == Qt::AscendingOrder ? std::array{Number, Text, Other, Missing}
                                                       : std::array{Other, Text, Number, Missing}) {
        const size_t first = sorted.size();
        for (quint32 at = 0; at < values.size(); ++at) {
            if (values[at].kind == kind)
                sorted.push_back(at);
        }
        const auto ofKind = std::span(sorted).subspan(first);
        if (kind == Number && !cancelled)
            sortNumbers(ofKind, values, order);
        else if (kind != Missing)
            texts.sort(ofKind);
    }
    for (quint32 &at : sorted)
        at = rows[at];
    rows = std::move(sorted);
}

void LetterSorter::sort(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled) const
{
    if (sortsByPayload())
        return sortByField(rows, letters, cancelled);
    const int column = m_column.column;
    if (isNumberColumn(column)) {
        sortBy<qint64>(
            rows, letters, cancelled,
            [column](const LetterEntry &letter) {
                return numberOf(letter, column).value_or(std::numeric_limits<qint64>::min());
            },
            std::less<>());
        return;
    }
    sortByText(rows, letters, cancelled);
}

LetterSorter::Rows LetterSorter::filter(const Letters &letters, size_t from, size_t to,
                                        const std::atomic_bool &cancelled, qsizetype &untested) const
{
    Rows rows;
    for (size_t row = from; row < to && !cancelled; ++row) {
        const Observed match = hasFilter() ? test(letters[row]) : Observed::Yes;
        if (match == Observed::Yes) {
            rows.push_back(quint32(row));
        }
        untested += match == Observed::Unknown ? 1 : 0;
    }
    return rows;
}

} // namespace dlo
