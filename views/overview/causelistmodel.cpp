// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causelistmodel.h"

#include "letters/expirywatch.h"
#include "views/causes/overviewcausetexts.h"
#include "views/common/plainlabel.h"
#include "views/text/causetexts.h"
#include "views/text/changetexts.h"
#include "views/text/decisiontexts.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"
#include "masking/displaymask.h"
#include "views/text/steptexts.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using CauseColumn = LetterGroupsModel::Column;
constexpr int whereColumn = CauseColumn::FirstSeen;

QString dottedText(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

bool hasUnknownCauses(const OverviewRow &row)
{
    return row.depth > 0 && row.state == OverviewRow::State::Current && row.causes == DlqIndex::State::Pending
        && row.change.causes.empty();
}

} // namespace

std::vector<CauseListModel::Row> CauseListModel::noticesOf(const Overview &overview)
{
    std::vector<Row> rows;
    Row unread{.kind = Row::Kind::Unread, .id = u"unread"_s, .count = 0};
    Row pending{.kind = Row::Kind::Queue, .id = u"pending"_s, .item = {.text = tr("Finding the causes…")}, .count = 0};
    std::array<int, 2> queues{};
    for (const OverviewRow &row : overview.rows) {
        const auto add = [&](Row::Kind kind, const QString &id, const AttentionItem &item) -> Row & {
            return rows.emplace_back(Row{.kind = kind,
                                         .id = row.profileId + u'\n' + row.queue + u'\n' + id,
                                         .profileId = row.profileId,
                                         .queue = row.queue,
                                         .item = item,
                                         .where = visible(row.queue.isEmpty() ? row.connectionName : row.queue)});
        };
        const auto hasCauses = [&row](const OverviewRow &other) {
            return other.profileId == row.profileId && !other.change.causes.empty();
        };
        // The headline says so meanwhile, and the rows of stored causes must not move.
        if (row.queue.isEmpty()
            && (row.state != OverviewRow::State::Connecting || std::ranges::none_of(overview.rows, hasCauses)))
            add(Row::Kind::Connection, {}, overviewtexts::attention(row, overview.now).value(0));
        for (qsizetype at = 0; const Blockage &blockage : row.blockages)
            add(Row::Kind::Blockage, blockage.group + u'\n' + blockage.partition,
                overviewtexts::attention(row, overview.now).value(at++))
                .blockage
                = blockage;
        if (const bool needsConsent = row.causes == DlqIndex::State::NeedsConsent;
            needsConsent || hasUnknownCauses(row)) {
            Row &sum = needsConsent ? unread : pending;
            const int number = ++queues.at(needsConsent ? 0 : 1);
            sum.where = number == 1 ? visible(row.queue) : tr("%Ln queue(s)", nullptr, number);
            sum.count = sum.count.value_or(0) + row.depth.value_or(0);
        } else if (row.causes == DlqIndex::State::Unreadable || row.isPartlyRead) {
            add(Row::Kind::Queue, {},
                {.label = tr("Not read"),
                 .tone = pill::Tone::Warning,
                 .text = row.isPartlyRead ? tr("Only a part of this DLQ was read") : tr("The causes could not be read"),
                 .link = tr("Open")})
                .count
                = row.depth;
        }
    }
    unread.item = {.label = tr("Not read"),
                   .tone = pill::Tone::Warning,
                   .text = tr("Changed DLQs, where reading counts as a delivery"),
                   .link = tr("Read…")};
    for (const Row &sum : {unread, pending}) {
        if (!sum.where.isEmpty())
            rows.push_back(sum);
    }
    return rows;
}

void CauseListModel::addCauses(std::vector<Row> &rows, std::vector<OverviewCause> causes) const
{
    qint64 decided = 0;
    for (const OverviewCause &cause : causes)
        decided += cause.state() == CauseShare::State::Decided ? cause.count : 0;
    const auto unused = int(std::ranges::count(causes, 0, &OverviewCause::count));
    Row::Kind heading = Row::Kind::Cause;
    const auto begin = [&](Row::Kind kind, const QString &title, const QString &button) {
        if (std::exchange(heading, kind) != kind)
            rows.push_back({.kind = kind, .id = QString::number(int(kind)), .item = {.text = title, .link = button}});
    };
    for (OverviewCause &cause : causes) {
        if (cause.count == 0)
            begin(Row::Kind::Fold, tr("%Ln decision(s) without messages", nullptr, unused),
                  m_showsUnused ? tr("Hide") : tr("Show"));
        else if (cause.state() == CauseShare::State::Decided)
            begin(Row::Kind::DecidedHeading, tr("Decided"), tr("Review all %1…").arg(QLocale().toString(decided)));
        else if (cause.state() == CauseShare::State::Waiting)
            begin(Row::Kind::WaitingHeading, tr("Waiting"), {});
        if (cause.count == 0 && !m_showsUnused)
            break;
        Row &row = rows.emplace_back(Row{.id = cause.id, .cause = std::move(cause)});
        row.where = row.cause.parts.empty() ? visible(row.cause.knownFix.value_or(SavedFix()).queue)
                                            : overviewcausetexts::where(row.cause.parts);
        row.count = row.cause.count;
    }
}

void CauseListModel::setOverview(const Overview &overview, std::vector<OverviewCause> causes, bool keepOrder)
{
    m_now = overview.now;
    std::vector<Row> rows = noticesOf(overview);
    addCauses(rows, std::move(causes));
    QHash<QString, size_t> positions;
    for (size_t at = 0; keepOrder && at < m_rows.size(); ++at)
        positions.insert(m_rows[at].id, at);
    if (rows.size() == m_rows.size()
        && std::ranges::all_of(rows, [&](const Row &row) { return positions.contains(row.id); }))
        std::ranges::sort(rows, {}, [&](const Row &row) { return positions.value(row.id); });
    if (!std::ranges::equal(rows, m_rows, {}, &Row::id, &Row::id)) {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
    } else if (!rows.empty()) {
        m_rows = std::move(rows);
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
}

int CauseListModel::rowOf(const QString &id) const
{
    const auto found = std::ranges::find(m_rows, id, &Row::id);
    return found == m_rows.end() ? -1 : int(found - m_rows.begin());
}

std::vector<OverviewCause> CauseListModel::decided() const
{
    std::vector<OverviewCause> causes;
    for (const Row &row : m_rows) {
        if (row.cause.count > 0 && row.cause.state() == CauseShare::State::Decided)
            causes.push_back(row.cause);
    }
    return causes;
}

CauseRequest::Kind CauseListModel::nextStep(const OverviewCause &cause)
{
    using enum CauseRequest::Kind;
    if (cause.count == 0)
        return cause.parts.empty() ? Forget : EditNote;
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
    const CauseShare &share = cause.parts.front().share;
    if (share.decision && cause.state() != CauseShare::State::Undecided) {
        // The queue with the worst record speaks for all.
        const auto misses = [](const CausePart &part) {
            return std::pair(part.share.judgedRuns - part.share.heldRuns, part.share.judgedRuns);
        };
        const CauseShare &worst = std::ranges::max_element(cause.parts, {}, misses)->share;
        return dottedText({decisiontexts::summary(*share.decision),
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

CauseRows::RowStyle CauseListModel::rowStyleAt(int row) const
{
    const Row::Kind kind = at(row).kind;
    if (kind == Row::Kind::DecidedHeading || kind == Row::Kind::WaitingHeading)
        return RowStyle::Heading;
    return kind == Row::Kind::Cause ? RowStyle::Cause : RowStyle::Text;
}

CauseRows::StepStyle CauseListModel::stepStyleAt(int row) const
{
    const Row &shown = at(row);
    if (shown.kind == Row::Kind::Cause)
        return shown.cause.state() == CauseShare::State::Undecided || shown.cause.parts.empty() ? StepStyle::Button
                                                                                                : StepStyle::Text;
    if (shown.kind == Row::Kind::DecidedHeading)
        return StepStyle::PrimaryButton;
    return shown.item.link.isEmpty() ? StepStyle::None : StepStyle::Button;
}

QColor CauseListModel::colourAt(int row) const
{
    const OverviewCause &cause = at(row).cause;
    return m_colours && cause.count > 0 ? m_colours(cause.parts.front().cause.key) : QColor();
}

CauseNote CauseListModel::noteAt(int row) const
{
    NotesByQueue notes;
    for (const CausePart &part : at(row).cause.parts)
        notes.insert(part.queue, part.cause.note);
    return notes.isEmpty() ? CauseNote() : causetexts::combined(notes);
}

QList<CauseRows::Pill> CauseListModel::pillsAt(int row) const
{
    const Row &shown = at(row);
    if (!shown.item.label.isEmpty())
        return {{shown.item.label, shown.item.tone}};
    if (shown.cause.count == 0)
        return {};
    const CausePart &part = shown.cause.parts.front();
    const bool isExpiring = std::ranges::any_of(shown.cause.parts, [this](const CausePart &each) {
        return each.share.firstExpiry && *each.share.firstExpiry <= m_now + ExpiryWatch::soon;
    });
    if (shown.cause.state() != CauseShare::State::Undecided)
        return isExpiring ? QList<Pill>{{decisiontexts::label(CauseShare::Reason::Expiring), pill::Tone::Warning}}
                          : QList<Pill>();
    QString label = decisiontexts::label(part.share.reason);
    if (label.isEmpty() && shown.cause.change != CauseChange::Kind::Known)
        label = changetexts::label({.kind = shown.cause.change});
    if (label.isEmpty() && isExpiring)
        label = decisiontexts::label(CauseShare::Reason::Expiring);
    return label.isEmpty() ? QList<Pill>() : QList<Pill>{{label, pill::Tone::Problem}};
}

QString CauseListModel::text(int row, int column) const
{
    constexpr EpochMs hour = 3'600'000;
    const Row &shown = at(row);
    const bool isCause = shown.kind == Row::Kind::Cause;
    switch (column) {
    case CauseColumn::Value:
        return isCause ? overviewcausetexts::title(shown.cause) : shown.item.text;
    case whereColumn:
        return shown.where;
    case CauseColumn::Count:
        return shown.count ? QLocale().toString(*shown.count) : QString();
    case CauseColumn::LastSeen:
        if (const auto last = shown.cause.last)
            return *last > m_now - hour ? sentences::ago(*last, m_now) : changetexts::shortTime(*last, m_now);
        return {};
    case CauseColumn::Status:
        return dottedText({pillsAt(row).value(0).text, visible(noteAt(row).ticket)});
    default:
        return isCause ? stepText(shown.cause) : shown.item.link;
    }
}

//! For the tooltip and for screen readers.
QString CauseListModel::details(int row, int column) const
{
    constexpr qsizetype mostLines = 12;
    const OverviewCause &cause = at(row).cause;
    QStringList lines{text(row, column)};
    if (column == CauseColumn::Value)
        lines += causetexts::line(noteAt(row));
    for (const CausePart &part : cause.parts) {
        if (column == whereColumn)
            lines += u"%1: %2"_s.arg(overviewcausetexts::place(part), QLocale().toString(part.share.count));
        else if (column == CauseColumn::Status)
            lines += decisiontexts::explanation(part.share);
        else if (column == CauseColumn::Step && part.share.decision)
            lines << decisiontexts::summary(*part.share.decision) << decisiontexts::scope(*part.share.decision);
    }
    const auto isMasked = [](const CausePart &part) { return !DisplayMask::activeFor(part.profileId).isEmpty(); };
    if (const auto decision = cause.parts.empty() ? std::nullopt : cause.parts.front().share.decision;
        column == CauseColumn::Step && decision && decision->kind == Decision::Kind::Fix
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
    case Qt::ToolTipRole: {
        const QString tip = details(index.row(), index.column());
        return tip.isEmpty() ? QVariant() : PlainLabel::literalToolTip(tip);
    }
    case Qt::AccessibleDescriptionRole:
        return stepStyleAt(index.row()) == StepStyle::None
            ? QString()
            : tr("Press Space for the next step: %1").arg(text(index.row(), CauseColumn::Step));
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    default:
        return {};
    }
}

QVariant CauseListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (section == CauseColumn::Count ? Qt::AlignRight : Qt::AlignLeft));
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    // In the order of the columns.
    return QStringList{tr("Failure cause"),   tr("Messages"), tr("Where"),
                       tr("Last", "failure"), tr("Status"),   tr("Next step")}
        .value(section);
}

} // namespace dlo
