// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QAbstractItemModel>
#include <QSet>

#include <memory>
#include <set>
#include <vector>

namespace dlo {

class Session;
class Workspace;

/*! Connections → queues → consumer groups. Updates in place: expanded nodes, selection and scroll position survive a
   refresh. Queues are sorted by dead letters (most first), then name; groups likewise. A row whose count becomes
   unknown keeps its last count, and thereby its place. Where a connection has DLQs, the queues that are not one are
   below a last row, "Other queues", unless they have a warning. */
class QueueTreeModel : public QAbstractItemModel
{
    Q_OBJECT
public:
    enum Column
    {
        Name,
        DeadLetters,
        ColumnCount
    };
    enum Role
    {
        KindRole = Qt::UserRole, //!< Kind
        ProfileIdRole,
        QueueRole, //!< name
        GroupRole, //!< name
        DepthRole, //!< qint64, or invalid when unknown
        UnitRole, //!< what the number counts, such as "waiting"; empty for dead letters
        EnvironmentRole, //!< int(Environment), for connections
        StateRole, //!< int(Session::State), for connections; Closed when not open
        OfflineRole, //!< bool: the broker does not answer; figures and order are the last known ones
        StaleRole, //!< bool: the depth is the last known one, and may have changed since
        MarkRole, //!< a sentence for a queue that the user marked as a DLQ, otherwise empty
        NotesRole, //!< QueueNotes::text()
        BadgeRole, //!< int(QueueNotes::Badge)
        BacklogRole, //!< qint64 of a queue that is not a DLQ and shows its waiting messages instead, or invalid
    };
    //! From the top down. A queue is directly below its connection, or below "Other queues", whose key is empty.
    enum class Kind : std::uint8_t
    {
        Connection,
        OtherQueues,
        Queue,
        Group
    };

    explicit QueueTreeModel(Workspace &workspace, QObject *parent = nullptr);
    ~QueueTreeModel() override;

    [[nodiscard]] QModelIndex find(const QString &profileId, const QString &queue = {},
                                   const QString &group = {}) const;
    //! While \a held, counts change but queues and groups keep their order, and new ones are added at the end.
    void setOrderHeld(bool held);

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    struct Node;
    struct Wanted;
    void updateConnections();
    void updateSession(const QString &profileId);
    [[nodiscard]] std::vector<Wanted> countedRows(Session &session, const std::set<QString> &names,
                                                  const Node &parent) const;
    void watch(Session *session);
    void syncQueues(Node *connection, std::vector<Wanted> rows);
    void reparentRows(Node *from, Node *to, const std::vector<Wanted> &wanted);
    void sync(Node *parent, const std::vector<Wanted> &wanted);
    void removeVanished(Node *parent, const std::vector<Wanted> &wanted);
    void insertNew(Node *parent, const std::vector<Wanted> &wanted);
    void arrange(Node *parent, const std::vector<Wanted> &wanted);
    [[nodiscard]] QModelIndex indexOf(const Node *node) const;
    [[nodiscard]] Node *nodeAt(const QModelIndex &index) const;
    [[nodiscard]] static Node *child(const Node *parent, const QString &name);
    [[nodiscard]] QVariant text(const Node &node, int column) const;

    Workspace &m_workspace;
    std::unique_ptr<Node> m_root;
    QSet<QString> m_open; //!< profiles whose session is watched
    bool m_isOrderHeld = false;
};

} // namespace dlo
