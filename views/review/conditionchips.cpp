// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/conditionchips.h"

#include "views/common/filterchip.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/text/conditiontexts.h"

#include <QScrollBar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

ConditionChips::ConditionChips(QWidget *parent)
    : QScrollArea(parent)
{
    setObjectName("planConditions"_L1);
    setAccessibleName(tr("Conditions"));
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidget(new QWidget);
    hide();
}

void ConditionChips::setConditions(const std::vector<Conditions> &all)
{
    constexpr qsizetype mostItems = 500;
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    for (QWidget *item : std::exchange(m_items, {})) {
        item->hide();
        item->deleteLater(); // its click may be the reason for this call
    }
    for (const Conditions &conditions : all) {
        for (const Likeness &likeness : conditions.likenesses) {
            addCaption(m_items.isEmpty() ? tr("For messages with") : tr("or with"));
            const auto shown = conditiontexts::of(likeness);
            for (const auto &[name, text] : shown.mid(0, std::max<qsizetype>(mostItems - m_items.size(), 0)))
                addChip(name, text);
            if (!conditions.removed.contains(Conditions::structure))
                addChip(Conditions::structure, conditiontexts::structure());
            else if (shown.isEmpty())
                addCaption(conditiontexts::anyContent());
        }
    }
    setVisible(!m_items.isEmpty());
    arrange();
    if (hadFocus && m_items.size() > 1)
        m_items[1]->setFocus();
}

void ConditionChips::addCaption(const QString &text)
{
    auto *const label = new PlainLabel(text, PlainLabel::Fit::Wrap, widget());
    label->setWordWrap(false);
    style::setMuted(label);
    m_items += label;
}

void ConditionChips::addChip(const QString &name, const QString &text)
{
    auto *const chip = namedWidget<FilterChip>("planCondition"_L1, widget());
    chip->setCondition(text);
    chip->setAccessibleDescription(tr("Remove this condition"));
    chip->setToolTip(chip->accessibleDescription());
    connect(chip, &FilterChip::clicked, this, [this, name] { Q_EMIT removeRequested(name); });
    m_items += chip;
}

void ConditionChips::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    arrange();
}

void ConditionChips::arrange()
{
    constexpr int mostRows = 3;
    const int room = width() - verticalScrollBar()->sizeHint().width();
    int rowHeight = 0;
    for (const QWidget *item : std::as_const(m_items))
        rowHeight = std::max(rowHeight, item->sizeHint().height() + style::smallGap);
    QPoint next;
    for (QWidget *item : std::as_const(m_items)) {
        const int needed = std::min(item->sizeHint().width(), room);
        if (next.x() > 0 && next.x() + needed > room)
            next = {0, next.y() + rowHeight};
        item->setGeometry({next, QSize(needed, rowHeight - style::smallGap)});
        item->show();
        next.rx() += needed + style::smallGap;
    }
    widget()->resize(room, next.y() + rowHeight);
    setFixedHeight(std::min(widget()->height(), mostRows * rowHeight));
}

} // namespace dlo
