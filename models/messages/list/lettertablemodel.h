// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "messages/list/cellvalue.h"
#include "messages/list/queuetail.h"
#include "messages/search/lettersearch.h"

#include <QAbstractTableModel>
#include <QDeadlineTimer>
#include <QCoroTask>
#include <QSet>
#include <QItemSelection>

#include <atomic>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

class QThreadPool;

namespace dlo {

class LetterSorter;
class PayloadCells;
struct LetterDifference;

/*! The table of dead letters: a store and an order vector. Sorting and filtering are computed on a worker from a
   snapshot of what they need, come back with a generation number, and are swapped in; late ones are dropped. No
   QSortFilterProxyModel. update() brings a newer list without losing scroll position or selection:
   rows that stay keep their persistent indexes. Few letters (inlineRows, inlineBytes) are sorted and filtered at once,
   without the worker. Behind the columns that every letter has come those of places in payloads. GUI thread. */
class LetterTableModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        FailedAt,
        Error,
        Queue,
        Group,
        Partition,
        Retries,
        TransactionId,
        EnqueuedAt,
        Size,
        MessageId,
        RowId,
        ExpiresAt,
        State, //!< DeadLetter::handling
        Key, //!< of a log record
        Preview, //!< the start of the payload
        Name, //!< the value of the queue's identifying field, or else the ID
        ColumnCount //!< without those of payloadPaths()
    };
    enum Role
    {
        SortRole = Qt::UserRole,
        PreviewRole, //!< PayloadPreview, masked
        RedrivesRole, //!< int: after how many redrives the message has failed again
        HasDraftRole //!< bool: something was typed over its payload and is kept
    };

    //! What is sorted and filtered on the spot: so many rows, with so many bytes of payload when there is a filter.
    static constexpr qsizetype inlineRows = 500;
    static constexpr qsizetype inlineBytes = qsizetype(256) * 1024;

    //! \a pool must outlive the model; null is the global one.
    explicit LetterTableModel(QThreadPool *pool, QObject *parent = nullptr);
    ~LetterTableModel() override;

    [[nodiscard]] const LetterStore &store() const { return m_store; }
    //! Nothing when \a row is out of range.
    [[nodiscard]] std::optional<DeadLetter> letter(int row) const;
    //! The same, to be kept: it does not change any more. \a row is in range.
    [[nodiscard]] const LetterStore::Entry &entry(int row) const { return m_store.entry(m_order[size_t(row)]); }
    [[nodiscard]] int rowOf(const LetterKey &key) const; //!< -1: not here or filtered out
    //! For each row that is shown, its row in the store.
    [[nodiscard]] const std::vector<quint32> &storeRows() const { return m_order; }
    //! The same of the rows of \a selection, from the top down.
    [[nodiscard]] std::vector<quint32> storeRows(QItemSelection selection) const;

    void append(const std::vector<LetterEntry> &letters);
    void append(std::vector<DeadLetter> letters) { append(LetterEntry::ofAll(std::move(letters))); }
    //! Replaces the content by \a letters: rows that are in both stay where they are. See compareLetters().
    //! A long list is compared on the worker; rows removed meanwhile stay removed. A later update() or clear() wins.
    QCoro::Task<void> update(std::vector<LetterEntry> letters);
    QCoro::Task<void> update(std::vector<DeadLetter> letters) { return update(LetterEntry::ofAll(std::move(letters))); }
    void removeLetters(const std::vector<LetterKey> &keys); //!< in one go
    //! The same for who calls many times a second. Each removal goes through all rows: out of a list longer than
    //! longList they go together, within a second.
    void removeLettersSoon(const std::vector<LetterKey> &keys);
    static constexpr qsizetype longList = 100'000;
    void clear();

    //! Only what LetterSearch finds with \a line; empty: all. With a line that cannot be read the rows stay as they
    //! are.
    void setFilter(const QString &line);
    [[nodiscard]] QString filter() const { return m_filter; }
    //! The broker reports no error and no failure time. Renames columns, and takes effect with the next range.
    void setCountsOnlyReceives(bool counts);
    [[nodiscard]] bool rangeUsesSendTime() const { return m_countsOnlyReceives; }
    void setDecoder(MessageDecoder decoder);
    void refreshCauses(); //!< the expectations of decoder() have changed
    //! While one cause is listed, the Error column shows the value at its PayloadFault::field. Empty: the error.
    void setFaultField(const QString &field);
    [[nodiscard]] const QString &faultField() const;
    void setPartitionTitle(const QString &title) { m_partitionTitle = title; }
    void setNameTitle(const QString &title); //!< empty: a general one
    void setHasTopics(bool has); //!< renames the Queue column
    //! For RedrivesRole, which is DeadLetter::redrives without one. It is called for each row that is painted.
    void setRedriveCounter(std::function<int(const DeadLetter &)> counter);
    [[nodiscard]] const MessageDecoder &decoder() const { return m_decoder; }
    //! Hidden because the filter could not be tested on them, see SearchGap.
    [[nodiscard]] qsizetype untested() const { return std::min(m_untested, m_store.size() - rowCount()); }
    //! Why filter() cannot be read; set before setFilter() returns.
    [[nodiscard]] const std::optional<SearchError> &filterError() const { return m_filterError; }
    //! Besides: only those that failed from the first to the second of these moments, both included. Letters of which
    //! it is not known when they failed are not among them.
    using FailedBetween = std::optional<std::pair<EpochMs, EpochMs>>;
    void setFailedBetween(const FailedBetween &range);
    [[nodiscard]] const FailedBetween &failedBetween() const { return m_failedBetween; }
    //! Stands in for a time range where messages have no failure time. Each of the two replaces the other.
    void setTail(const QueueTail &tail);
    [[nodiscard]] const std::optional<QueueTail> &tail() const { return m_tail; }
    [[nodiscard]] bool hasRange() const { return m_failedBetween || m_tail; }
    //! While a filter is carried out on the worker, what it found so far is shown, but for a moment at first. Off: not
    //! before it is all there. What is selected and not found yet would no longer be selected; one row is looked at
    //! first. On at first.
    void setShowsEarly(bool shows) { m_showsEarly = shows; }
    //! The rows shown are a part of those that the filter will have found.
    [[nodiscard]] bool isPartial() const { return m_partial; }
    //! Places in payloads, each a column behind the others. Those that stay keep their columns, as far as their order
    //! is the same. When the one by which is sorted goes, the newest letters come first again.
    void setPayloadPaths(const std::vector<FieldPath> &paths);
    [[nodiscard]] const std::vector<FieldPath> &payloadPaths() const;
    //! An open letter was here, since clear(), of which it is known when it expires.
    [[nodiscard]] bool knowsExpiry() const { return m_knowsExpiry; }
    [[nodiscard]] int sortColumn() const { return m_sortColumn; }
    [[nodiscard]] Qt::SortOrder sortOrder() const { return m_sortOrder; }
    //! A filter or sort is being computed: the rows shown are still those of before.
    [[nodiscard]] bool isBusy() const { return m_job != nullptr; }
    //! Those over whose payload something was typed that was not sent.
    void setDrafts(const QSet<LetterKey> &drafts);
    [[nodiscard]] const QSet<LetterKey> &drafts() const { return m_drafts; }
    //! True while update() takes out rows: they vanished from the broker's list, nobody here removed them.
    [[nodiscard]] bool isUpdating() const { return m_updating; }
    //! Letters before the filter.
    [[nodiscard]] int total() const { return int(m_store.size()); }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

Q_SIGNALS:
    void orderChanged(); //!< a filter or sort was swapped in
    void earlyShown(); //!< some of what a filter finds was swapped in; more comes
    void expiryKnown(); //!< knowsExpiry() became true or false
    void busyChanged();
    void totalChanged();

private:
    struct Job;

    [[nodiscard]] LetterSorter sorter() const;
    [[nodiscard]] QStringList remarks(const QModelIndex &index) const;
    [[nodiscard]] QString accessibleText(const QModelIndex &index, const QString &text) const;
    [[nodiscard]] QVariant payloadData(const QModelIndex &index, int role) const;
    [[nodiscard]] std::optional<QString> payloadCell(const QModelIndex &index) const;
    [[nodiscard]] QString errorCell(int row, bool isToolTip) const;
    void removePayloadColumn(int at);
    void refreshNames();
    void showPayloadCells(quint64 serial);
    void noteExpiry(bool known);
    [[nodiscard]] bool isSmall(qsizetype firstRow, bool readsPayloads) const;
    //! Sorts and filters anew: on the spot, or on the worker.
    void reorder(bool search = false);
    void startJob(qsizetype from = 0);
    void watchJob(quint64 number);
    void showEarly();
    void finishJob();
    void cancelJob();
    void outdateJob();
    void letGoOfJob();
    [[nodiscard]] std::optional<std::vector<quint32>> rowsKept() const;
    [[nodiscard]] std::vector<quint32> rowsNow(std::vector<quint32> rows, const std::vector<quint64> &serials) const;
    //! Puts rows of the store from \a firstRow on where they belong.
    void mergeIn(qsizetype firstRow);
    void mergeSorted(const std::vector<quint32> &added);
    [[nodiscard]] const DeadLetter &shown(int row) const;
    void setOrder(std::vector<quint32> next);
    void leaveOut(const std::vector<char> &stays);
    void moveToEnd(const std::vector<char> &stays, int count);
    void permute(std::vector<quint32> next);
    void insertMissing(std::vector<quint32> next);
    void dropRows(std::vector<qsizetype> gone);
    //! Leaves in \a difference what was replaced.
    void apply(LetterDifference &difference);
    //! Puts newer letters in their rows, and tells which rows of the store those are.
    [[nodiscard]] std::vector<qsizetype> takeOver(LetterDifference &difference);
    void emitColumnsChanged(int first, int last, const QList<int> &roles);
    void emitRowsChanged(const std::vector<qsizetype> &storeRows);

    LetterStore m_store;
    mutable std::pair<LetterEntry, DeadLetter> m_made; //!< the one that was shown last: a row has many cells
    QSet<LetterKey> m_drafts;
    std::vector<LetterKey> m_leaving; //!< of removeLettersSoon()
    QDeadlineTimer m_nextRemoval; //!< the earliest time for that
    bool m_updating = false;
    std::vector<quint32> m_order; //!< rows of the store, as shown
    QString m_filter;
    LetterSearch m_search; //!< of m_filter, or of the last one that could be read
    MessageDecoder m_decoder;
    QString m_partitionTitle = tr("Partition");
    QString m_nameTitle;
    bool m_countsOnlyReceives = false;
    bool m_hasTopics = false;
    qsizetype m_untested = 0;
    std::optional<SearchError> m_filterError;
    FailedBetween m_failedBetween;
    std::optional<QueueTail> m_tail;
    std::function<int(const DeadLetter &)> m_redrives = &DeadLetter::redrives;
    int m_sortColumn = FailedAt;
    Qt::SortOrder m_sortOrder = Qt::DescendingOrder;
    QThreadPool *m_pool;
    std::unique_ptr<PayloadCells> m_cells;
    std::shared_ptr<Job> m_job; //!< the newest; others are late
    quint64 m_jobNumber = 0;
    bool m_showsEarly = true;
    bool m_searches = false; //!< the job is for another filter than the one whose result is shown
    bool m_partial = false;
    bool m_knowsExpiry = false;
    quint64 m_update = 0; //!< number of the newest update; others are late
    bool m_outdated = false; //!< letters that the job reads changed or went while it ran
    static constexpr auto noRow = std::numeric_limits<qsizetype>::max();
    qsizetype m_notYet = noRow; //!< the first of the rows that came while the job ran
};

} // namespace dlo
