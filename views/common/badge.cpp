// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/badge.h"

#include "views/common/style.h"

#include <QPainter>

namespace dlo {

Badge::Badge(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setContentsMargins(8, 2, 8, 2);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    hide();
}

void Badge::show(colours::State state, const QString &text)
{
    m_subject = state;
    showText(text);
}

void Badge::show(Environment environment, const QString &text)
{
    m_subject = environment;
    showText(text);
}

colours::Pair Badge::colourPair() const
{
    const auto *environment = std::get_if<Environment>(&m_subject);
    return environment ? colours::environment(*environment, palette())
                       : colours::state(std::get<colours::State>(m_subject), palette());
}

void Badge::showText(const QString &text)
{
    setText(text);
    update();
    QWidget::show();
}

void Badge::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    style::paintChip(painter, rect(), text(), colourPair());
}

} // namespace dlo
