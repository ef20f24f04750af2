// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/statusline.h"

#include "views/common/dialogparts.h"
#include "views/common/style.h"

using namespace Qt::StringLiterals;

namespace dlo {

// QStatusBar paints a message over its normal widgets and before its permanent ones. With only permanent widgets, of
// which one stretches, that area is empty and the label shows the message instead.
StatusLine::StatusLine(QWidget *parent)
    : QStatusBar(parent)
    , m_message(elidedLabel("statusMessage"_L1, this))
{
    setContentsMargins(style::gap, 0, style::gap, 0);
    setSizeGripEnabled(false);
    m_message->setFocusPolicy(Qt::NoFocus);
    addPermanentWidget(m_message, 1);
    connect(this, &QStatusBar::messageChanged, m_message, [this](const QString &text) {
        m_message->setMinimumWidth(text.isEmpty() ? 0 : qMin(fontMetrics().horizontalAdvance(text) + 8, width() / 3));
        m_message->setText(text);
    });
}

void StatusLine::addLeading(QWidget *widget, int stretch)
{
    QSizePolicy policy = widget->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // so that the last widget stays in place
    widget->setSizePolicy(policy);
    insertPermanentWidget(m_leadingCount++, widget, stretch);
}

void StatusLine::setTrailing(QWidget *widget)
{
    const bool hidden = widget->isHidden() && widget->testAttribute(Qt::WA_WState_ExplicitShowHide);
    addPermanentWidget(widget, 1000);
    if (hidden)
        widget->hide();
}

} // namespace dlo
