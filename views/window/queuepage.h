// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/window/pane.h"

#include <QWidget>

class QBoxLayout;
class QSplitter;
class QTabWidget;

namespace dlo {

struct PaneSizes;

/*! Arranges the panes of a queue: a heading above the tabs Summary, Messages and Consumer groups, and the message pane
    beside both while Messages is shown. objectName "queuePage". */
class QueuePage final : public QWidget
{
    Q_OBJECT
public:
    //! The page takes ownership of all.
    struct Parts
    {
        QWidget *heading;
        QWidget *chartTools;
        QWidget *chart;
        QWidget *causes;
        QWidget *summaryFooter;
        QWidget *list;
        QWidget *message;
        QWidget *consumerGroups;
    };

    //! The page writes to \a sizes when the user drags a divider.
    QueuePage(const Parts &parts, PaneSizes &sizes, QWidget *parent);

    [[nodiscard]] QWidget *content(Pane pane) const; //!< null: it is not on this page
    void showTabOf(Pane pane);
    void setHasConsumerGroups(bool has);
    void arrange(); //!< applies the sizes
    [[nodiscard]] QBoxLayout &column() const { return *m_column; } //!< of the heading and the tabs

Q_SIGNALS:
    void tabChanged();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QWidget *buildSummary();
    [[nodiscard]] QBoxLayout *buildHeading();

    Parts m_parts;
    PaneSizes &m_sizes;
    QSplitter *m_columns;
    QBoxLayout *m_column;
    QTabWidget *m_tabs;
    QSplitter *m_summaryRows;
    QWidget *m_tools;
};

} // namespace dlo
