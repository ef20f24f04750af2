// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/actionhistory.h"
#include "base/core/lazyrowmodel.h"
#include "triage/find/messagelabels.h"

#include <QDeadlineTimer>

#include <stop_token>
#include <variant>

namespace dlo {

class JournalArchive;
class RedriveRunner;
class Workspace;

struct HistoryMessage
{
    TrashedLetter stored = {}; //!< JournalEntry::id is 0 for a message that its run has not started
    QString outcome = {};
    QString details = {}; //!< of the outcome
    bool isRoutine = false; //!< the details say nothing unusual, so the table has the error instead
    MessageLabel label = {};
    bool isRecovered = false; //!< see actionhistory::Message
    EntryFate since = {};

    // These leave out the label.
    [[nodiscard]] static HistoryMessage of(actionhistory::Message recorded);
    //! Message \a index of \a run, whose entry, if it has one, is \a recorded.
    [[nodiscard]] static HistoryMessage of(actionhistory::Message recorded, const RedriveRunner &run, qsizetype index);
};

//! The messages on the History page. A key is the ID of a journal entry, or an index into a live run. GUI thread.
class HistoryMessageModel final : public LazyRowModel<HistoryMessage>
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        Message,
        CopyId, //!< what the consumer's log has, for an unfinished action
        When,
        Where,
        Outcome,
        Details,
        ColumnCount
    };
    //! A run of this window also lists the messages that it has skipped or not started, which the journal lacks.
    using LiveRun = QPointer<RedriveRunner>;
    using Source = std::variant<std::vector<RedriveId>, LiveRun, TrashQuery>;
    static constexpr qsizetype pageSize = 500; //!< of the matches of a TrashQuery

    HistoryMessageModel(JournalArchive &archive, Workspace &workspace, QObject *parent);
    ~HistoryMessageModel() override;

    //! \a which does not apply to a TrashQuery. The entry \a included is listed too, unless the run is live.
    void setSource(const Source &source, actionhistory::Outcomes which = {}, qint64 included = 0);
    [[nodiscard]] const Source &source() const { return m_source; }
    [[nodiscard]] bool spansActions() const;
    void refresh(); //!< the matches of a TrashQuery stay the same

    [[nodiscard]] bool isListing() const { return m_isListing; }
    [[nodiscard]] EpochMs searchedBackTo() const { return m_reached; } //!< 0: not known
    [[nodiscard]] qint64 untested() const { return m_untested; } //!< TrashPage::untested so far

    //! The journal's entries for \a keys, without the messages that have none.
    QCoro::Task<std::vector<qint64>> entriesOf(QList<qint64> keys);
    //! Those of the \a unfinished entries that are among \a keys.
    [[nodiscard]] std::vector<JournalEntry> among(const QList<JournalEntry> &unfinished,
                                                  const QList<qint64> &keys) const;

    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;

Q_SIGNALS:
    void listingChanged();
    void failed(const dlo::Error &error);

private:
    using Messages = Result<std::vector<HistoryMessage>>;

    [[nodiscard]] RedriveRunner *liveRun() const;
    QCoro::Task<> list();
    QCoro::Task<Result<QList<qint64>>> listLiveRun();
    QCoro::Task<Result<QList<qint64>>> listMatches(std::stop_token stop);
    QCoro::Task<Result<QList<qint64>>> lookUpEntries(QList<qint64> keys); //!< 0 for a message without one
    QCoro::Task<Messages> readWithPayloads(QList<qint64> keys);
    QCoro::Task<std::vector<HistoryMessage>> read(QList<qint64> keys) override;
    [[nodiscard]] QString copyIdOf(const TrashedLetter &stored) const;

    QPointer<JournalArchive> m_archive;
    QPointer<Workspace> m_workspace;
    Source m_source;
    actionhistory::Outcomes m_which = {};
    qint64 m_included = 0;
    std::stop_source m_stop;
    QDeadlineTimer m_pause; //!< before refresh() lists again
    std::optional<qint64> m_next; //!< TrashPage::next
    EpochMs m_reached = 0;
    qint64 m_untested = 0;
    bool m_isListing = false;
};

} // namespace dlo
