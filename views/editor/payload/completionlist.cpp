// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/completionlist.h"

#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/text/visibletext.h"
#include "views/editor/payload/advicetexts.h"

#include <QAccessible>
#include <QApplication>
#include <QHeaderView>
#include <QScrollBar>
#include <QStandardItemModel>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

CompletionList::CompletionList(QWidget *editor)
    : QTreeView(editor)
    , m_model(new QStandardItemModel(this))
{
    setObjectName(u"completionList"_s);
    setAccessibleName(tr("Suggestions"));
    setModel(m_model);
    setFocusPolicy(Qt::NoFocus);
    setEditTriggers(NoEditTriggers);
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFrameStyle(int(QFrame::Box) | int(QFrame::Plain));
    hide();
}

void CompletionList::open(const std::vector<Completion> &completions, const QRect &cursor)
{
    m_model->clear();
    for (const Completion &completion : completions) {
        auto *text = new QStandardItem(visible(completion.json));
        text->setData(completion.json);
        auto *evidence = new QStandardItem(advicetexts::evidence(completion));
        evidence->setFont(style::font(style::Text::Caption, QApplication::font()));
        evidence->setToolTip(PlainLabel::literalToolTip(evidence->text()));
        m_model->appendRow({text, evidence});
    }
    if (completions.empty())
        m_model->appendRow(new QStandardItem(tr("No suggestions")));
    place(cursor);
    if (!completions.empty())
        setCurrentIndex(m_model->index(0, 0));
    show();
    raise();
    announce();
}

void CompletionList::place(const QRect &cursor)
{
    constexpr int mostRows = 8;
    const QRect room = parentWidget()->rect();
    const int first = std::min(sizeHintForColumn(0) + style::gap, room.width() * 2 / 3);
    const int second = m_model->columnCount() < 2 ? 0 : sizeHintForColumn(1) + style::gap;
    const int scrollBar = m_model->rowCount() > mostRows ? verticalScrollBar()->sizeHint().width() : 0;
    setColumnWidth(0, first);
    const int above = cursor.top();
    const int below = room.bottom() - cursor.bottom();
    const QSize wanted(first + second + scrollBar + 2 * frameWidth(),
                       std::min(m_model->rowCount(), mostRows) * sizeHintForRow(0) + 2 * frameWidth());
    const QSize size = wanted.boundedTo({room.width(), std::max(above, below)});
    setGeometry({QPoint(std::clamp(cursor.left(), 0, room.width() - size.width()),
                        size.height() <= below ? cursor.bottom() + 1 : above - size.height()),
                 size});
}

void CompletionList::step(int rows)
{
    const int count = m_model->rowCount();
    setCurrentIndex(m_model->index((currentIndex().row() + rows + count) % count, 0));
    announce();
}

QString CompletionList::currentJson() const
{
    return currentIndex().siblingAtColumn(0).data(Qt::UserRole + 1).toString();
}

//! Screen readers follow the focus, which is elsewhere.
void CompletionList::announce()
{
    const QModelIndex row = m_model->index(std::max(currentIndex().row(), 0), 0);
    QAccessibleAnnouncementEvent event(this, row.data().toString() + u' ' + row.siblingAtColumn(1).data().toString());
    QAccessible::updateAccessibility(&event);
}

} // namespace dlo
