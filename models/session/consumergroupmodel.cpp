// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/consumergroupmodel.h"

#include "brokers/descriptor.h"
#include "session/blockagewatch.h"
#include "brokers/queueselection.h"
#include "session/session.h"

#include <QLocale>

#include <algorithm>
#include <map>
#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

DepthKey keyOfGroup(const ConsumerGroup &group)
{
    return {group.queue, group.name};
}

QString groupStateText(GroupState state)
{
    switch (state) {
    case GroupState::Stable:
        return ConsumerGroupModel::tr("Stable");
    case GroupState::Lagging:
        return ConsumerGroupModel::tr("Lagging");
    case GroupState::Dead:
        return ConsumerGroupModel::tr("Dead", "a consumer group that does not consume");
    case GroupState::Unknown:
        break;
    }
    return {};
}

QString lagTimeText(qint64 milliseconds)
{
    const QLocale locale;
    const qint64 seconds = milliseconds / 1000;
    if (seconds < 120)
        return ConsumerGroupModel::tr("%1 s").arg(locale.toString(seconds));
    const qint64 minutes = seconds / 60;
    if (minutes < 120)
        return ConsumerGroupModel::tr("%1 min").arg(locale.toString(minutes));
    const qint64 hours = minutes / 60;
    return hours < 48 ? ConsumerGroupModel::tr("%1 h").arg(locale.toString(hours))
                      : ConsumerGroupModel::tr("%1 d").arg(locale.toString(hours / 24));
}

} // namespace

void ConsumerGroupModel::setScope(Session *session, const QString &queue)
{
    const bool sameSession = session != nullptr && session == m_session;
    if (sameSession && queue == m_queue)
        return;
    if (!sameSession) {
        if (m_session) {
            m_session->disconnectFrom(this);
            m_session->blockages().disconnect(this);
        }
        merge({});
        m_session = session;
        if (session != nullptr) {
            connect(session, &Session::dataChanged, this, &ConsumerGroupModel::update);
            connect(session, &Session::stateChanged, this, &ConsumerGroupModel::update);
            connect(&session->blockages(), &BlockageWatch::changed, this, &ConsumerGroupModel::update);
            connect(&session->depth(), &DepthSampler::sampled, this, [this] {
                update();
                poll();
            });
        }
    }
    m_queue = queue;
    update();
    poll();
}

void ConsumerGroupModel::setPolling(bool on)
{
    if (std::exchange(m_polling, on) != on)
        poll();
}

void ConsumerGroupModel::poll()
{
    if (!m_polling || !m_session || m_session->isUnreachable())
        return;
    m_session->counts().countMissing(m_queue);
    m_session->catalogue().refreshGroups();
}

void ConsumerGroupModel::update()
{
    merge(currentRows());
    if (!m_isOrderHeld)
        arrange();
    Q_EMIT updated();
}

void ConsumerGroupModel::setOrderHeld(bool held)
{
    m_isOrderHeld = held;
    if (!held)
        arrange();
}

bool ConsumerGroupModel::countsDeadLetters() const
{
    return !m_session || !m_session->info().capabilities.deadLetterQueues;
}

std::map<DepthKey, ConsumerGroupModel::Row> ConsumerGroupModel::currentRows() const
{
    if (!m_session)
        return {};
    std::map<DepthKey, ConsumerGroup> groups;
    for (const ConsumerGroup &group : m_session->catalogue().groups())
        groups.try_emplace(keyOfGroup(group), group);
    // A group that consumes no more may have left dead letters behind.
    for (const DepthKey &key : m_session->depth().keys())
        groups.try_emplace(key, ConsumerGroup{.name = key.second, .queue = key.first});
    const std::vector<Blockage> &blocked = m_session->blockages().blockages();
    for (const Blockage &blockage : blocked)
        groups.try_emplace({blockage.queue, blockage.group},
                           ConsumerGroup{.name = blockage.group, .queue = blockage.queue});
    const bool offline = m_session->isUnreachable();
    const QSet<QString> scope = queuesFeeding(m_session->queues(), m_queue);
    std::map<DepthKey, Row> rows;
    for (const auto &[key, group] : groups) {
        if (group.name.isEmpty() || (!m_queue.isEmpty() && !scope.contains(group.queue)))
            continue;
        if (!countsDeadLetters()) {
            rows.emplace(key, Row{.group = group});
            continue;
        }
        const DepthSeries *series = m_session->counts().history(group.queue, group.name);
        Row row{.group = group, .hasHistory = series != nullptr};
        // Offline, the session falls back on figures that may be older than those in the row.
        row.group.deadLetters = offline && rowOf(group.queue, group.name) >= 0
            ? std::nullopt
            : m_session->counts().of(group.queue, group.name);
        if (series != nullptr)
            row.change = series->growth(m_session->depth().now(), std::chrono::milliseconds(trendWindow).count());
        rows.emplace(key, std::move(row));
    }
    for (const Blockage &blockage : blocked) {
        if (const auto row = rows.find({blockage.queue, blockage.group}); row != rows.end())
            row->second.blockages.push_back(blockage);
    }
    return rows;
}

//! Removes, updates and appends; the order is left to arrange().
void ConsumerGroupModel::merge(std::map<DepthKey, Row> fresh)
{
    for (int at = rowCount() - 1; at >= 0; --at) {
        Row &shown = m_rows[size_t(at)];
        auto found = fresh.extract(keyOfGroup(shown.group));
        if (found.empty()) {
            beginRemoveRows({}, at, at);
            m_rows.erase(m_rows.begin() + at);
            endRemoveRows();
            continue;
        }
        Row &next = found.mapped();
        if (!next.group.deadLetters && shown.group.deadLetters) {
            next.group.deadLetters = shown.group.deadLetters;
            next.change = shown.change;
            next.staleCount = true;
        }
        shown = std::move(next);
    }
    if (!m_rows.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    if (fresh.empty())
        return;
    beginInsertRows({}, rowCount(), rowCount() + int(fresh.size()) - 1);
    for (auto &[key, row] : fresh)
        m_rows.push_back(std::move(row));
    endInsertRows();
}

void ConsumerGroupModel::sort(int column, Qt::SortOrder order)
{
    if (column < 0 || column >= ColumnCount)
        return;
    m_sortColumn = column;
    m_sortOrder = order;
    arrange();
}

void ConsumerGroupModel::arrange()
{
    const auto before = [this](const Row &one, const Row &other) { return isBefore(one, other); };
    if (std::ranges::is_sorted(m_rows, before))
        return;
    Q_EMIT layoutAboutToBeChanged({}, QAbstractItemModel::VerticalSortHint);
    const std::vector<Row> old = m_rows;
    std::ranges::sort(m_rows, before);
    const QModelIndexList from = persistentIndexList();
    QModelIndexList to;
    for (const QModelIndex &kept : from) {
        const ConsumerGroup &group = old[size_t(kept.row())].group;
        to.append(index(rowOf(group.queue, group.name), kept.column()));
    }
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, QAbstractItemModel::VerticalSortHint);
}

ConsumerGroupModel::SortKey ConsumerGroupModel::sortKey(const Row &row, int column)
{
    const auto single = [](const std::optional<qint64> &value) { return value ? SortKey({*value, 0}) : std::nullopt; };
    const ConsumerGroup &group = row.group;
    switch (column) {
    case State:
        return group.state == GroupState::Unknown && group.stateName.isEmpty() ? std::nullopt
                                                                               : single(qint64(group.state));
    case Members:
        return single(group.members);
    case Lag:
        return group.lagMs || group.lag ? SortKey({group.lagMs.value_or(-1), group.lag.value_or(-1)}) : std::nullopt;
    case DeadLetters:
        return single(group.deadLetters);
    case Trend:
        return single(row.change);
    default:
        return single(0); // names are always known
    }
}

bool ConsumerGroupModel::isBefore(const Row &one, const Row &other) const
{
    const bool ascending = m_sortOrder == Qt::AscendingOrder;
    if (m_sortColumn == Group || m_sortColumn == Queue) {
        const auto name = m_sortColumn == Group ? &ConsumerGroup::name : &ConsumerGroup::queue;
        if (const int order = QString::compare(one.group.*name, other.group.*name, Qt::CaseInsensitive); order != 0)
            return (order < 0) == ascending;
    }
    if (one.blockages.empty() != other.blockages.empty())
        return other.blockages.empty();
    const SortKey left = sortKey(one, m_sortColumn);
    const SortKey right = sortKey(other, m_sortColumn);
    if (left == right)
        return std::tie(one.group.queue, one.group.name) < std::tie(other.group.queue, other.group.name);
    return left && right ? (*left < *right) == ascending : left.has_value();
}

int ConsumerGroupModel::rowOf(const QString &queue, const QString &group) const
{
    const auto found = std::ranges::find_if(
        m_rows, [&](const Row &row) { return row.group.name == group && row.group.queue == queue; });
    return found == m_rows.end() ? -1 : int(found - m_rows.begin());
}

const DepthSeries *ConsumerGroupModel::history(int row) const
{
    if (!m_session || row < 0 || row >= rowCount())
        return nullptr;
    const ConsumerGroup &group = m_rows[size_t(row)].group;
    return m_session->counts().history(group.queue, group.name);
}

std::vector<Blockage> ConsumerGroupModel::blockages(int row) const
{
    return row >= 0 && row < rowCount() ? m_rows[size_t(row)].blockages : std::vector<Blockage>();
}

EpochMs ConsumerGroupModel::now() const
{
    return m_session ? m_session->depth().now() : 0;
}

int ConsumerGroupModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int ConsumerGroupModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QString ConsumerGroupModel::lagText(const ConsumerGroup &group)
{
    QStringList parts;
    if (group.lagMs)
        parts << lagTimeText(*group.lagMs);
    if (group.lag)
        parts << tr("%1 msg", "lag in messages").arg(QLocale().toString(*group.lag));
    return parts.join(u" · "_s);
}

//! Empty: not reported.
QString ConsumerGroupModel::text(const Row &row, int column)
{
    const auto figure
        = [](const std::optional<qint64> &value) { return value ? QLocale().toString(*value) : QString(); };
    switch (column) {
    case Group:
        return row.group.name;
    case Queue:
        return row.group.queue;
    case State:
        if (!row.blockages.empty())
            return tr("Blocked");
        return row.group.stateName.isEmpty() ? groupStateText(row.group.state) : row.group.stateName;
    case Members:
        return figure(row.group.members);
    case Lag:
        return lagText(row.group);
    case DeadLetters:
        return figure(row.group.deadLetters);
    case Trend:
        if (!row.change)
            return row.hasHistory ? u"–"_s : QString(); // not watched for long enough
        return *row.change > 0 ? u'+' + figure(row.change) : figure(row.change);
    default:
        return {};
    }
}

bool ConsumerGroupModel::isStale(const Row &row, int column) const
{
    if (!m_session || column == Group || column == Queue)
        return false;
    if (m_session->isUnreachable() || m_session->state() != Session::State::Ready)
        return true;
    return column == DeadLetters || column == Trend ? row.staleCount : m_session->catalogue().groupsError().has_value();
}

QVariant ConsumerGroupModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Row &row = m_rows[size_t(index.row())];
    switch (role) {
    case Qt::DisplayRole: {
        const QString value = text(row, index.column());
        if (index.column() == Lag && !value.isEmpty() && m_session
            && m_session->catalogue().hasUnreadPartitions(row.group))
            return QString(u"≥ "_s + value);
        return value.isEmpty() ? tr("Not reported") : value;
    }
    case Qt::AccessibleDescriptionRole:
        if (text(row, index.column()).isEmpty())
            return {};
        if (isStale(row, index.column()))
            return tr("Last known value");
        return index.column() == Trend && !row.change ? tr("Less than 5 minutes of history") : QVariant();
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case QueueRole:
        return row.group.queue;
    case GroupRole:
        return row.group.name;
    case FilterRole:
        return row.group.filter;
    case ConflatesRole:
        return row.group.conflates;
    case ReportedRole:
        return !text(row, index.column()).isEmpty();
    case StaleRole:
        return isStale(row, index.column());
    default:
        return {};
    }
}

QVariant ConsumerGroupModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant::fromValue<Qt::Alignment>((section < Members ? Qt::AlignLeft : Qt::AlignRight)
                                                  | Qt::AlignVCenter);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
        return {};
    const bool title = role == Qt::DisplayRole;
    switch (section) {
    case Group:
        return title ? tr("Group") : tr("Consumer group");
    case Queue:
        return tr("Queue");
    case State:
        return title ? tr("State") : tr("The state that the broker reports");
    case Members:
        return title    ? tr("Members")
            : m_session ? descriptorFor(m_session->profile().kind).vocabulary().membersHelp
                        : QString();
    case Lag:
        return title ? tr("Lag") : tr("How far the group is behind its queue, in time and in messages");
    case DeadLetters:
        return title ? tr("DLQ") : tr("Dead letters");
    case Trend:
        return title ? tr("Trend") : tr("DLQ depth over the last 15 minutes, and its change in the last 5");
    default:
        return {};
    }
}

} // namespace dlo
