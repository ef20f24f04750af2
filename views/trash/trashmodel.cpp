// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashmodel.h"

#include "journal/entries/journalrescues.h"
#include "journal/trash/journalarchive.h"
#include "core/displaytime.h"
#include "masking/displaymask.h"
#include "masking/maskedmessage.h"
#include "views/common/plainlabel.h"
#include "views/text/sentences.h"
#include "views/text/trashtexts.h"
#include "views/trash/trashnames.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

TrashModel::TrashModel(JournalArchive &archive, QObject *parent)
    : QAbstractTableModel(parent)
    , m_archive(&archive)
    , m_names(new TrashNames(archive, this))
{
    connect(m_names, &TrashNames::changed, this, [this] {
        if (!m_letters.empty())
            Q_EMIT dataChanged(index(0, Letter), index(int(m_letters.size()) - 1, Letter));
    });
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        if (!m_letters.empty())
            Q_EMIT dataChanged(index(0, WhatError), index(int(m_letters.size()) - 1, WhatError));
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        Q_EMIT headerDataChanged(Qt::Horizontal, When, When);
        if (!m_letters.empty())
            Q_EMIT dataChanged(index(0, When), index(int(m_letters.size()) - 1, When));
    });
}

TrashModel::~TrashModel()
{
    m_stop.request_stop();
}

void TrashModel::setQuery(const TrashQuery &query)
{
    m_query = query;
    refresh();
}

void TrashModel::refresh()
{
    m_stop.request_stop();
    beginResetModel();
    m_letters.clear();
    m_next.reset();
    m_begun = false;
    m_error.reset();
    m_reached = 0;
    m_untested = 0;
    endResetModel();
    begin();
}

void TrashModel::begin()
{
    m_stop = std::stop_source();
    m_state = State::Searching;
    Q_EMIT stateChanged();
    search(m_stop.get_token());
}

QCoro::Task<void> TrashModel::search(std::stop_token stop)
{
    const QPointer self(this);
    for (qsizetype wanted = atOnce; wanted > 0;) {
        if (!m_archive)
            co_return;
        auto page = co_await m_archive->trash(m_query, m_next, wanted, stop, JournalArchive::pageTime);
        if (!self || stop.stop_requested())
            co_return;
        if (!page) {
            m_error = page.error();
            co_return setState(State::Failed);
        }
        m_begun = true;
        m_next = page->next;
        m_untested += page->untested;
        if (page->reached != 0)
            m_reached = page->reached;
        wanted -= qsizetype(page->letters.size());
        if (!page->letters.empty()) {
            const int first = rowCount();
            beginInsertRows({}, first, first + int(page->letters.size()) - 1);
            std::ranges::move(page->letters, std::back_inserter(m_letters));
            endInsertRows();
        }
        if (!m_next)
            co_return setState(State::Complete);
        Q_EMIT stateChanged();
        if (!self || stop.stop_requested())
            co_return;
    }
    setState(State::More);
}

void TrashModel::setState(State state)
{
    m_state = state;
    Q_EMIT stateChanged();
}

int TrashModel::rowOf(qint64 entry) const
{
    // Ids fall from row to row.
    const auto found = std::ranges::lower_bound(m_letters, entry, std::ranges::greater(),
                                                [](const TrashedLetter &each) { return each.entry.id; });
    return found != m_letters.end() && found->entry.id == entry ? int(found - m_letters.begin()) : -1;
}

int TrashModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_letters.size());
}

int TrashModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

bool TrashModel::canFetchMore(const QModelIndex &parent) const
{
    return !parent.isValid() && m_state == State::More && (m_next || !m_begun);
}

void TrashModel::fetchMore(const QModelIndex &parent)
{
    if (canFetchMore(parent))
        begin();
}

QVariant TrashModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    if (role == Qt::DisplayRole)
        return text(at(index.row()), index.column());
    if (role == Qt::ToolTipRole)
        return PlainLabel::literalToolTip(text(at(index.row()), index.column()));
    if (role == Qt::TextAlignmentRole && index.column() == Size)
        return int(Qt::AlignRight | Qt::AlignVCenter);
    return {};
}

QString TrashModel::text(const TrashedLetter &letter, int column) const
{
    const auto &dead = letter.letter;
    switch (column) {
    case When:
        return DisplayTime::dateTime(letter.entry.at);
    case What:
        return trashtexts::fate(letter);
    case Queue:
        return dead.address.queue;
    case Group:
        return dead.address.group.isEmpty() ? QString() : sentences::groupName(dead.address.group);
    case Letter:
        return m_names->nameOf(letter);
    case WhatError:
        return quickMaskedError(DisplayMask::activeFor(letter.entry.connection), dead,
                                DisplayMask::decoderFor(letter.entry.connection))
            .left(PlainLabel::maxShown);
    case Reason:
        if (wasTakenAlong(letter.entry))
            return tr("Deleted as a side effect");
        if (rescueCodeOf(letter.entry) != VerdictCode::None)
            return tr("Saved on its last delivery");
        return letter.entry.action == RedriveAction::Remove ? letter.entry.note : QString();
    case Who:
        return letter.entry.who;
    default:
        break;
    }
    switch (letter.kept) {
    case TrashKept::Whole:
        return sentences::size(letter.payloadBytes);
    case TrashKept::Emptied:
        return tr("Erased", "in the place of a payload's size");
    case TrashKept::Locked:
        return tr("Locked", "in the place of a payload's size");
    case TrashKept::LeftOut:
    case TrashKept::NoPayload:
        break;
    }
    return tr("Not stored", "in the place of a payload's size");
}

QVariant TrashModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case When:
        return tr("Time (%1)", "a time zone").arg(DisplayTime::zoneName());
    case What:
        return tr("Action");
    case Queue:
        return tr("Queue");
    case Group:
        return tr("Consumer group");
    case Letter:
        return tr("Message");
    case WhatError:
        return tr("Error");
    case Reason:
        return tr("Reason");
    case Who:
        return tr("User");
    default:
        break;
    }
    return tr("Payload");
}

} // namespace dlo
