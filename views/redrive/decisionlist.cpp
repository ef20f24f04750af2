// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/decisionlist.h"

#include "views/common/plainlabel.h"
#include "views/common/text/decisiontexts.h"
#include "views/common/text/plantexts.h"
#include "views/common/style.h"

using namespace Qt::StringLiterals;

namespace dlo {

DecisionList::DecisionList(const FoundLetters &found, const QSet<int> &unticked, QWidget *parent)
    : QListWidget(parent)
{
    constexpr int mostRowsShown = 5;
    setObjectName("planDecisions"_L1);
    setAccessibleName(tr("Decisions of this run"));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setUniformItemSizes(true);
    if (!found.decided)
        return;
    const std::vector<SortedMessages> &decided = found.decided->decided();
    const bool isOneTicked = std::ssize(decided) - unticked.size() == 1;
    for (const SortedMessages &messages : decided) {
        const bool isTicked = !unticked.contains(count());
        const Decision decision = messages.share.decision.value_or(Decision());
        // The headline says whether the broker deletes or discards.
        const QStringList parts{plantexts::number(messages.share.count),
                                found.decided->deletes() ? decisiontexts::detail(decision)
                                                         : decisiontexts::line(decision),
                                found.causeTitles.value(messages.cause)};
        auto *item = new QListWidgetItem(parts.join(u" · "_s), this);
        item->setSizeHint({0, style::rowHeight(font())});
        item->setToolTip(PlainLabel::literalToolTip(item->text()));
        if (decided.size() > 1)
            item->setCheckState(isTicked ? Qt::Checked : Qt::Unchecked);
        if (isTicked && isOneTicked)
            item->setFlags(item->flags() & ~Qt::ItemIsUserCheckable);
    }
    setFixedHeight((sizeHintForRow(0) * std::min(count(), mostRowsShown)) + (2 * frameWidth()));
    connect(this, &QListWidget::itemChanged, this,
            [this](const QListWidgetItem *item) { Q_EMIT toggled(row(item), item->checkState() == Qt::Checked); });
}

} // namespace dlo
