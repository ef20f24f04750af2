// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/queuetreemodel.h"

#include "brokers/queueroles.h"
#include "session/blockagewatch.h"
#include "session/profilestore.h"
#include "triage/workspace/queuenotes.h"
#include "triage/workspace/workspace.h"

#include <QLocale>

#include <algorithm>
#include <map>
#include <set>

using namespace Qt::StringLiterals;

namespace dlo {

//! What a row shows.
struct QueueTreeModel::Wanted
{
    QString key = {}; //!< profile id, queue or group
    QString name = {};
    std::optional<qint64> depth = std::nullopt;
    bool stale = false; //!< of depth
    int environment = 0;
    int state = 0;
    bool offline = false; //!< of a connection
    std::optional<QString> mark = std::nullopt; //!< of a marked queue: its default destination
    QueueNotes notes = {};
    Kind level = Kind::Connection; //!< means nothing for the root
    bool isOther = false; //!< a queue that belongs below "Other queues"
    bool isBlocked = false; //!< such a row comes first, and is never below "Other queues"
    int queues = 0; //!< below "Other queues"

    bool operator==(const Wanted &) const = default;
};

struct QueueTreeModel::Node
{
    Node *parent = nullptr;
    int row = 0;
    Wanted shown = {};
    std::vector<std::unique_ptr<Node>> children = {};

    [[nodiscard]] const Node &at(Kind level) const
    {
        const Node *node = this;
        while (node->shown.level > level)
            node = node->parent;
        return *node;
    }
};

namespace {

QVariant number(const std::optional<qint64> &value)
{
    return value ? QVariant(*value) : QVariant();
}

} // namespace

QueueTreeModel::QueueTreeModel(Workspace &workspace, QObject *parent)
    : QAbstractItemModel(parent)
    , m_workspace(workspace)
    , m_root(std::make_unique<Node>())
{
    connect(&workspace.profiles(), &ProfileStore::changed, this, &QueueTreeModel::updateConnections);
    connect(&workspace, &Workspace::sessionClosing, this, [this](Session *session) {
        session->disconnectFrom(this);
        session->blockages().disconnect(this);
        m_open.remove(session->profile().id); // it is still in the workspace
        if (Node *connection = child(m_root.get(), session->profile().id)) {
            sync(connection, {});
            updateConnections();
        }
    });
    updateConnections();
    workspace.forEachSession(this, &QueueTreeModel::watch);
}

QueueTreeModel::~QueueTreeModel() = default;

void QueueTreeModel::setOrderHeld(bool held)
{
    m_isOrderHeld = held;
    if (held)
        return;
    for (const QString &profileId : m_open.values())
        updateSession(profileId);
}

void QueueTreeModel::watch(Session *session)
{
    m_open.insert(session->profile().id);
    const auto update = [this, session] { updateSession(session->profile().id); };
    connect(session, &Session::dataChanged, this, update);
    connect(session, &Session::stateChanged, this, update);
    connect(&session->depth(), &DepthSampler::sampled, this, update);
    connect(&session->blockages(), &BlockageWatch::changed, this, update);
    update();
}

void QueueTreeModel::updateConnections()
{
    std::vector<Wanted> wanted;
    for (const ConnectionProfile &profile : m_workspace.profiles().profiles()) {
        Wanted row{.key = profile.id,
                   .name = profile.name,
                   .environment = int(profile.environment),
                   .level = Kind::Connection};
        const Session *session = m_open.contains(profile.id) ? m_workspace.session(profile.id) : nullptr;
        const Node *node = child(m_root.get(), profile.id);
        if (session != nullptr) {
            row.state = int(session->state());
            row.offline = session->isUnreachable();
        }
        if (session != nullptr && node != nullptr) {
            for (const auto &queue : node->children) {
                if (queue->shown.depth)
                    row.depth = row.depth.value_or(0) + *queue->shown.depth;
                row.stale = row.stale || queue->shown.stale;
            }
        }
        wanted.push_back(std::move(row));
    }
    sync(m_root.get(), wanted);
}

void QueueTreeModel::updateSession(const QString &profileId)
{
    Session *session = m_workspace.session(profileId);
    Node *connection = child(m_root.get(), profileId);
    if (session == nullptr || connection == nullptr)
        return;
    if (session->isUnreachable() && !connection->children.empty())
        return updateConnections();
    std::map<QString, std::set<QString>> groups; // by queue
    if (!session->info().capabilities.deadLetterQueues) { // in a DLQ, no group has dead letters of its own
        for (const ConsumerGroup &group : session->catalogue().groups())
            groups[group.queue].insert(group.name);
    }
    std::set<QString> queues;
    QHash<QString, const Queue *> listed;
    for (const Queue &queue : session->queues()) {
        queues.insert(queue.name);
        listed.insert(queue.name, &queue);
    }
    for (const auto &[queue, group] : session->depth().keys()) {
        groups[queue].insert(group); // one that has left dead letters behind and consumes no more
        if (session->catalogue().readAt() == 0) // no list of queues (yet, or for this credential): those heard of
            queues.insert(queue);
    }
    auto queueRows = countedRows(*session, queues, *connection);
    for (Wanted &row : queueRows) {
        if (const Queue *queue = listed.value(row.key)) {
            row.mark = queue->marked ? std::optional(queue->defaultDestination) : std::nullopt;
            row.notes = QueueNotes(*queue, session->catalogue().groups());
            row.isOther = !row.depth && row.notes.badge() != QueueNotes::Badge::Warning
                && session->info().capabilities.deadLetterQueues && !queue->isDeadLetterQueue()
                && !queue->isRoleUncertain;
        }
    }
    syncQueues(connection, std::move(queueRows));
    for (const auto &queue : connection->children) {
        if (queue->shown.level != Kind::Queue)
            continue;
        auto &names = groups[queue->shown.key];
        names.erase(QString());
        sync(queue.get(), countedRows(*session, names, *queue));
    }
    updateConnections();
}

void QueueTreeModel::syncQueues(Node *connection, std::vector<Wanted> rows)
{
    std::vector<Wanted> others;
    if (!std::ranges::all_of(rows, &Wanted::isOther)) {
        const auto isFolded = [](const Wanted &row) { return row.isOther && !row.isBlocked; };
        std::ranges::copy_if(rows, std::back_inserter(others), isFolded);
        std::erase_if(rows, isFolded);
    }
    if (!others.empty()) {
        rows.push_back({.name = tr("Other queues"), .level = Kind::OtherQueues, .queues = int(others.size())});
        insertNew(connection, {rows.back()});
    }
    if (Node *folder = child(connection, {})) {
        reparentRows(connection, folder, others);
        reparentRows(folder, connection, rows);
        sync(folder, others);
    }
    sync(connection, rows);
}

//! A queue that becomes a DLQ, or stops being one, keeps its indexes and so its selection.
void QueueTreeModel::reparentRows(Node *from, Node *to, const std::vector<Wanted> &wanted)
{
    QSet<QString> keys;
    for (const Wanted &row : wanted)
        keys.insert(row.key);
    auto &children = from->children;
    for (int last = int(children.size()) - 1; last >= 0; --last) {
        if (!keys.contains(children[size_t(last)]->shown.key))
            continue;
        int first = last;
        while (first > 0 && keys.contains(children[size_t(first - 1)]->shown.key))
            --first;
        beginMoveRows(indexOf(from), first, last, indexOf(to), int(to->children.size()));
        std::move(children.begin() + first, children.begin() + last + 1, std::back_inserter(to->children));
        children.erase(children.begin() + first, children.begin() + last + 1);
        for (Node *parent : {from, to}) {
            for (int row = 0; const auto &node : parent->children) {
                node->parent = parent;
                node->row = row++;
            }
        }
        endMoveRows();
        last = first;
    }
}

//! The rows \a names below \a parent, with their counts and in order.
std::vector<QueueTreeModel::Wanted> QueueTreeModel::countedRows(Session &session, const std::set<QString> &names,
                                                                const Node &parent) const
{
    QHash<QString, qint64> shown;
    QHash<QString, int> positions;
    QSet<QString> blocked;
    for (const auto &node : parent.children) {
        positions.insert(node->shown.key, node->row);
        if (m_isOrderHeld && node->shown.isBlocked)
            blocked.insert(node->shown.key);
        if (node->shown.depth)
            shown.insert(node->shown.key, *node->shown.depth);
    }
    const DeadLetterCounts &counts = session.counts();
    const bool areQueues = parent.shown.level == Kind::Connection;
    if (areQueues && !m_isOrderHeld) {
        for (const Blockage &blockage : session.blockages().blockages())
            blocked.insert(blockage.queue);
    }
    std::vector<Wanted> rows;
    for (const QString &name : names) {
        const auto [queue, group] = areQueues ? DepthKey(name, {}) : DepthKey(parent.shown.key, name);
        Wanted row{name, name, counts.of(queue, group)};
        row.level = areQueues ? Kind::Queue : Kind::Group;
        row.isBlocked = blocked.contains(name);
        // After a failed poll, the count comes from the queue list, which may be older than the row.
        const bool hasPollFailed = session.depth().error() && session.depth().series(queue, group) != nullptr;
        if ((!row.depth || hasPollFailed) && shown.contains(name)
            && !isKnownLiveQueue(session.info().capabilities, session.queues(), queue)) {
            row.depth = shown.value(name);
            row.stale = true;
        }
        rows.push_back(std::move(row));
    }
    std::ranges::stable_sort(rows, std::greater(),
                             [](const Wanted &row) { return std::pair(row.isBlocked, row.depth.value_or(-1)); });
    if (m_isOrderHeld)
        std::ranges::stable_sort(rows, {},
                                 [&](const Wanted &row) { return positions.value(row.key, int(positions.size())); });
    return rows;
}

//! Makes the children of \a parent what is wanted, in that order, touching only what differs.
void QueueTreeModel::sync(Node *parent, const std::vector<Wanted> &wanted)
{
    removeVanished(parent, wanted);
    insertNew(parent, wanted);
    arrange(parent, wanted);
    int first = -1;
    int last = -1;
    for (size_t i = 0; i < wanted.size(); ++i) {
        Wanted &shown = parent->children[i]->shown;
        if (shown == wanted[i])
            continue;
        shown = wanted[i];
        first = first < 0 ? int(i) : first;
        last = int(i);
    }
    if (first >= 0) {
        const QModelIndex above = indexOf(parent);
        Q_EMIT dataChanged(index(first, 0, above), index(last, ColumnCount - 1, above));
    }
}

void QueueTreeModel::removeVanished(Node *parent, const std::vector<Wanted> &wanted)
{
    QSet<QString> keys;
    for (const Wanted &row : wanted)
        keys.insert(row.key);
    auto &children = parent->children;
    for (int last = int(children.size()) - 1; last >= 0; --last) {
        if (keys.contains(children[size_t(last)]->shown.key))
            continue;
        int first = last;
        while (first > 0 && !keys.contains(children[size_t(first - 1)]->shown.key))
            --first;
        beginRemoveRows(indexOf(parent), first, last);
        children.erase(children.begin() + first, children.begin() + last + 1);
        for (size_t row = size_t(first); row < children.size(); ++row)
            children[row]->row = int(row);
        endRemoveRows();
        last = first;
    }
}

void QueueTreeModel::insertNew(Node *parent, const std::vector<Wanted> &wanted)
{
    QSet<QString> keys;
    for (const auto &node : parent->children)
        keys.insert(node->shown.key);
    const int first = int(parent->children.size());
    std::vector<std::unique_ptr<Node>> added;
    for (const Wanted &row : wanted) {
        if (!keys.contains(row.key))
            added.push_back(std::make_unique<Node>(parent, first + int(added.size()), row));
    }
    if (added.empty())
        return;
    beginInsertRows(indexOf(parent), first, first + int(added.size()) - 1);
    std::ranges::move(added, std::back_inserter(parent->children));
    endInsertRows();
}

void QueueTreeModel::arrange(Node *parent, const std::vector<Wanted> &wanted)
{
    auto &children = parent->children;
    const auto sameKey
        = [](const std::unique_ptr<Node> &node, const Wanted &row) { return node->shown.key == row.key; };
    if (std::ranges::equal(children, wanted, sameKey))
        return;
    QHash<QString, int> places;
    for (size_t i = 0; i < wanted.size(); ++i)
        places.insert(wanted[i].key, int(i));
    const QList<QPersistentModelIndex> parents{QPersistentModelIndex(indexOf(parent))};
    Q_EMIT layoutAboutToBeChanged(parents, QAbstractItemModel::VerticalSortHint);
    QModelIndexList from;
    QModelIndexList to;
    for (const QModelIndex &persistent : persistentIndexList()) {
        Node *node = nodeAt(persistent);
        if (node->parent != parent)
            continue;
        from.append(persistent);
        to.append(createIndex(places.value(node->shown.key), persistent.column(), node));
    }
    std::ranges::sort(children, {},
                      [&places](const std::unique_ptr<Node> &node) { return places.value(node->shown.key); });
    for (size_t row = 0; row < children.size(); ++row)
        children[row]->row = int(row);
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged(parents, QAbstractItemModel::VerticalSortHint);
}

QueueTreeModel::Node *QueueTreeModel::child(const Node *parent, const QString &name)
{
    const auto found = std::ranges::find_if(
        parent->children, [&name](const std::unique_ptr<Node> &node) { return node->shown.key == name; });
    return found == parent->children.end() ? nullptr : found->get();
}

QModelIndex QueueTreeModel::indexOf(const Node *node) const
{
    return node->parent == nullptr ? QModelIndex() : createIndex(node->row, 0, node);
}

QueueTreeModel::Node *QueueTreeModel::nodeAt(const QModelIndex &index) const
{
    return index.isValid() ? static_cast<Node *>(index.internalPointer()) : m_root.get();
}

QModelIndex QueueTreeModel::find(const QString &profileId, const QString &queue, const QString &group) const
{
    const Node *node = child(m_root.get(), profileId);
    if (node != nullptr && !queue.isEmpty()) {
        const Node *folder = child(node, {});
        node = child(node, queue);
        if (node == nullptr && folder != nullptr)
            node = child(folder, queue);
    }
    if (node != nullptr && !group.isEmpty())
        node = child(node, group);
    return node != nullptr ? indexOf(node) : QModelIndex();
}

QModelIndex QueueTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    return createIndex(row, column, nodeAt(parent)->children[size_t(row)].get());
}

QModelIndex QueueTreeModel::parent(const QModelIndex &index) const
{
    return index.isValid() ? indexOf(nodeAt(index)->parent) : QModelIndex();
}

int QueueTreeModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int(nodeAt(parent)->children.size());
}

int QueueTreeModel::columnCount(const QModelIndex & /*parent*/) const
{
    return ColumnCount;
}

QVariant QueueTreeModel::text(const Node &node, int column) const
{
    const Wanted &row = node.shown;
    if (column == Name)
        return row.name;
    if (row.level == Kind::OtherQueues)
        return QLocale().toString(row.queues);
    const std::optional<qint64> count = row.depth ? row.depth : row.notes.backlog();
    return count ? QLocale().toString(*count) : u"–"_s;
}

QVariant QueueTreeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Node &node = *nodeAt(index);
    const Kind level = node.shown.level;
    const Wanted &connection = node.at(Kind::Connection).shown;
    switch (role) {
    case Qt::DisplayRole:
        return text(node, index.column());
    case Qt::TextAlignmentRole:
        return QVariant::fromValue<Qt::Alignment>((index.column() == Name ? Qt::AlignLeft : Qt::AlignRight)
                                                  | Qt::AlignVCenter);
    case KindRole:
        return QVariant::fromValue(level);
    case ProfileIdRole:
        return connection.key;
    case QueueRole:
        return level >= Kind::Queue ? node.at(Kind::Queue).shown.key : QVariant();
    case GroupRole:
        return level == Kind::Group ? node.shown.key : QVariant();
    case DepthRole:
        return number(node.shown.depth);
    case UnitRole:
        if (level == Kind::OtherQueues)
            return tr("queue(s)", "follows a number", node.shown.queues);
        return !node.shown.depth && node.shown.notes.backlog() ? tr("waiting", "follows a number") : QString();
    case EnvironmentRole:
        return level == Kind::Connection ? QVariant(node.shown.environment) : QVariant();
    case StateRole:
        return level == Kind::Connection ? QVariant(node.shown.state) : QVariant();
    case OfflineRole:
        return connection.offline;
    case StaleRole:
        return node.shown.stale || (!node.shown.depth && node.shown.notes.backlog()) || connection.offline;
    case MarkRole:
        if (const auto &mark = node.shown.mark)
            return mark->isEmpty() ? tr("Marked as DLQ") : tr("Marked as DLQ, default destination: %1").arg(*mark);
        return {};
    case NotesRole:
        return node.shown.notes.text();
    case BacklogRole:
        return node.shown.depth ? QVariant() : number(node.shown.notes.backlog());
    case BadgeRole:
        return int(node.shown.notes.badge());
    default:
        return {};
    }
}

QVariant QueueTreeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QStringList titles{tr("Queue"), tr("DLQ")};
    return section >= 0 && section < ColumnCount ? titles[section] : QVariant();
}

} // namespace dlo
