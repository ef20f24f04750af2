// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/actionmodel.h"

#include "base/core/displaytime.h"
#include "journal/trash/journalarchive.h"
#include "payload/masking/displaymask.h"
#include "views/common/plainlabel.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/runpane.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

// A key is the ID of a run, the negative ID of a single entry, or this plus an index of the unrecorded panes.
constexpr qint64 firstPaneKey = qint64(1) << 62;

qint64 actionKey(RedriveId id)
{
    return id.run != 0 ? id.run : -id.entry;
}

RedriveId actionOfKey(qint64 key)
{
    return key > 0 ? RedriveId{.run = key} : RedriveId{.entry = -key};
}

qint64 recordedRun(const ProgressPane *pane)
{
    const auto *own = qobject_cast<const RunPane *>(pane);
    return own && own->run() ? own->run()->run() : 0;
}

QCoro::Task<QStringList> namesOfFirst(QPointer<JournalArchive> archive, QList<qint64> entries)
{
    constexpr qsizetype mostNames = 5;
    if (entries.isEmpty() || !archive)
        co_return {};
    const auto messages
        = co_await actionhistory::messages(archive->journal(), entries.mid(0, mostNames), MessageLabel::largestPayload);
    if (!messages || !archive)
        co_return {};
    std::vector<TrashedLetter> stored(messages->size());
    std::ranges::transform(*messages, stored.begin(), &actionhistory::Message::stored);
    const auto labels = co_await labelMessages(archive, std::move(stored));
    QStringList names;
    std::ranges::transform(labels, std::back_inserter(names), &MessageLabel::name);
    co_return names;
}

} // namespace

ActionModel::ActionModel(JournalArchive &archive, BulkRedriveController &redrives, QObject *parent)
    : LazyRowModel(parent)
    , m_archive(&archive)
    , m_redrives(&redrives)
{
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] { dropRows(); });
    connect(&archive, &JournalArchive::emptied, this, [this] { dropRows(); });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        Q_EMIT headerDataChanged(Qt::Horizontal, When, When);
        announceAll();
    });
}

void ActionModel::setQuery(const TrashQuery &query, std::optional<RedriveId> included, std::optional<qint64> onlyRun)
{
    m_query = query;
    m_included = included;
    m_onlyRun = onlyRun;
    m_limit = pageSize;
    m_isListed = false;
    refresh();
}

QCoro::Task<> ActionModel::refresh()
{
    if (!m_archive)
        co_return;
    const QPointer self(this);
    const quint64 request = ++m_request;
    const auto ids = co_await actionhistory::newest(m_archive->journal(), m_query, m_limit, m_onlyRun);
    if (!self || request != m_request || !m_redrives)
        co_return;
    if (!ids)
        Q_EMIT failed(ids.error());
    QList<qint64> keys;
    for (ProgressPane *pane : m_redrives->panes()) {
        if (recordedRun(pane) != 0 || m_onlyRun || m_query.scope != HistoryScope::All
            || m_query.connection.value_or(pane->connection()) != pane->connection())
            continue;
        if (!m_unrecorded.contains(pane))
            m_unrecorded.append(pane);
        keys.prepend(firstPaneKey + m_unrecorded.indexOf(pane));
    }
    for (const RedriveId id : ids.value_or(std::vector<RedriveId>()))
        keys.append(actionKey(id));
    if (m_included && !keys.contains(actionKey(*m_included)))
        keys.append(actionKey(*m_included));
    setKeys(keys);
    m_hasMore = ids && std::ssize(*ids) == m_limit;
    m_isListed = true;
    markOutdated();
    Q_EMIT listed();
}

QCoro::Task<std::vector<ActionRow>> ActionModel::read(QList<qint64> keys)
{
    if (!m_archive)
        co_return {};
    const QPointer self(this);
    std::vector<RedriveId> ids(size_t(keys.size()));
    std::ranges::transform(keys, ids.begin(), actionOfKey);
    const auto actions = co_await actionhistory::read(m_archive->journal(), ids);
    if (self && !actions)
        Q_EMIT failed(actions.error());
    if (!self || !actions || !m_archive)
        co_return {};

    std::vector<ActionRow> rows;
    QList<qint64> samples; // of the rows whose labels are not cached
    for (const actionhistory::Action &action : *actions) {
        const ActionRow *known = cachedRow(actionKey(action.summary.id()));
        const bool isSame = known && known->action.samples == action.samples && !isOpen(known->first.step)
            && known->kept == TrashKept::Whole && (known->first.action != RedriveAction::Remove || known->isRecovered);
        rows.push_back(isSame ? *known : ActionRow());
        rows.back().action = action;
        if (!isSame)
            samples += QList<qint64>(action.samples.cbegin(), action.samples.cend());
    }
    const auto messages = co_await actionhistory::messages(m_archive->journal(), samples, MessageLabel::largestPayload);
    if (!self || !messages || !m_archive)
        co_return {};
    std::vector<TrashedLetter> stored(messages->size());
    std::ranges::transform(*messages, stored.begin(), &actionhistory::Message::stored);
    const QPointer archive = m_archive;
    const QPointer journal(m_archive->journal());
    const auto labels = co_await labelMessages(m_archive, std::move(stored));
    size_t at = 0;
    for (ActionRow &row : rows) {
        if (!row.labels.empty() || row.action.samples.empty())
            continue;
        row.first = messages->at(at).stored.entry;
        row.kept = messages->at(at).stored.kept;
        bool hasRecovered = false;
        for (; row.labels.size() < row.action.samples.size(); ++at) {
            row.labels.push_back(labels.at(at));
            hasRecovered = hasRecovered || messages->at(at).isRecovered;
        }
        if (hasRecovered)
            row.isRecovered = co_await actionhistory::areAllRecovered(journal, row.action.summary.id());
    }
    for (ActionRow &row : rows)
        row.duplicateNames = co_await namesOfFirst(archive, row.action.summary.possibleDuplicates);
    co_return rows;
}

std::optional<RedriveId> ActionModel::idAt(int row) const
{
    const qint64 key = keys().value(row, firstPaneKey);
    return key < firstPaneKey ? std::optional(actionOfKey(key)) : std::nullopt;
}

ProgressPane *ActionModel::paneAt(int row) const
{
    const qint64 key = keys().value(row);
    if (key >= firstPaneKey)
        return m_unrecorded.at(key - firstPaneKey);
    if (key <= 0 || !m_redrives)
        return nullptr;
    const QList<ProgressPane *> panes = m_redrives->panes();
    const auto found = std::ranges::find(panes, key, recordedRun);
    return found == panes.cend() ? nullptr : *found;
}

int ActionModel::rowOf(RedriveId id) const
{
    return int(keys().indexOf(actionKey(id)));
}

int ActionModel::rowOf(const ProgressPane *pane) const
{
    for (int row = 0; row < rowCount(); ++row) {
        if (paneAt(row) == pane)
            return row;
    }
    return -1;
}

int ActionModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

bool ActionModel::canFetchMore(const QModelIndex &parent) const
{
    return !parent.isValid() && m_hasMore && m_isListed;
}

void ActionModel::fetchMore(const QModelIndex &parent)
{
    if (!canFetchMore(parent))
        return;
    m_hasMore = false;
    m_limit += pageSize;
    refresh();
}

actiontexts::ResultLabel ActionModel::resultAt(int row) const
{
    if (const ProgressPane *pane = paneAt(row); pane && (pane->isOpen() || !idAt(row))) {
        const RunStatus status = pane->status();
        return {status.text, actiontexts::toneOf(status.kind)};
    }
    const ActionRow *action = idAt(row) ? rowAt(row) : nullptr;
    return action ? actiontexts::result(*action) : actiontexts::ResultLabel();
}

QString ActionModel::text(int row, int column) const
{
    if (column == Result)
        return resultAt(row).text;
    if (!idAt(row)) {
        const ProgressPane *pane = paneAt(row);
        return pane && column == Action ? pane->windowTitle()
            : pane && column == Where   ? visible(pane->connectionName())
                                        : QString();
    }
    const ActionRow *action = rowAt(row);
    if (!action)
        return {};
    switch (column) {
    case When:
        return actiontexts::when(action->run().at);
    case Action:
        return sentences::dotted(
            {actiontexts::title(*action), action->run().computer.isEmpty() ? QString() : visible(action->run().who)});
    case Cause:
        return actiontexts::causeOrReason(*action).left(PlainLabel::maxShown);
    default:
        return actiontexts::place(*action);
    }
}

QVariant ActionModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    if (role == Qt::DisplayRole)
        return text(index.row(), index.column());
    if (role == toneRole)
        return int(resultAt(index.row()).tone);
    return {};
}

QVariant ActionModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Time (%1)", "a time zone").arg(DisplayTime::zoneName()), tr("Action"), tr("Cause or reason"),
                       tr("Where"), tr("Result")}
        .value(section);
}

} // namespace dlo
