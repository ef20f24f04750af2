// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/dialogbody.h"

#include <QEvent>
#include <QScreen>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! A diff has its own scroll bar, so it gives up its space before any warning is scrolled out of sight.
void shrinkStretchedWidget(const QVBoxLayout &column, int width, int excess)
{
    for (int i = 0; i < column.count(); ++i) {
        const auto *item = column.itemAt(i);
        auto *widget = item->widget();
        if (!widget || widget->isHidden() || column.stretch(i) == 0)
            continue;
        const int preferred = item->hasHeightForWidth() ? item->heightForWidth(width) : item->sizeHint().height();
        widget->setMaximumHeight(std::max(widget->minimumHeight(), preferred - excess));
        return;
    }
}
} // namespace

DialogBody::DialogBody(QWidget *dialog)
    : QScrollArea(dialog)
    , m_column(new QVBoxLayout(new QWidget(this)))
{
    setObjectName("dialogBody"_L1);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidgetResizable(true);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(8);
    setWidget(m_column->parentWidget());
}

QSize DialogBody::minimumSizeHint() const
{
    constexpr int lowest = 60;
    return {m_column->minimumSize().width() + verticalScrollBar()->sizeHint().width(), lowest};
}

QSize DialogBody::sizeHint() const
{
    return minimumSizeHint();
}

bool DialogBody::eventFilter(QObject *watched, QEvent *event)
{
    // QScrollArea filters the events of its widget.
    if (watched == widget() && event->type() == QEvent::LayoutRequest && isVisible()) {
        updateGeometry();
        fitDialog();
    }
    return QScrollArea::eventFilter(watched, event);
}

void DialogBody::fitDialog()
{
    constexpr int titleBar = 40;
    auto *dialog = window();
    auto *outer = dialog->layout();
    outer->activate();
    const int width = dialog->width();
    const auto margins = outer->contentsMargins();
    const auto heightOf = [](const QLayout *layout, int available) {
        return layout->hasHeightForWidth() ? layout->heightForWidth(available) : layout->sizeHint().height();
    };
    // Measured beside a scroll bar: one that appears for a moment wraps the text further, and would then stay.
    const int textWidth = width - margins.left() - margins.right() - verticalScrollBar()->sizeHint().width();
    const int wanted = heightOf(outer, width) - sizeHint().height() + heightOf(m_column, textWidth);
    const auto available = dialog->screen()->availableGeometry();
    const int height = std::min(wanted, available.height() - titleBar);
    if (wanted > height)
        shrinkStretchedWidget(*m_column, textWidth, wanted - height);
    if (height <= dialog->height() && dialog->isVisible())
        return;
    dialog->resize(width, height);
    if (const int overhang = dialog->frameGeometry().bottom() - available.bottom(); overhang > 0 && dialog->isVisible())
        dialog->move(dialog->x(), std::max(available.top(), dialog->y() - overhang));
}

} // namespace dlo
