// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/style.h"

#include <QApplication>
#include <QEvent>
#include <QFontMetrics>
#include <QPainter>
#include <QWidget>

#include <algorithm>

namespace dlo::style {

namespace {

QFont scaledFont(QFont font, double factor)
{
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * factor);
    else
        font.setPixelSize(std::max(1, qRound(font.pixelSize() * factor)));
    return font;
}

//! A widget with a font size of its own gets no event when the inherited size changes, so this watches its parent.
class FontFollower final : public QObject
{
public:
    FontFollower(QWidget *widget, Text role)
        : QObject(widget)
        , m_widget(widget)
        , m_role(role)
    {
        widget->installEventFilter(this);
        follow();
    }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == (watched == m_widget ? QEvent::ParentChange : QEvent::FontChange))
            follow();
        return false;
    }

private:
    void follow()
    {
        QWidget *parent = m_widget->parentWidget();
        if (parent && parent != m_watched)
            parent->installEventFilter(this);
        m_watched = parent;
        m_widget->setFont(font(m_role, parent ? parent->font() : QApplication::font()));
    }

    QWidget *m_widget;
    const QWidget *m_watched = nullptr;
    Text m_role;
};

} // namespace

int rowHeight(const QFont &font)
{
    return QFontMetrics(font).height() + 3 * smallGap;
}

int pageRowHeight(const QFont &font)
{
    return rowHeight(font) + smallGap;
}

int cellPadding(const QFont &font)
{
    return std::clamp(QFontMetrics(font).height() * 3 / 7, smallGap, gap);
}

QFont font(Text role, const QFont &base)
{
    if (role == Text::Caption)
        return scaledFont(base, 0.92);
    QFont result = role == Text::PaneTitle ? base : scaledFont(base, role == Text::Headline ? 1.2 : 1.5);
    result.setWeight(QFont::DemiBold);
    return result;
}

void setFont(QWidget *widget, Text role)
{
    new FontFollower(widget, role);
}

void setPageBackground(QWidget *page)
{
    page->setBackgroundRole(QPalette::Base);
    page->setAutoFillBackground(true);
}

void setMuted(QWidget *label)
{
    label->setForegroundRole(QPalette::PlaceholderText);
}

QSize chipSize(const QString &text, const QFont &font)
{
    const QFontMetrics metrics(font);
    return {metrics.horizontalAdvance(text) + 2 * cellPadding(font), metrics.height() + smallGap};
}

void paintChip(QPainter &painter, const QRect &rect, const QString &text, const colours::Pair &pair)
{
    const bool fits = chipSize(text, painter.font()).width() <= rect.width();
    const int room = rect.width() - 2 * cellPadding(painter.font());
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(pair.background);
    painter.drawRoundedRect(rect, rect.height() / 2.0, rect.height() / 2.0);
    painter.setPen(pair.text);
    painter.drawText(rect, Qt::AlignCenter | Qt::TextSingleLine,
                     fits ? text : painter.fontMetrics().elidedText(text, Qt::ElideRight, room));
    painter.restore();
}

} // namespace dlo::style
