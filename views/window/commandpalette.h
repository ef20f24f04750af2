// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFrame>
#include <QPointer>

class QMainWindow;
class QMenu;
class QTreeWidget;
class QTreeWidgetItem;

namespace dlo {

class PlainLabel;
class SearchLine;
class Workspace;

/*! A popup that finds the queues of all connections and the actions of a window's menus, and offers a search of all
    messages. It deletes itself when it closes. objectName "commandPalette", with "paletteSearch", "paletteList" and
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

    void setText(const QString &text); //!< selected, so that typing replaces it
    void popup(const QWidget &anchor); //!< over \a anchor

Q_SIGNALS:
    void searchRequested(const QString &text); //!< a filter or a list of values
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
    [[nodiscard]] QList<QTreeWidgetItem *> searchOffers() const;
    [[nodiscard]] bool hasLink() const;
    void explain();
    void runCurrent();
    [[nodiscard]] QAction *currentAction() const;
    [[nodiscard]] const Place *currentPlace() const;

    Order m_order;
    QList<Place> m_places;
    QList<Command> m_commands;
    QPointer<QWidget> m_previousFocus;
    SearchLine *m_search;
    QTreeWidget *m_list;
    PlainLabel *m_detail;
    bool m_isEnterPending = false; //!< until a pasted list has been read
};

} // namespace dlo
