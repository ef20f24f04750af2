// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/consumers/blockedcell.h"

#include "views/common/dialogparts.h"
#include "views/common/pill.h"
#include "views/common/text/blockagetexts.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QStyle>

namespace dlo {

namespace {
constexpr int blockedCellGap = 8;
}

BlockedCell::BlockedCell(QWidget *parent)
    : QWidget(parent)
    , m_button(plainButton("showBlockingMessage", blockagetexts::showMessage(), this))
{
    setObjectName("blockedCell");
    auto *row = innerRow(this);
    row->addStretch(1);
    row->addWidget(m_button);
    connect(m_button, &QPushButton::clicked, this, [this] { Q_EMIT messageRequested(m_longest); });
}

void BlockedCell::setBlockages(const std::vector<Blockage> &blockages, const QString &text, EpochMs now)
{
    m_longest = blockages.front();
    m_text = text;
    if (blockages.size() > 1)
        m_text = tr("%1 and %n more", nullptr, int(blockages.size()) - 1).arg(m_text);
    setAccessibleName(m_text);
    setToolTip(PlainLabel::literalToolTip(m_text));
    m_button->setAccessibleDescription(blockagetexts::withGroup(m_longest, now));
    updateGeometry();
    update();
}

QSize BlockedCell::sizeHint() const
{
    return m_button->sizeHint() + QSize(pill::size(m_text, font()).width() + 2 * blockedCellGap, 0);
}

void BlockedCell::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    const QRect area = rect().adjusted(0, 0, -m_button->width() - blockedCellGap, 0);
    pill::paint(painter, QStyle::visualRect(layoutDirection(), rect(), area), m_text, pill::Tone::Problem, palette());
}

} // namespace dlo
