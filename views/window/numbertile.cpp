// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/numbertile.h"

#include "views/common/dialogparts.h"
#include "views/common/style.h"

#include <QPainter>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

NumberTile::NumberTile(QLatin1StringView name, const QString &caption, QWidget *parent)
    : QWidget(parent)
    , m_number(elidedLabel(name, this))
    , m_detail(elidedLabel(QString(name) + "Detail"_L1, this))
{
    PlainLabel *title = elidedLabel(QString(name) + "Caption"_L1, this, caption);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(style::paneMargins);
    column->setSpacing(0);
    for (PlainLabel *label : {title, m_number, m_detail}) {
        style::setFont(label, label == m_number ? style::Text::BigNumber : style::Text::Caption);
        label->setForegroundRole(label == m_number ? QPalette::Text : QPalette::PlaceholderText);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        label->setFocusPolicy(Qt::ClickFocus);
        column->addWidget(label);
    }
    m_number->setAccessibleDescription(caption);
    m_detail->setAccessibleDescription(caption);
}

void NumberTile::setNumber(const QString &number, const QString &detail)
{
    m_number->setText(number);
    m_number->setForegroundRole(QPalette::Text);
    m_detail->setText(detail);
}

void NumberTile::setUnknown(const QString &reason)
{
    m_number->setText(tr("Unknown"));
    m_number->setForegroundRole(QPalette::PlaceholderText);
    m_detail->setText(reason);
}

void NumberTile::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colours::divider(palette()));
    painter.setBrush(palette().base());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), style::radius, style::radius);
}

} // namespace dlo
