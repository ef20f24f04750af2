// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/lettertablemodel.h"

#include "base/core/job.h"
#include "payload/fields/headerfield.h"
#include "base/core/displaytime.h"
#include "messages/diagnosis/cause/cachecontext.h"
#include "messages/list/lettercell.h"
#include "messages/list/letterdifference.h"
#include "messages/list/payloadcells.h"

#include <QCoroFuture>
#include <QFuture>
#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<DeadLetter> LetterTableModel::letter(int row) const
{
    return row >= 0 && row < rowCount() ? std::optional(m_store.at(m_order[size_t(row)])) : std::nullopt;
}

const DeadLetter &LetterTableModel::shown(int row) const
{
    const auto &wanted = entry(row);
    if (m_made.first != wanted) {
        m_made = {wanted, wanted.letter()};
    }
    return m_made.second;
}

int LetterTableModel::rowOf(const LetterKey &key) const
{
    const auto storeRow = m_store.find(key);
    const auto found = std::ranges::find(m_order, storeRow, [](quint32 row) { return qsizetype(row); });
    return storeRow < 0 || found == m_order.end() ? -1 : int(found - m_order.begin());
}

void LetterTableModel::append(const std::vector<LetterEntry> &letters)
{
    const auto first = m_store.size();
    const bool expires
        = std::ranges::any_of(letters, [](const LetterEntry &one) { return one.deadline().has_value(); });
    if (m_store.append(letters) == 0) {
        return;
    }
    noteExpiry(expires);
    mergeIn(first);
    Q_EMIT totalChanged();
}

QCoro::Task<void> LetterTableModel::update(std::vector<LetterEntry> letters)
{
    const auto number = ++m_update;
    if (std::max(m_store.size(), qsizetype(letters.size())) <= inlineRows) {
        auto difference = compareLetters(m_store.entries(), m_store.serials(), letters);
        apply(difference);
        co_return;
    }
    const QPointer<LetterTableModel> self(this);
    auto difference = co_await onWorker(
        m_pool, [entries = m_store.snapshot(), serials = m_store.serials(), letters = std::move(letters)] {
            return compareLetters(*entries, serials, letters);
        });
    if (!self || number != m_update) {
        co_return;
    }
    // Letters that were replaced are let go of by the worker: there may be many.
    auto *const pool = m_pool;
    apply(difference);
    pool->start([replaced = std::move(difference)] { });
}

void LetterTableModel::apply(LetterDifference &difference)
{
    const auto changed = takeOver(difference);
    const auto expires = [](const LetterEntry &one) { return one.deadline().has_value(); };
    noteExpiry(std::ranges::any_of(difference.added, expires)
               || std::ranges::any_of(changed, [&](qsizetype row) { return expires(m_store.entry(row)); }));
    emitRowsChanged(changed);
    const auto countBefore = m_store.size();
    m_updating = true;
    dropRows(m_store.rowsOf(difference.gone));
    m_updating = false;
    const auto first = m_store.size();
    m_store.append(difference.added);
    if (!changed.empty()) {
        reorder();
    } else if (m_store.size() != first) {
        mergeIn(first);
    }
    if (m_store.size() != countBefore || first != countBefore) {
        Q_EMIT totalChanged();
    }
}

void LetterTableModel::removeLetters(const std::vector<LetterKey> &keys)
{
    const auto before = m_store.size();
    std::vector<qsizetype> gone(keys.size());
    std::ranges::transform(keys, gone.begin(), [this](const LetterKey &key) { return m_store.find(key); });
    dropRows(std::move(gone));
    if (m_store.size() != before) {
        Q_EMIT totalChanged();
    }
}

void LetterTableModel::removeLettersSoon(const std::vector<LetterKey> &keys)
{
    if (m_store.size() <= longList || keys.empty()) {
        return removeLetters(keys);
    }
    const bool isDue = !m_leaving.empty();
    m_leaving.insert(m_leaving.end(), keys.begin(), keys.end());
    if (isDue)
        return;
    QTimer::singleShot(std::chrono::ceil<std::chrono::milliseconds>(m_nextRemoval.remainingTimeAsDuration()), this,
                       [this] {
                           m_nextRemoval.setRemainingTime(std::chrono::seconds(1));
                           removeLetters(std::exchange(m_leaving, {}));
                       });
}

void LetterTableModel::setDrafts(const QSet<LetterKey> &drafts)
{
    const auto before = std::exchange(m_drafts, drafts);
    const auto changed = (before - drafts) + (drafts - before);
    std::vector<qsizetype> rows;
    for (const auto &key : changed) {
        if (const auto row = m_store.find(key); row >= 0) {
            rows.push_back(row);
        }
    }
    emitRowsChanged(rows);
}

void LetterTableModel::clear()
{
    cancelJob();
    ++m_update;
    m_made = {};
    if (m_store.size() > inlineRows) { // the worker lets go of them: that takes its time
        m_pool->start([letters = m_store.snapshot()] { });
    }
    beginResetModel();
    m_order.clear();
    m_untested = 0;
    m_tail.reset();
    m_store.clear();
    endResetModel();
    if (std::exchange(m_knowsExpiry, false)) {
        Q_EMIT expiryKnown();
    }
    Q_EMIT totalChanged();
}

void LetterTableModel::noteExpiry(bool known)
{
    if (known && !std::exchange(m_knowsExpiry, true)) {
        Q_EMIT expiryKnown();
    }
}

void LetterTableModel::setFilter(const QString &line)
{
    if (m_filter == line) {
        return;
    }
    m_filter = line;
    const auto search = LetterSearch::read(line, QDateTime::currentDateTime(DisplayTime::timeZone()));
    m_filterError = search ? std::nullopt : std::optional(search.error());
    if (search) {
        m_search = *search;
        m_search.setDecoder(m_decoder);
        reorder(true);
    }
}

void LetterTableModel::setDecoder(MessageDecoder decoder)
{
    // Without rows, the same decoders may still have read the lists that the loader has cached.
    const bool isReload = decoder.settings().decoders && decoder.settings().decoders == m_decoder.settings().decoders;
    m_decoder = std::move(decoder);
    m_search.setDecoder(m_decoder);
    if (total() > 0 || isReload)
        forgetCauses();
    refreshCauses();
}

void LetterTableModel::refreshCauses()
{
    m_cells->setDecoder(m_decoder);
    emitColumnsChanged(0, columnCount() - 1, {Qt::DisplayRole});
    if (m_search.needsPayload() || m_sortColumn >= Preview) {
        reorder();
    }
}

void LetterTableModel::setFailedBetween(const FailedBetween &range)
{
    if (m_failedBetween == range && !m_tail) {
        return;
    }
    m_failedBetween = range;
    m_tail.reset();
    reorder(true);
}

void LetterTableModel::setTail(const QueueTail &tail)
{
    m_failedBetween.reset();
    m_tail = tail;
    reorder(true);
}

void LetterTableModel::sort(int column, Qt::SortOrder order)
{
    if (column < 0 || column >= columnCount() || (column == m_sortColumn && order == m_sortOrder)) {
        return;
    }
    m_sortColumn = column;
    m_sortOrder = order;
    reorder();
}

int LetterTableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_order.size());
}

int LetterTableModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount) + int(payloadPaths().size());
}

QVariant LetterTableModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid)) {
        return {};
    }
    switch (role) {
    case PreviewRole: {
        const auto cells = m_cells->of(m_store.serials()[m_order[size_t(index.row())]], entry(index.row()));
        return QVariant::fromValue(cells ? cells->preview : PayloadPreview());
    }
    case RedrivesRole:
        return m_redrives(shown(index.row()));
    case HasDraftRole:
        return m_drafts.contains(shown(index.row()).key());
    default:
        break;
    }
    if (index.column() >= Key) {
        return payloadData(index, role);
    }
    std::optional<DeadLetter> worded;
    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole || role == Qt::AccessibleTextRole;
    if (isText && index.column() == Error)
        worded = DeadLetter{.error = errorCell(index.row(), role == Qt::ToolTipRole)};
    const auto &letter = worded ? *worded : shown(index.row());
    const auto known = [&](const QString &text, const QString &otherwise) { return text.isEmpty() ? otherwise : text; };
    switch (role) {
    case Qt::DisplayRole:
        return known(lettercell::text(letter, index.column()), u"–"_s);
    case Qt::ToolTipRole: {
        QString tip;
        for (const QString &remark : remarks(index))
            tip += u"<p>%1</p>"_s.arg(remark.toHtmlEscaped());
        return QString(tip + known(lettercell::toolTip(letter, index.column()), tr("Not reported")));
    }
    case Qt::AccessibleTextRole:
        return accessibleText(index, known(lettercell::text(letter, index.column()), tr("not reported")));
    case Qt::TextAlignmentRole:
        return int(Qt::AlignVCenter | (lettercell::isNumber(index.column()) ? Qt::AlignRight : Qt::AlignLeft));
    case SortRole:
        return lettercell::value(letter, index.column());
    default:
        return {};
    }
}

QString LetterTableModel::accessibleText(const QModelIndex &index, const QString &text) const
{
    const auto cell = tr("%1: %2").arg(headerData(index.column(), Qt::Horizontal, Qt::DisplayRole).toString(), text);
    const QStringList more = remarks(index);
    return more.isEmpty() ? cell : cell + u". "_s + more.join(u' ');
}

//! The row's marks in words, for one of its cells.
QStringList LetterTableModel::remarks(const QModelIndex &index) const
{
    const bool hasError = !shown(index.row()).error.isEmpty();
    if (index.column() != Error && (hasError || index.column() != Preview))
        return {};
    QStringList sentences;
    if (const int redrives = index.data(RedrivesRole).toInt(); redrives > 0)
        sentences.append(tr("Failed again after %Ln redrive(s).", nullptr, redrives));
    if (index.data(HasDraftRole).toBool())
        sentences.append(tr("This message has an unsent draft."));
    return sentences;
}

void LetterTableModel::setRedriveCounter(std::function<int(const DeadLetter &)> counter)
{
    m_redrives = std::move(counter);
    emitColumnsChanged(0, ColumnCount - 1, {RedrivesRole});
}

void LetterTableModel::setNameTitle(const QString &title)
{
    if (std::exchange(m_nameTitle, title) != title)
        Q_EMIT headerDataChanged(Qt::Horizontal, Name, Name);
}

void LetterTableModel::setHasTopics(bool has)
{
    if (std::exchange(m_hasTopics, has) != has)
        Q_EMIT headerDataChanged(Qt::Horizontal, Queue, Queue);
}

void LetterTableModel::setCountsOnlyReceives(bool counts)
{
    if (std::exchange(m_countsOnlyReceives, counts) != counts)
        Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
}

QVariant LetterTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignVCenter | (lettercell::isNumber(section) ? Qt::AlignRight : Qt::AlignLeft));
    }
    if (role == Qt::ToolTipRole && section == TransactionId) {
        return tr("Transaction ID");
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    if (section >= ColumnCount) {
        const QString &path = payloadPaths()[size_t(section - ColumnCount)].text();
        return headerNameIn(path).isEmpty() ? path : headerNameIn(path);
    }
    switch (Column(section)) {
    case FailedAt:
        return tr("Failed (%1)", "a time zone").arg(DisplayTime::zoneName());
    case Error:
        return faultField().isEmpty() ? tr("Error") : faultField();
    case Queue:
        return m_hasTopics ? tr("Topic") : tr("Queue");
    case Group:
        return tr("Consumer group");
    case Partition:
        return m_partitionTitle;
    case Retries:
        return m_countsOnlyReceives ? tr("Receives") : tr("Retries");
    case TransactionId:
        return tr("ID");
    case EnqueuedAt:
        return tr("Enqueued (%1)", "a time zone").arg(DisplayTime::zoneName());
    case Size:
        return tr("Size");
    case MessageId:
        return tr("Message ID");
    case RowId:
        return tr("Row ID");
    case ExpiresAt:
        return tr("Expires (%1)", "a time zone").arg(DisplayTime::zoneName());
    case State:
        return tr("State");
    case Key:
        return tr("Key", "of a Kafka record");
    case Preview:
        return tr("Payload");
    case Name:
        return m_nameTitle.isEmpty() ? tr("Message") : m_nameTitle;
    case ColumnCount:
        break;
    }
    return {};
}

} // namespace dlo
