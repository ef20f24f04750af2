// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/payloadpath.h"

#include <QByteArray>
#include <QObject>
#include <QPointer>

#include <vector>

class QAction;
class QHeaderView;
class QMenu;
class QPoint;
class QTableView;

namespace dlo {

class LetterTableModel;

/*! The columns of the table of dead letters: which are shown, their order and widths as a state that can be saved,
   those of places in payloads, and a menu for all of it. The error takes what the others leave. The expiry is shown as
   soon as one is known, unless it was taken away. */
class LetterColumns final : public QObject
{
    Q_OBJECT
public:
    explicit LetterColumns(QTableView *view);

    void leaveLetters(); //!< the view is about to show others
    void setLetters(LetterTableModel *letters); //!< before the view gets them; null: none
    void apply(); //!< the view has them now
    [[nodiscard]] QByteArray state() const; //!< kept while there are no letters
    void restore(const QByteArray &state); //!< empty, or of another version: the defaults
    //! Capabilities::deadLetterQueues: such brokers tell neither an error nor a consumer group, so that their letters
    //! have a choice of columns of their own.
    void setOfQueues(bool ofQueues);
    void stretchError();
    [[nodiscard]] QAction *menuAction() const; //!< opens the menu of the columns

    [[nodiscard]] const std::vector<PayloadPath> &paths() const { return m_paths; }
    [[nodiscard]] bool showsExpiry() const;
    void addPath(const PayloadPath &path); //!< shows it, if it is there already
    void removePath(int at);

Q_SIGNALS:
    void changed();

private:
    void note();
    void setDefaults();
    void resetToDefaults();
    void reflectExpiry();
    void usePaths(std::vector<PayloadPath> paths);
    void showMenu(const QPoint &at);
    void fillMenu();
    void addColumnAction(int column);
    void addPathActions();
    void askForPath();
    [[nodiscard]] QHeaderView *header() const;

    QTableView *m_view;
    QPointer<LetterTableModel> m_letters;
    QMenu *m_menu;
    std::vector<PayloadPath> m_paths;
    QByteArray m_header; //!< to be restored with the next letters; empty: the defaults
    bool m_expiryTaken = false; //!< away by the person
    bool m_ofQueues = false;
    QList<int> m_otherWidths; //!< by column, of the choice that is not shown; 0: hidden. Empty: the defaults
    bool m_arranging = false;
};

} // namespace dlo
