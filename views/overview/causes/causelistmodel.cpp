// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/causelistmodel.h"

#include "messages/list/expirywatch.h"
#include "messages/groups/searchline.h"
#include "views/overview/causes/grouptexts.h"
#include "views/overview/causes/overviewcausetexts.h"
#include "views/common/plainlabel.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/changetexts.h"
#include "views/common/text/decisiontexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "payload/masking/displaymask.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/teamtexts.h"
#include "triage/decisions/coverage.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QLocale>
#include <QPalette>

using namespace Qt::StringLiterals;

namespace dlo {

CauseListModel::CauseListModel(LetterGroupsModel *groups, QObject *parent)
    : QAbstractTableModel(parent)
    , m_groups(groups)
{
    if (groups)
        connect(groups, &LetterGroupsModel::computed, this, &CauseListModel::showGroups);
}

void CauseListModel::showGroups()
{
    std::vector<Row> rows;
    rows.reserve(m_groups->groups().groups.size());
    for (const LetterGroup &group : m_groups->groups().groups)
        rows.push_back({.kind = Row::Kind::Group, .id = group.value.key, .group = group, .count = group.count});
    const LetterTableModel *list = m_groups->letters();
    setRows(std::move(rows), list ? list->decoder().clock().now() : QDateTime::currentMSecsSinceEpoch());
    Q_EMIT headerDataChanged(Qt::Horizontal, Value, Value);
}

void CauseListModel::setRows(std::vector<Row> rows, EpochMs now)
{
    m_now = now;
    if (m_isOrderHeld)
        keepPlaces(rows);
    if (std::ranges::equal(rows, m_rows, {}, &Row::id, &Row::id)) {
        m_rows = std::move(rows);
        return updateCells();
    }
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    m_rows.swap(rows);
    m_positions.clear();
    for (int row = 0; row < rowCount(); ++row)
        m_positions.insert(at(row).id, row);
    const QModelIndexList from = persistentIndexList();
    QModelIndexList to;
    for (const QModelIndex &old : from)
        to.append(index(rowOf(rows[size_t(old.row())].id), old.column()));
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
    updateCells();
}

void CauseListModel::keepPlaces(std::vector<Row> &rows) const
{
    const auto isKnown = [this](const Row &row) { return m_positions.contains(row.id); };
    // In an overview, an appended row would be under the wrong heading.
    if (!m_groups && (rows.size() != m_rows.size() || !std::ranges::all_of(rows, isKnown)))
        return;
    std::vector<Row> placed(m_rows.size());
    for (Row &row : rows) {
        Row &place = isKnown(row) ? placed[size_t(rowOf(row.id))] : placed.emplace_back();
        place = std::move(row);
    }
    std::erase_if(placed, [](const Row &row) { return row.id.isEmpty(); });
    rows = std::move(placed);
}

void CauseListModel::setOrderHeld(bool held)
{
    m_isOrderHeld = held;
    if (m_groups && !held)
        showGroups();
}

void CauseListModel::sort(int column, Qt::SortOrder order)
{
    if (m_groups && column >= 0)
        m_groups->setOrder(LetterGroupsModel::SortKey(column <= LastSeen ? column : Count), order);
}

void CauseListModel::updateCells()
{
    if (!m_rows.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

void CauseListModel::setNotes(const ConnectionNotes &notes)
{
    if (std::exchange(m_notes, notes) != notes)
        updateCells();
}

void CauseListModel::setChanges(const QMap<QString, std::vector<CauseChange>> &byQueue)
{
    decltype(m_changes) indexed;
    for (const auto &[queue, changes] : byQueue.asKeyValueRange()) {
        for (const CauseChange &change : changes)
            indexed.insert({queue, change.key}, change);
    }
    if (std::exchange(m_changes, indexed) != indexed)
        updateCells();
}

void CauseListModel::setSteps(const CauseSteps &steps)
{
    m_steps = steps;
    updateCells();
}

const CauseListModel::Row &CauseListModel::at(int row) const
{
    static const Row none;
    return row >= 0 && row < rowCount() ? m_rows[size_t(row)] : none;
}

OverviewCause CauseListModel::causeAt(int row) const
{
    if (at(row).kind != Row::Kind::Group)
        return at(row).cause;
    const LetterGroup &group = at(row).group;
    OverviewCause cause{.count = group.count, .last = group.last};
    const NotesByQueue notes = m_notes.ofCause(group.value.key, group.queues);
    for (const auto &[queue, note] : notes.asKeyValueRange()) {
        CauseChange change = hasCauses() ? m_changes.value({queue, group.value.key}) : CauseChange();
        change.key = group.value.key;
        change.note = note;
        cause.change = std::max(cause.change, change.kind);
        std::vector<CauseShare> shares = std::exchange(change.shares, {});
        if (shares.empty()) // The index does not have these messages.
            shares.emplace_back();
        for (const CauseShare &share : shares)
            cause.parts.push_back({.queue = queue, .cause = change, .share = share});
    }
    return cause;
}

std::optional<CauseStep> CauseListModel::stepAt(int row) const
{
    const OverviewCause cause = causeAt(row);
    if ((cause.has(CauseShare::State::Decided) && !cause.has(CauseShare::State::Undecided))
        || std::ranges::any_of(cause.parts, &awaitsFirstReview, &CausePart::share))
        return CauseStep{.kind = CauseStep::Kind::Decided};
    if (!hasCauses())
        return CauseStep();
    const auto found = m_steps.constFind(at(row).id);
    return found == m_steps.cend() ? std::nullopt : std::optional(*found);
}

bool CauseListModel::isFilterable(int row) const
{
    return at(row).kind == Row::Kind::Group && searchline::ofGroup(m_groups->groups(), at(row).group.value);
}

CauseRequest::Kind CauseListModel::nextStep(const OverviewCause &cause)
{
    using enum CauseRequest::Kind;
    if (cause.count == 0)
        return cause.parts.empty() ? Forget : EditNote;
    if (cause.run())
        return ShowMessages;
    const CausePart &part = cause.parts.front();
    const auto &decision = part.share.decision;
    if (part.share.reason == CauseShare::Reason::Unreadable)
        return Forget;
    if (cause.state() == CauseShare::State::Waiting)
        return EditNote;
    if (decision && decision->kind != Decision::Kind::Wait)
        return Review;
    if (cause.knownFix || part.cause.failureClass == FailureClass::BadData)
        return Fix;
    if (part.cause.failureClass == FailureClass::Outage || decision)
        return Redrive;
    return part.cause.failureClass == FailureClass::Bug ? Wait : ShowMessages;
}

QString CauseListModel::stepText(const OverviewCause &cause)
{
    if (cause.parts.empty())
        return tr("Forget the fix “%1”…").arg(visible(cause.knownFix.value_or(SavedFix()).name));
    if (cause.run())
        return teamtexts::progress(*cause.run());
    const CauseShare &share = cause.parts.front().share;
    if (share.decision && cause.state() != CauseShare::State::Undecided) {
        // The queue with the worst record speaks for all.
        const auto misses = [](const CausePart &part) {
            return std::pair(part.share.judgedRuns - part.share.heldRuns, part.share.judgedRuns);
        };
        const CauseShare &worst = std::ranges::max_element(cause.parts, {}, misses)->share;
        return sentences::dotted({decisiontexts::summary(*share.decision),
                                  decisiontexts::detail(*share.decision, worst.heldRuns, worst.judgedRuns)});
    }
    switch (nextStep(cause)) {
    case CauseRequest::Kind::Forget:
        return tr("Forget decision…");
    case CauseRequest::Kind::Review:
        return tr("Review decision…");
    case CauseRequest::Kind::Fix:
        return cause.knownFix ? tr("Review fix…") : tr("Find a fix…");
    case CauseRequest::Kind::Redrive:
        return tr("Redrive…");
    case CauseRequest::Kind::Wait:
        return tr("Wait for a deploy…");
    default:
        return tr("Show messages");
    }
}

CauseListModel::StepStyle CauseListModel::stepStyleAt(int row) const
{
    const Row &shown = at(row);
    if (shown.kind == Row::Kind::Group)
        return stepAt(row) ? StepStyle::Button : StepStyle::None;
    if (shown.kind == Row::Kind::Cause)
        return shown.cause.state() == CauseShare::State::Undecided || shown.cause.parts.empty() ? StepStyle::Button
                                                                                                : StepStyle::Text;
    if (shown.kind == Row::Kind::DecidedHeading)
        return StepStyle::PrimaryButton;
    return shown.button.isEmpty() ? StepStyle::None : StepStyle::Button;
}

QByteArray CauseListModel::causeKeyAt(int row) const
{
    const OverviewCause cause = causeAt(row);
    return hasCauses() && cause.count > 0 && !cause.parts.empty() ? cause.parts.front().cause.key : QByteArray();
}

QBrush CauseListModel::brushAt(int row) const
{
    const QByteArray key = causeKeyAt(row);
    return m_brushes && !key.isEmpty() ? m_brushes(key) : QBrush();
}

void CauseListModel::setPointedCause(const QByteArray &key)
{
    if (std::exchange(m_pointedCause, key) != key)
        updateCells();
}

CauseNote CauseListModel::noteAt(int row) const
{
    const OverviewCause cause = causeAt(row);
    NotesByQueue notes;
    for (const CausePart &part : cause.parts)
        notes.insert(part.queue, part.cause.note);
    return notes.isEmpty() ? CauseNote() : causetexts::combined(notes);
}

QString CauseListModel::remarkAt(int row, bool withTicket) const
{
    CauseNote note = noteAt(row);
    if (!withTicket)
        note.ticket.clear();
    QStringList decisions;
    QStringList authors;
    for (const CausePart &part : causeAt(row).parts) {
        if (awaitsFirstReview(part.share))
            decisions += decisiontexts::line(part.share.decision.value_or(Decision()));
        if (m_noteAuthors && !note.isEmpty() && !part.cause.note.isEmpty())
            authors += decisiontexts::author(m_noteAuthors(part));
    }
    QStringList parts = decisions + QStringList{causetexts::line(note)} + authors;
    parts.removeDuplicates();
    return sentences::dotted(parts);
}

QList<CauseListModel::Pill> CauseListModel::pillsAt(int row) const
{
    using enum CauseShare::State;
    QList<Pill> pills;
    const auto add = [&pills](const QString &text, pill::Tone tone) {
        if (!text.isEmpty() && !std::ranges::contains(pills, text, &Pill::text))
            pills.append({text, tone});
    };
    add(at(row).status.text, at(row).status.tone);
    const OverviewCause cause = causeAt(row);
    if (cause.count == 0)
        return pills;
    bool hasEnded = hasGroups();
    bool isExpiring = false;
    for (const CausePart &part : cause.parts) {
        add(decisiontexts::label(part.share.reason), pill::Tone::Problem);
        hasEnded = hasEnded && part.cause.hasEnded;
        isExpiring = isExpiring || (part.share.firstExpiry && *part.share.firstExpiry <= m_now + ExpiryWatch::soon);
    }
    if (hasGroups()) { // An overview has headings for these.
        add(cause.has(Decided) ? tr("Decided") : QString(), pill::Tone::Neutral);
        add(cause.has(Waiting) ? tr("Waiting") : QString(), pill::Tone::Neutral);
    }
    if (pills.isEmpty() && cause.has(Undecided))
        add(changetexts::label({.kind = cause.change, .hasEnded = hasEnded}),
            hasEnded ? pill::Tone::Neutral : pill::Tone::Problem);
    if (pills.isEmpty() && isExpiring)
        add(decisiontexts::label(CauseShare::Reason::Expiring),
            cause.has(Undecided) ? pill::Tone::Problem : pill::Tone::Warning);
    return pills;
}

QString CauseListModel::text(int row, int column) const
{
    constexpr EpochMs hour = 3'600'000;
    const Row &shown = at(row);
    const bool isCause = shown.kind == Row::Kind::Cause;
    switch (column) {
    case Value:
        if (m_groups)
            return grouptexts::title(m_groups->groupBy(), shown.group);
        return isCause ? overviewcausetexts::title(shown.cause) : shown.text;
    case Count:
        return shown.count ? QLocale().toString(*shown.count) : QString();
    case FirstSeen:
        if (!m_groups)
            return shown.where;
        return shown.group.first ? changetexts::shortTime(*shown.group.first, m_now) : u"–"_s;
    case LastSeen:
        if (const auto last = m_groups ? shown.group.last : shown.cause.last)
            return *last > m_now - hour ? sentences::ago(*last, m_now) : changetexts::shortTime(*last, m_now);
        return m_groups ? u"–"_s : QString();
    case Status: {
        QStringList parts;
        for (const Pill &each : pillsAt(row))
            parts.append(each.text);
        return sentences::dotted(parts << visible(noteAt(row).ticket));
    }
    default:
        if (m_groups)
            return stepAt(row).transform(grouptexts::stepText).value_or(QString());
        return isCause ? stepText(shown.cause) : shown.button;
    }
}

//! The figures that only listed messages have.
QString CauseListModel::groupDetails(int row, int column) const
{
    const LetterGroup &group = at(row).group;
    if (column == Count)
        return tr("%Ln message(s) (%1), %2 of payload", nullptr, int(group.count))
            .arg(grouptexts::share(double(group.count) / double(std::max<qint64>(messageCount(), 1))),
                 sentences::size(group.bytes));
    const auto time = column == FirstSeen ? group.first : group.last;
    return time ? sentences::localTime(*time) : tr("Failure time not reported");
}

//! For the tooltip and for screen readers.
QString CauseListModel::details(int row, int column) const
{
    constexpr qsizetype mostLines = 12;
    if (m_groups && column >= Count && column <= LastSeen)
        return groupDetails(row, column);
    const OverviewCause cause = causeAt(row);
    QStringList lines{text(row, column)};
    if (column == Value)
        lines += remarkAt(row, true);
    else if (column == Step && m_groups)
        lines += stepAt(row).transform(grouptexts::stepReason).value_or(QString());
    for (const CausePart &part : cause.parts) {
        if (column == Where)
            lines += u"%1: %2"_s.arg(overviewcausetexts::place(part), QLocale().toString(part.share.count));
        else if (column == Status)
            lines += decisiontexts::explanation(part.share);
        else if (column == Step && part.run && !part.run->computer.isEmpty())
            lines += tr("On %1", "a computer").arg(visible(part.run->computer));
        else if (column == Step && part.share.decision)
            lines << decisiontexts::summary(*part.share.decision) << decisiontexts::scope(*part.share.decision);
    }
    const auto isMasked = [](const CausePart &part) { return !DisplayMask::activeFor(part.profileId).isEmpty(); };
    if (const auto decision = cause.parts.empty() ? std::nullopt : cause.parts.front().share.decision; column == Step
        && !m_groups && decision && decision->kind == Decision::Kind::Fix
        && std::ranges::none_of(cause.parts, isMasked))
        lines += describeChange(decision->head().change);
    lines.removeAll(QString());
    lines.removeDuplicates();
    return lines.mid(0, mostLines).join(u'\n');
}

QVariant CauseListModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    switch (role) {
    case Qt::DisplayRole:
        return text(index.row(), index.column());
    case Qt::BackgroundRole:
        if (m_pointedCause.isEmpty() || causeKeyAt(index.row()) != m_pointedCause)
            return {};
        return QGuiApplication::palette().brush(QPalette::Highlight);
    case Qt::ToolTipRole: {
        const QString tip = details(index.row(), index.column());
        return tip.isEmpty() ? QVariant() : PlainLabel::literalToolTip(tip);
    }
    case Qt::AccessibleTextRole:
        if (!m_groups)
            return {};
        return tr("%1: %2", "column and cell")
            .arg(headerData(index.column(), Qt::Horizontal, Qt::DisplayRole).toString(),
                 details(index.row(), index.column()));
    case Qt::AccessibleDescriptionRole:
        return stepStyleAt(index.row()) == StepStyle::None
            ? QString()
            : tr("Press Space for the next step: %1").arg(text(index.row(), Step));
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    default:
        return {};
    }
}

QVariant CauseListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (section == Count ? Qt::AlignRight : Qt::AlignLeft));
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    if (section == Value && !hasCauses())
        return m_groups->groupBy().kind == GroupBy::Kind::Partition && m_groups->letters()
            ? m_groups->letters()->headerData(LetterTableModel::Partition, orientation, role)
            : grouptexts::by(m_groups->groupBy());
    // In the order of the columns.
    return QStringList{tr("Failure cause"),   tr("Messages"), m_groups ? tr("First", "failure") : tr("Where"),
                       tr("Last", "failure"), tr("Status"),   tr("Next step")}
        .value(section);
}

} // namespace dlo
