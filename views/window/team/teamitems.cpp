// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/team/teamitems.h"

#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/teamtexts.h"
#include "views/common/text/visibletext.h"

#include <QHBoxLayout>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString conflictText(const TeamConflict &conflict)
{
    QString cause = conflict.cause;
    if (!DisplayMask::activeFor(conflict.connection).isEmpty())
        cause = DisplayMask::instance().maskedCause(conflict.connection, conflict.queue, cause);
    const QString title = conflict.kind == DecisionRow::noteKind ? TeamItems::tr("The note on “%1” in %2")
        : conflict.kind == DecisionRow::decisionKind             ? TeamItems::tr("The decision on “%1” in %2")
                                                                 : TeamItems::tr("The answer to “%1” in %2");
    return QStringList{title.arg(visible(causetexts::title(cause)), visible(conflict.queue)),
                       TeamItems::tr("Mine: %1").arg(visible(teamtexts::version(conflict.ours))),
                       TeamItems::tr("%1, in effect: %2", "a colleague and their version")
                           .arg(visible(conflict.who), visible(teamtexts::version(conflict.theirs)))}
        .join(u'\n');
}

} // namespace

TeamItems::TeamItems(Team &team, QWidget *parent)
    : QScrollArea(parent)
    , m_team(team)
{
    setAccessibleName(tr("Conflicts and offered connections"));
    setFrameShape(NoFrame);
    setWidgetResizable(true);
    setMinimumHeight(12 * fontMetrics().height());
    hide();
}

std::vector<TeamItems::Item> TeamItems::items()
{
    std::vector<Item> found;
    if (!m_team.status().isMember)
        return found;
    for (const TeamConflict &conflict : m_team.records().conflicts()) {
        const auto keep = [this, conflict](bool ours) { m_team.records().resolve(conflict, ours); };
        found.push_back({tr("Conflicting edits"),
                         conflictText(conflict),
                         {{u"teamKeepMine"_s, tr("Keep mine"), std::bind_front(keep, true)},
                          {u"teamKeepTheirs"_s, tr("Keep theirs"), std::bind_front(keep, false)}}});
    }
    for (const ConnectionOffer &offer : m_team.records().offers()) {
        const auto accept = [this, offer] {
            if (const auto saved = m_team.records().accept(offer); !saved)
                Q_EMIT failed(saved.error());
            else
                m_team.sync();
        };
        found.push_back({tr("Offered connections, without credentials"),
                         visible(teamtexts::offer(offer)),
                         {{u"teamAccept"_s, tr("Add connection"), accept}}});
    }
    return found;
}

void TeamItems::refresh()
{
    const std::vector<Item> all = items();
    QStringList texts;
    std::ranges::transform(all, std::back_inserter(texts), &Item::text);
    if (std::exchange(m_shown, texts) == texts) // the focus stays
        return;
    setVisible(!all.empty());
    auto *content = new QWidget(this);
    QVBoxLayout *column = innerColumn(content, style::gap);
    for (QString section; const Item &item : all) {
        if (std::exchange(section, item.section) != item.section) {
            PlainLabel *title = elidedLabel("sectionTitle", content, item.section);
            style::setFont(title, style::Text::PaneTitle);
            column->addWidget(title);
        }
        QHBoxLayout *row = nestedRow(style::gap);
        column->addLayout(row);
        row->addWidget(wrappedLabel("teamItem", content, item.text), 1);
        for (const Choice &choice : item.choices) {
            QPushButton *button = plainButton(choice.name, choice.text, content);
            button->setAccessibleDescription(item.text);
            row->addWidget(button, 0, Qt::AlignTop);
            // Queued, because the choice deletes its button.
            connect(
                button, &QPushButton::clicked, this,
                [this, take = choice.take] {
                    take();
                    refresh();
                },
                Qt::QueuedConnection);
        }
    }
    column->addStretch();
    setWidget(content);
}

} // namespace dlo
