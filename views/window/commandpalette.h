// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFrame>
#include <QPointer>

class QLineEdit;
class QMainWindow;
class QMenu;
class QTreeWidget;
class QTreeWidgetItem;

namespace dlo {

class PlainLabel;
class Workspace;

/*! A popup that searches the queues of all connections and the actions of a window's menus. Enter returns the focus and
    then opens the queue or runs the action. It
    deletes itself when it closes. objectName "commandPalette", with "paletteSearch", "paletteList" and
    "paletteDetail". */
class CommandPalette final : public QFrame
{
    Q_OBJECT
public:
    enum class Order : std::uint8_t
    {
        QueuesFirst,
        CommandsFirst
    };

    CommandPalette(QMainWindow &window, Workspace &workspace, Order order);

    void popup(const QWidget &anchor); //!< over \a anchor

Q_SIGNALS:
    void linkEntered(const QString &text);
    void placeChosen(const QString &profileId, const QString &queue, const QString &group);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Command
    {
        QPointer<QAction> action;
        QString name;
        QString menu;
    };

    //! A connection, a queue or a consumer group.
    struct Place
    {
        QString profileId;
        QString queue;
        QString group;
        QString name;
        QString connection;
    };

    void collectPlaces(Workspace &workspace);
    void collect(const QMenu &menu, const QString &top, const QString &prefix);
    void filter();
    [[nodiscard]] QList<QTreeWidgetItem *> matchingCommands(const QString &search) const;
    [[nodiscard]] QList<QTreeWidgetItem *> matchingPlaces(const QString &search) const;
    void explain();
    void runCurrent();
    [[nodiscard]] QAction *currentAction() const;
    [[nodiscard]] const Place *currentPlace() const;

    Order m_order;
    QList<Place> m_places;
    QList<Command> m_commands;
    QPointer<QWidget> m_previousFocus;
    QLineEdit *m_search;
    QTreeWidget *m_list;
    PlainLabel *m_detail;
};

} // namespace dlo
