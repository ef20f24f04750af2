// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/causebar.h"

#include "views/causes/causetext.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"

#include <QKeyEvent>
#include <QLocale>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int causeBarHeight = 6;

} // namespace

CauseBar::CauseBar(QWidget *parent)
    : QAbstractButton(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setAccessibleDescription(tr("Show only these messages in the list"));
}

void CauseBar::setCause(const QString &cause, qint64 count, double share)
{
    m_cause = cause;
    m_count = QLocale().toString(count);
    m_share = share;
    const QString name = u"%1 × %2"_s.arg(m_count, cause);
    setAccessibleName(name);
    setToolTip(PlainLabel::literalToolTip(name));
    update();
}

QSize CauseBar::sizeHint() const
{
    return {30 * fontMetrics().averageCharWidth(), fontMetrics().height() + causeBarHeight + 3 * style::smallGap};
}

void CauseBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

void CauseBar::paintEvent(QPaintEvent * /*event*/)
{
    const QColor accent = palette().color(QPalette::Active, QPalette::Highlight);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(accent, 2) : QPen(Qt::NoPen));
    painter.setBrush(underMouse() || isDown() ? palette().base() : QBrush());
    painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), style::radius, style::radius);

    const QRect content = rect().adjusted(style::smallGap, style::smallGap, -style::smallGap, -style::smallGap);
    const int room = content.width() - fontMetrics().horizontalAdvance(m_count) - style::gap;
    painter.setPen(palette().color(QPalette::Active, QPalette::WindowText)); // a masked cause is disabled
    painter.drawText(content, Qt::AlignTop | Qt::AlignRight | Qt::AlignAbsolute, m_count);
    causetext::paintLine(painter, content.topLeft(), causetext::wrap(m_cause, font(), room, 1).constFirst(),
                         colours::muted(palette()));
    style::paintShareBar(painter,
                         {content.left(), content.bottom() + 1 - causeBarHeight, content.width(), causeBarHeight},
                         m_share, accent);
}

} // namespace dlo
