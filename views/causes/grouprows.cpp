// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/grouprows.h"

#include "letters/groups/searchline.h"
#include "views/common/plainlabel.h"
#include "views/text/causetexts.h"
#include "views/text/sentences.h"
#include "views/text/timerange.h"
#include "views/text/visibletext.h"
#include "views/causes/grouptexts.h"
#include "letters/lettertablemodel.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

double GroupRows::share(int row) const
{
    const LetterGroup *found = group(row);
    return found && groups().letters > 0 ? double(found->count) / double(groups().letters) : 0;
}

bool GroupRows::isFilterable(int row) const
{
    const LetterGroup *found = group(row);
    return found && searchline::ofGroup(groups(), found->value);
}

void GroupRows::setNotes(const ConnectionNotes &notes)
{
    if (std::exchange(m_notes, notes) == notes)
        return;
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, Value), index(rowCount() - 1, Value));
    Q_EMIT notesChanged();
}

NotesByQueue GroupRows::notesOf(const LetterGroup &group) const
{
    return m_notes.ofCause(group.value.key, group.queues);
}

CauseNote GroupRows::noteAt(int row) const
{
    const LetterGroup *found = group(row);
    return found && !m_notes.isEmpty() ? causetexts::combined(notesOf(*found)) : CauseNote();
}

QString GroupRows::text(const LetterGroup &group, int column) const
{
    const auto ago = [](const std::optional<EpochMs> &time) {
        return time ? sentences::ago(*time, QDateTime::currentMSecsSinceEpoch()) : u"–"_s;
    };
    switch (column) {
    case Value:
        return group.maskedText.isEmpty() ? grouptexts::value(groups().by, group.value) : visible(group.maskedText);
    case Count:
        return QLocale().toString(group.count);
    case Share:
        return grouptexts::share(double(group.count) / double(std::max<qint64>(groups().letters, 1)));
    case FirstSeen:
        return ago(group.first);
    case LastSeen:
        return ago(group.last);
    default:
        return {};
    }
}

//! What there is to say when there is room.
QString GroupRows::whole(const LetterGroup &group, int column) const
{
    const auto time = [](const std::optional<EpochMs> &at) {
        return at ? sentences::localTime(*at) : tr("Failure time not reported");
    };
    switch (column) {
    case Value: {
        const QString note = causetexts::line(causetexts::combined(notesOf(group)));
        return note.isEmpty() ? text(group, Value)
                              : tr("%1 (note: %2)", "a failure cause and its note").arg(text(group, Value), note);
    }
    case Count:
        return tr("%Ln message(s), %1 of payload", nullptr, int(group.count)).arg(sentences::size(group.bytes));
    case FirstSeen:
        return time(group.first);
    case LastSeen:
        return time(group.last);
    case OverTime: {
        if (!group.first || !groups().time)
            return time(std::nullopt);
        const auto most = std::ranges::max_element(group.overTime);
        const auto &[from, to] = *groups().time;
        const auto part = double(to - from + 1) / double(LetterGroup::buckets);
        const auto at = double(most - group.overTime.begin());
        return tr("Peak: %1 failed from %2", "a number, a range of time")
            .arg(QLocale().toString(*most),
                 sentences::timeRange(from + EpochMs(at * part), from + EpochMs((at + 1) * part),
                                      QDateTime::currentMSecsSinceEpoch()));
    }
    default:
        return text(group, column);
    }
}

QVariant GroupRows::data(const QModelIndex &index, int role) const
{
    const LetterGroup *group = index.isValid() ? this->group(index.row()) : nullptr;
    if (!group)
        return {};
    const bool isNumber = index.column() == Count || index.column() == Share;
    switch (role) {
    case Qt::DisplayRole:
        return text(*group, index.column());
    case Qt::ToolTipRole:
        return PlainLabel::literalToolTip(whole(*group, index.column()));
    case Qt::AccessibleTextRole:
        return tr("%1: %2", "column and cell")
            .arg(headerData(index.column(), Qt::Horizontal, Qt::DisplayRole).toString(), whole(*group, index.column()));
    case Qt::TextAlignmentRole:
        return int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft));
    case SparklineRole:
        return QVariant::fromValue(QList<double>(group->overTime.begin(), group->overTime.end()));
    default:
        return {};
    }
}

QVariant GroupRows::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole) {
        const bool isNumber = section == Count || section == Share;
        return int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft));
    }
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (Column(section)) {
    case Value:
        if (groupBy().kind == GroupBy::Kind::Partition && letters())
            return letters()->headerData(LetterTableModel::Partition, orientation, role);
        return grouptexts::by(groupBy());
    case Count:
        return tr("Count");
    case Share:
        return tr("Share");
    case FirstSeen:
        return tr("First seen");
    case LastSeen:
        return tr("Last seen");
    case OverTime:
        return tr("Trend");
    case ColumnCount:
        break;
    }
    return {};
}

} // namespace dlo
