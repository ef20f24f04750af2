// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/descriptor.h"
#include "messages/list/columnsurvey.h"
#include "messages/list/cellvalue.h"
#include "messages/names/namesurvey.h"

#include <QByteArray>
#include <QMap>
#include <QObject>
#include <QPointer>
#include <QSet>

#include <vector>

class QAction;
class QHeaderView;
class QMenu;
class QPoint;
class QTableView;

namespace dlo {

/*! The columns of the message list: which are shown, their order and widths as a state that can be saved, the columns
   for payload fields, and a menu for all of it. Unless the user chose otherwise, a column is left out when it is empty,
   constant or has no room, widths follow the content, and the error and the preview share the remaining room. */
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
    void setBroker(const BrokerDescriptor &broker); //!< whose columns are shown by default
    //! Capabilities::deadLetterQueues: the user's choices and widths are kept apart for such brokers.
    void setOfQueues(bool ofQueues);
    struct Scope
    {
        bool oneQueue = false;
        bool oneGroup = false;
        bool withHandled = false; //!< the State column is shown, and only then
        bool operator==(const Scope &) const = default;
    };
    void setScope(Scope scope);
    [[nodiscard]] bool isHeaderColumn(int column) const;
    void arrange(); //!< for the view's width
    void fitHeaders(); //!< widens columns whose title or time does not fit
    void setSurvey(const ColumnSurvey &survey);
    void setNames(const NameSurvey &names);
    [[nodiscard]] const ColumnSurvey &survey() const { return m_survey; }
    [[nodiscard]] bool isShown(int column) const;
    //! Carries a row's marks: the error, or else the preview, the message ID or the queue.
    [[nodiscard]] int mainColumn() const;
    [[nodiscard]] QAction *menuAction() const; //!< opens the menu of the columns

    void setHasHeaders(bool has); //!< of the broker
    void setAbsent(QList<int> columns) { m_absent = std::move(columns); } //!< that the broker never fills
    [[nodiscard]] const std::vector<FieldPath> &paths() const { return m_paths; }
    [[nodiscard]] bool showsExpiry() const;
    void addPath(const FieldPath &path); //!< shows it, if it is there already
    void removePath(int at);

Q_SIGNALS:
    void changed();

private:
    void note();
    void setDefaults();
    void setDefaultWidths();
    void resetToDefaults();
    void fitToContent();
    void fitName();
    [[nodiscard]] bool showsName() const;
    [[nodiscard]] bool isRedundant(int column) const;
    [[nodiscard]] int room() const; //!< for the error and the preview
    void showIfRoom(int column, int charactersLeft);
    void placePreview();
    void stretch();
    void choose(int column, bool shown);
    [[nodiscard]] int widthOf(int column); //!< also of a hidden one
    [[nodiscard]] int leastWidth(int column) const;
    void usePaths(std::vector<FieldPath> paths);
    void fillMenu();
    void addColumnAction(int column);
    void addPathActions();
    void askForPath();
    [[nodiscard]] QHeaderView *header() const;

    QTableView *m_view;
    QPointer<LetterTableModel> m_letters;
    QMenu *m_menu;
    std::vector<FieldPath> m_paths;
    QList<int> m_absent;
    QByteArray m_header; //!< to be restored with the next letters; empty: the defaults
    bool m_expiryTaken = false; //!< away by the person
    bool m_ofQueues = false;
    bool m_hasHeaders = true;
    QList<int> m_otherWidths; //!< by column, for the other kind of broker; 0 or none: the default
    using Choices = QMap<int, bool>; //!< the columns that the user switched on or off
    Choices m_choices;
    Choices m_otherChoices; //!< like m_otherWidths
    QSet<int> m_resized; //!< by the user; these do not follow their content
    ColumnSurvey m_survey;
    NameSurvey m_names;
    std::vector<ListColumn> m_automatic = defaultDescriptor().listColumns();
    Scope m_scope;
    bool m_arranging = false;
};

} // namespace dlo
