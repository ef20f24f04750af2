// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/consumertable.h"

#include "session/session.h"
#include "views/common/plaintextdelegate.h"
#include "views/common/rowtable.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QLocale>

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

enum ConsumerColumn : std::uint8_t
{
    ReaderColumn,
    WaitingColumn,
    MembersColumn
};

struct ConsumerRow
{
    QString name = {};
    std::optional<qint64> waiting = std::nullopt;
    std::optional<qint64> members = std::nullopt;
    bool hasUnread = false; //!< partitions, which \c waiting does not count
};

std::vector<ConsumerRow> consumerRows(Session &session)
{
    const auto &listed = session.loader().query().queue;
    const auto &queues = session.queues();
    const auto dlq = std::ranges::find(queues, listed.value_or(QString()), &Queue::name);
    const auto isRelated = [&](const QString &name) {
        return !listed || name == listed || (dlq != queues.end() && dlq->sources.contains(name));
    };
    std::vector<ConsumerRow> rows;
    for (const ConsumerGroup &group : session.catalogue().groups()) {
        if (isRelated(group.queue))
            rows.push_back({.name = (group.queue == listed ? QString() : visible(group.queue) + u" › "_s)
                                + sentences::groupName(group.name),
                            .waiting = group.lag,
                            .members = session.policy().hasDlqs() ? group.members : std::nullopt,
                            .hasUnread = session.catalogue().hasUnreadPartitions(group)});
    }
    for (const Queue &queue : queues) {
        if (!session.policy().exists(Ability::ListGroups) && !queue.isDeadLetterQueue() && isRelated(queue.name))
            rows.push_back({.name = visible(queue.name), .waiting = queue.pending, .members = queue.consumers});
    }
    std::ranges::stable_sort(rows, std::greater(), &ConsumerRow::waiting);
    return rows;
}

} // namespace

ConsumerTable::ConsumerTable(QWidget *parent)
    : QTableWidget(0, MembersColumn + 1, parent)
{
    setObjectName(u"summaryConsumers"_s);
    setAccessibleName(tr("Consumers"));
    setUpRowTable(this);
    setItemDelegate(new PlainTextDelegate(this));
    setEditTriggers(NoEditTriggers);
    setSelectionMode(NoSelection);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalHeaderLabels({QString(), tr("Waiting"), tr("Consumers")});
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    horizontalHeader()->setSectionResizeMode(ReaderColumn, QHeaderView::Stretch);
    horizontalHeaderItem(ReaderColumn)->setTextAlignment(Qt::AlignLeading | Qt::AlignVCenter);
}

void ConsumerTable::reflect(Session &session)
{
    const auto number = [](std::optional<qint64> value) { return value ? QLocale().toString(*value) : tr("Unknown"); };
    const std::vector<ConsumerRow> rows = consumerRows(session);
    setRowCount(std::min(int(rows.size()), mostRows));
    m_omitted = int(rows.size()) - rowCount();
    for (int row = 0; row < rowCount(); ++row) {
        const ConsumerRow &each = rows[size_t(row)];
        setCell(row, ReaderColumn, each.name);
        setCell(row, WaitingColumn,
                each.hasUnread ? tr("%1, plus unread partitions").arg(number(each.waiting)) : number(each.waiting));
        setCell(row, MembersColumn, number(each.members));
    }
    horizontalHeaderItem(ReaderColumn)
        ->setText(session.policy().exists(Ability::ListGroups) ? tr("Consumer group") : tr("Queue"));
    setColumnHidden(MembersColumn,
                    std::ranges::none_of(rows, [](const ConsumerRow &row) { return row.members.has_value(); }));
    verticalHeader()->setDefaultSectionSize(style::rowHeight(font()));
    setFixedHeight(horizontalHeader()->sizeHint().height() + verticalHeader()->length() + 2 * frameWidth());
}

void ConsumerTable::setCell(int row, int column, const QString &text)
{
    if (!item(row, column)) {
        setItem(row, column, new QTableWidgetItem);
        item(row, column)
            ->setTextAlignment(Qt::AlignVCenter | (column == ReaderColumn ? Qt::AlignLeading : Qt::AlignTrailing));
    }
    item(row, column)->setText(text);
}

} // namespace dlo
