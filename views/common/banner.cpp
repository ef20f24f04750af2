// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/banner.h"

#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"

#include <QAccessible>
#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr int stripe = 4;

} // namespace

Banner::Banner(QWidget *parent)
    : QFrame(parent)
    , m_text(wrappedLabel("bannerText", this))
    , m_next(wrappedLabel("bannerNext", this))
    , m_action(namedWidget<QToolButton>("bannerAction", this))
    , m_other(namedWidget<QToolButton>("bannerOther", this))
    , m_close(symbolButton("bannerClose"_L1, u"✕"_s, tr("Dismiss"), this))
{
    style::setFont(m_text, style::Text::PaneTitle);
    for (auto *button : {m_action, m_other})
        button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    connect(m_close, &QToolButton::clicked, this, &Banner::dismiss);

    auto *words = nestedColumn(style::smallGap);
    words->addWidget(m_text);
    words->addWidget(m_next);
    words->addWidget(m_action, 0, Qt::AlignLeft); // below one another: panes are narrow
    words->addWidget(m_other, 0, Qt::AlignLeft);
    auto *row = paddedRow(this, {style::largeGap, style::gap, style::gap, style::gap}, style::gap);
    row->addLayout(words, 1);
    row->addWidget(m_close, 0, Qt::AlignTop);
    setBackgroundRole(QPalette::Window); // A page would pass on its own role.
    hide();
}

void Banner::give(QToolButton *button, QAction *action)
{
    const auto old = button->actions();
    for (auto *each : old)
        button->removeAction(each);
    button->setDefaultAction(action);
    button->setVisible(action != nullptr);
}

void Banner::show(Kind kind, const sentences::Message &message, QAction *action, QAction *other)
{
    m_kind = kind;
    m_text->setText(message.what);
    showLine(m_next, message.next);
    give(m_action, action);
    give(m_other, other);
    applyColours();
    setAccessibleName(message.text());
    QWidget::show();
    QAccessibleEvent event(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
}

void Banner::showIfChanged(Kind kind, const sentences::Message &message, QAction *action)
{
    if (std::exchange(m_state, message.what) == message.what)
        return;
    if (message.what.isEmpty())
        dismiss();
    else
        show(kind, message, action);
}

void Banner::dismiss()
{
    if (isHidden())
        return;
    hide();
    m_action->setDefaultAction(nullptr);
    m_other->setDefaultAction(nullptr);
    Q_EMIT dismissed();
}

void Banner::setClosable(bool closable)
{
    m_close->setVisible(closable);
}

void Banner::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    // Our own setPalette() on this widget comes back here too; only the application's palette matters.
    if (event->type() == QEvent::ApplicationPaletteChange || event->type() == QEvent::ThemeChange)
        applyColours();
}

void Banner::paintEvent(QPaintEvent *event)
{
    QFrame::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette().window());
    painter.drawRoundedRect(rect(), style::radius, style::radius);
    painter.setClipRect(isRightToLeft() ? width() - stripe : 0, 0, stripe, height());
    painter.setBrush(colours::accent(m_kind, palette()));
    painter.drawRoundedRect(rect(), style::radius, style::radius);
}

void Banner::applyColours()
{
    const auto base = parentWidget() ? parentWidget()->palette() : QPalette();
    const auto pair = colours::state(m_kind, base);
    auto own = base;
    own.setColor(QPalette::Window, pair.background);
    own.setColor(QPalette::WindowText, pair.text);
    own.setColor(QPalette::Text, pair.text);
    own.setColor(QPalette::ButtonText, pair.text);
    setPalette(own);
}

} // namespace dlo
