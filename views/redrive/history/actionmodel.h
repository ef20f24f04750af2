// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/history/actiontexts.h"
#include "base/core/lazyrowmodel.h"

namespace dlo {

class BulkRedriveController;
class JournalArchive;
class ProgressPane;

/*! The journal's actions, newest first. Above them stands the work of this window that has no run in the journal: a
    server-side redrive, or a run that could not start. GUI thread. */
class ActionModel final : public LazyRowModel<ActionRow>
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        When,
        Action,
        Cause,
        Where,
        Result,
        ColumnCount
    };
    static constexpr int toneRole = Qt::UserRole; //!< pill::Tone of the result
    static constexpr qsizetype pageSize = 200;

    ActionModel(JournalArchive &archive, BulkRedriveController &redrives, QObject *parent);

    //! \a included is listed too, however old it is. See actionhistory::newest() for \a onlyRun.
    void setQuery(const TrashQuery &query, std::optional<RedriveId> included = std::nullopt,
                  std::optional<qint64> onlyRun = std::nullopt);
    QCoro::Task<> refresh();
    [[nodiscard]] bool isListed() const { return m_isListed; } //!< the rows are those of the latest query

    [[nodiscard]] std::optional<RedriveId> idAt(int row) const;
    [[nodiscard]] ProgressPane *paneAt(int row) const; //!< null unless this window has started it
    [[nodiscard]] int rowOf(RedriveId id) const; //!< -1: none
    [[nodiscard]] int rowOf(const ProgressPane *pane) const;

    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;

Q_SIGNALS:
    void listed();
    void failed(const dlo::Error &error);

private:
    QCoro::Task<std::vector<ActionRow>> read(QList<qint64> keys) override;
    [[nodiscard]] QString text(int row, int column) const;
    [[nodiscard]] actiontexts::ResultLabel resultAt(int row) const;

    QPointer<JournalArchive> m_archive;
    QPointer<BulkRedriveController> m_redrives;
    TrashQuery m_query;
    std::optional<RedriveId> m_included;
    std::optional<qint64> m_onlyRun;
    QList<QPointer<ProgressPane>> m_unrecorded; //!< only grows, because the index is part of the key
    qsizetype m_limit = pageSize;
    quint64 m_request = 0;
    bool m_isListed = false;
    bool m_hasMore = false;
};

} // namespace dlo
