// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/brushbar.h"

#include "views/common/dialogparts.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace dlo {

using namespace Qt::StringLiterals;

BrushBar::BrushBar(QWidget *parent)
    : QFrame(parent)
    , m_range(elidedLabel("depthBrushRange"_L1, this))
{
    setObjectName(u"depthBrush"_s);
    m_range->setAccessibleDescription(tr("Selected time range"));
    auto *row = innerRow(this);
    row->addWidget(m_range, 1);
    const auto add = [&](const QString &name, const QString &text, const QString &tip, auto signal) {
        auto *button = toolButton(name, text, this);
        button->setToolTip(tip);
        button->setAccessibleName(text);
        button->setAccessibleDescription(tip);
        connect(button, &QToolButton::clicked, this, signal);
        row->addWidget(button);
        return button;
    };
    add(u"depthBrushZoom"_s, tr("Zoom in"), tr("Zoom to the selected time range (Enter)"), &BrushBar::zoomRequested);
    add(u"depthBrushLetters"_s, tr("Show messages"), tr("Filter the list to messages that failed in this time range"),
        &BrushBar::lettersRequested);
    auto *close = add(u"depthBrushClose"_s, u"✕"_s, tr("Clear selection (Esc)"), &BrushBar::dismissed);
    close->setAutoRaise(true);
    close->setAccessibleName(tr("Clear selection"));
}

void BrushBar::setRange(const QString &range)
{
    m_range->setText(range);
}

} // namespace dlo
