// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/causelistmodel.h"

#include <QWidget>

class QMenu;

namespace dlo {

class CauseTable;
class OverviewSource;
class PlainLabel;
class PointerHold;

//! The table of a CauseListModel with its menu. It only asks for actions. It computes nothing while it is hidden.
class CauseList final : public QWidget
{
    Q_OBJECT
public:
    //! \a name is the table's objectName.
    CauseList(const QString &name, OverviewSource &source, QWidget *parent);

    void setConnection(const QString &profileId); //!< empty: all
    void setColours(CauseRows::Colours colours);
    void updateColours();
    [[nodiscard]] const CauseListModel &rows() const { return *m_model; }

Q_SIGNALS:
    void requested(const dlo::CauseRequest &request);
    void queueRequested(const QString &profileId, const QString &queue);
    void connectRequested(const QString &profileId);
    void readRequested(const QString &profileId); //!< of its DLQs that have changed; empty: of all connections
    void blockingMessageRequested(const QString &profileId, const dlo::Blockage &blockage);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildMenu();
    void updateMenu();
    void refresh();
    void open(int row);
    void takeStep(int row);
    void request(CauseRequest::Kind kind, int row);

    OverviewSource &m_source;
    QString m_profileId;
    CauseListModel *m_model;
    CauseTable *m_table;
    PlainLabel *m_empty;
    PointerHold *m_hold;
    QMenu *m_menu;
    QMap<CauseRequest::Kind, QAction *> m_actions;
    QString m_menuRow; //!< its ID, because the rows change while the menu is open
};

} // namespace dlo
