// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/filterchip.h"

#include "views/common/style.h"

#include <QPainter>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto removeMark = u" ✕";

} // namespace

FilterChip::FilterChip(QWidget *parent)
    : QToolButton(parent)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);
    hide();
}

void FilterChip::setCondition(const QString &text)
{
    m_condition = text;
    setText(QString(text).replace(u'&', u"&&"_s).append(removeMark)); // an ampersand would become a shortcut
    updateGeometry();
}

QSize FilterChip::sizeHint() const
{
    const QSize whole = style::chipSize(QString(m_condition).append(removeMark), font());
    return whole + QSize(style::smallGap, style::smallGap);
}

QSize FilterChip::minimumSizeHint() const
{
    constexpr int fewestCharacters = 10;
    return sizeHint().boundedTo({fewestCharacters * fontMetrics().averageCharWidth(), QWIDGETSIZE_MAX});
}

void FilterChip::paintEvent(QPaintEvent * /*event*/)
{
    const QString mark = QString::fromUtf16(removeMark);
    const int room = width() - style::chipSize(mark, font()).width() - 1;
    const colours::Pair pair = colours::state(colours::State::Info, palette());
    QPainter painter(this);
    style::paintChip(painter, rect(), fontMetrics().elidedText(m_condition, Qt::ElideRight, room) + mark, pair);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colours::accent(colours::State::Info, palette()), hasFocus() ? 2 : 0.5));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), height() / 2.0 - 1, height() / 2.0 - 1);
}

} // namespace dlo
