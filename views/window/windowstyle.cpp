// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowstyle.h"

#include "views/common/icons.h"
#include "views/common/theme.h"
#include "views/common/colours.h"
#include <QPainter>
#include <QStyleOption>
#include <QDialogButtonBox>
#include <QAbstractButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isPrimary(const QWidget &button)
{
    const auto *box = qobject_cast<QDialogButtonBox *>(button.parentWidget());
    auto accepting = box ? box->buttons() : QList<QAbstractButton *>();
    accepting.removeIf([box](QAbstractButton *each) { return box->buttonRole(each) != QDialogButtonBox::AcceptRole; });
    const QVariant chosen = button.property(theme::primary);
    return chosen.isValid() ? chosen.toBool() : accepting.size() == 1 && accepting.first() == &button;
}

} // namespace

QIcon WindowStyle::standardIcon(StandardPixmap which, const QStyleOption *option, const QWidget *widget) const
{
    switch (which) {
    case SP_TitleBarCloseButton:
    case SP_LineEditClearButton:
        return lineIcon(u"clear"_s);
    case SP_TitleBarNormalButton:
        return lineIcon(u"float"_s);
    case SP_ArrowUp:
        return lineIcon(u"up"_s);
    case SP_ArrowDown:
        return lineIcon(u"down"_s);
    case SP_MessageBoxWarning:
        return lineIcon(u"warning"_s);
    case SP_MessageBoxQuestion:
        return lineIcon(u"help"_s);
    default:
        return QProxyStyle::standardIcon(which, option, widget);
    }
}

int WindowStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                           QStyleHintReturn *data) const
{
    return hint == SH_DialogButtonBox_ButtonsHaveIcons ? 0 : QProxyStyle::styleHint(hint, option, widget, data);
}

void WindowStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                              const QWidget *widget) const
{
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    if (element != CE_PushButton || !button || !widget || !widget->isEnabled() || !isPrimary(*widget))
        return QProxyStyle::drawControl(element, option, painter, widget);
    const QColor fill
        = option->palette.color(QPalette::Active, QPalette::Highlight).darker(option->state & State_Sunken ? 150 : 120);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(option->state & State_HasFocus ? option->palette.windowText() : fill, 2));
    painter->setBrush(fill);
    painter->drawRoundedRect(option->rect.adjusted(1, 1, -1, -1), 3, 3);
    painter->setPen(option->palette.color(QPalette::Active, QPalette::HighlightedText));
    painter->drawText(option->rect, Qt::AlignCenter | Qt::TextShowMnemonic, button->text);
    painter->restore();
}

//! Fusion derives a check box's outline from the window colour, which leaves it invisible on a dark one.
void WindowStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                                const QWidget *widget) const
{
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    if (!button || (element != PE_IndicatorCheckBox && element != PE_IndicatorRadioButton)
        || !colours::isDark(option->palette))
        return QProxyStyle::drawPrimitive(element, option, painter, widget);
    QStyleOptionButton outlined = *button;
    outlined.palette.setBrush(QPalette::Window, option->palette.placeholderText());
    QProxyStyle::drawPrimitive(element, &outlined, painter, widget);
}

} // namespace dlo
