// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewcauses.h"

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "triage/notes/decisionstore.h"
#include "views/overview/causes/overviewcausetexts.h"
#include "views/overview/overviewtexts.h"
#include "views/common/text/visibletext.h"
#include "triage/watch/overviewsource.h"
#include "views/overview/causes/editwatch.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using ListRow = CauseListModel::Row;

bool hasUnknownCauses(const OverviewRow &row)
{
    return row.depth > 0 && row.state == OverviewRow::State::Current && row.causes == DlqIndex::State::Pending
        && row.change.causes.empty();
}

std::vector<ListRow> noticesOf(const Overview &overview)
{
    std::vector<ListRow> rows;
    ListRow unread{.kind = ListRow::Kind::Unread,
                   .id = "unread",
                   .text = CauseListModel::tr("Changed DLQs, where reading counts as a delivery"),
                   .status = {CauseListModel::tr("Not read"), pill::Tone::Warning},
                   .button = CauseListModel::tr("Read…"),
                   .count = 0};
    ListRow pending{
        .kind = ListRow::Kind::Queue, .id = "pending", .text = CauseListModel::tr("Finding the causes…"), .count = 0};
    std::array<int, 2> queues{};
    for (const OverviewRow &row : overview.rows) {
        const auto add = [&](ListRow::Kind kind, const QString &id, const AttentionItem &item) -> ListRow & {
            return rows.emplace_back(ListRow{.kind = kind,
                                             .id = QString(row.profileId + u'\n' + row.queue + u'\n' + id).toUtf8(),
                                             .profileId = row.profileId,
                                             .queue = row.queue,
                                             .text = item.text,
                                             .status = {item.label, item.tone},
                                             .button = item.link,
                                             .where = visible(row.queue.isEmpty() ? row.connectionName : row.queue)});
        };
        const auto hasCauses = [&row](const OverviewRow &other) {
            return other.profileId == row.profileId && !other.change.causes.empty();
        };
        // The headline says so meanwhile, and the rows of stored causes must not move.
        if (row.queue.isEmpty()
            && (row.state != OverviewRow::State::Connecting || std::ranges::none_of(overview.rows, hasCauses)))
            add(ListRow::Kind::Connection, {}, overviewtexts::attention(row, overview.now).value(0));
        for (qsizetype at = 0; const Blockage &blockage : row.blockages)
            add(ListRow::Kind::Blockage, blockage.group + u'\n' + blockage.partition,
                overviewtexts::attention(row, overview.now).value(at++))
                .blockage
                = blockage;
        if (const bool needsConsent = row.causes == DlqIndex::State::NeedsConsent;
            needsConsent || hasUnknownCauses(row)) {
            ListRow &sum = needsConsent ? unread : pending;
            const int number = ++queues.at(needsConsent ? 0 : 1);
            sum.where = number == 1 ? visible(row.queue) : CauseListModel::tr("%Ln queue(s)", nullptr, number);
            sum.count = sum.count.value_or(0) + row.depth.value_or(0);
        } else if (row.causes == DlqIndex::State::Unreadable || row.isPartlyRead) {
            add(ListRow::Kind::Queue, {},
                {.label = CauseListModel::tr("Not read"),
                 .tone = pill::Tone::Warning,
                 .text = row.isPartlyRead ? CauseListModel::tr("Only a part of this DLQ was read")
                                          : CauseListModel::tr("The causes could not be read"),
                 .link = CauseListModel::tr("Open")})
                .count
                = row.depth;
        }
    }
    for (const ListRow &sum : {unread, pending}) {
        if (!sum.where.isEmpty())
            rows.push_back(sum);
    }
    return rows;
}

void addCauses(std::vector<ListRow> &rows, std::vector<OverviewCause> causes, bool showsUnused)
{
    qint64 decided = 0;
    for (const OverviewCause &cause : causes)
        decided += cause.state() == CauseShare::State::Decided ? cause.count : 0;
    const auto unused = int(std::ranges::count(causes, 0, &OverviewCause::count));
    ListRow::Kind heading = ListRow::Kind::Cause;
    const auto begin = [&](ListRow::Kind kind, const QString &title, const QString &button) {
        if (std::exchange(heading, kind) != kind)
            rows.push_back({.kind = kind, .id = QByteArray::number(int(kind)), .text = title, .button = button});
    };
    for (OverviewCause &cause : causes) {
        if (cause.count == 0)
            begin(ListRow::Kind::Fold, CauseListModel::tr("%Ln decision(s) without messages", nullptr, unused),
                  showsUnused ? CauseListModel::tr("Hide") : CauseListModel::tr("Show"));
        else if (cause.run())
            begin(ListRow::Kind::InProgressHeading, CauseListModel::tr("In progress"), {});
        else if (cause.state() == CauseShare::State::Decided)
            begin(ListRow::Kind::DecidedHeading, CauseListModel::tr("Decided"),
                  CauseListModel::tr("Review all %1…").arg(QLocale().toString(decided)));
        else if (cause.state() == CauseShare::State::Waiting)
            begin(ListRow::Kind::WaitingHeading, CauseListModel::tr("Waiting"), {});
        if (cause.count == 0 && !showsUnused)
            break;
        ListRow &row = rows.emplace_back(ListRow{.id = "cause\n" + cause.id.toUtf8(), .cause = std::move(cause)});
        row.where = row.cause.parts.empty() ? visible(row.cause.knownFix.value_or(SavedFix()).queue)
                                            : overviewcausetexts::where(row.cause.parts);
        row.count = row.cause.count;
    }
}

std::vector<OverviewCause> decidedIn(const CauseListModel &rows)
{
    std::vector<OverviewCause> causes;
    for (int row = 0; row < rows.rowCount(); ++row) {
        if (const OverviewCause &cause = rows.at(row).cause; cause.count > 0 && cause.has(CauseShare::State::Decided))
            causes.push_back(cause);
    }
    return causes;
}

} // namespace

OverviewCauses::OverviewCauses(const QString &name, OverviewSource &source, QWidget *parent)
    : CauseList(u"causeList"_s, nullptr, parent)
    , m_source(source)
{
    setObjectName(name);
    rows().setNoteAuthors(
        [&source](const CausePart &part) { return noteAuthorOf(source.changes().workspace(), part.profileId, part); });
    connect(this, &CauseList::rowRequested, this, &CauseList::setHighlighted);
    connect(this, &CauseList::rowEntered, this, &OverviewCauses::open);
    connect(this, &CauseList::stepRequested, this, &OverviewCauses::takeStep);
    connect(this, &CauseList::actionRequested, this, &OverviewCauses::request);
    connect(this, &CauseList::orderReleased, this, &OverviewCauses::refresh);
    connect(&source, &OverviewSource::changed, this, &OverviewCauses::refresh);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &OverviewCauses::refresh);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &OverviewCauses::refresh);
}

void OverviewCauses::setPlace(const QString &profileId, const QString &queue)
{
    if (m_profileId == profileId && m_queue == queue)
        return;
    m_profileId = profileId;
    m_queue = queue;
    refresh();
}

void OverviewCauses::showEvent(QShowEvent *event)
{
    CauseList::showEvent(event);
    m_source.changes().noteStore().sync(); // a command may have decided something
    refresh();
}

void OverviewCauses::refresh()
{
    if (!isVisible() || window()->isMinimized())
        return;
    Overview overview = m_source.overview();
    std::erase_if(overview.rows, [this](const OverviewRow &row) {
        return (!m_profileId.isEmpty() && row.profileId != m_profileId) || (!m_queue.isEmpty() && row.queue != m_queue);
    });
    auto causes = m_source.causes(overview.rows);
    std::erase_if(causes, [this](const OverviewCause &cause) { return !m_profileId.isEmpty() && cause.parts.empty(); });

    std::vector<ListRow> all = noticesOf(overview);
    addCauses(all, std::move(causes), m_showsUnused);
    rows().setRows(std::move(all), overview.now);
    const bool isEmpty
        = std::ranges::all_of(overview.rows, [](const OverviewRow &row) { return row.depth == 0 || row.isLiveQueue; });
    setEmptyText(rows().rowCount() == 0 && isEmpty && overview.checkedConnections > 0 && overview.unknownQueues == 0
                     ? CauseList::tr("No dead letters.")
                     : QString());
}

void OverviewCauses::open(int row)
{
    if (rows().at(row).cause.count > 0)
        request(CauseRequest::Kind::ShowMessages, row);
    else if (rows().at(row).kind == CauseListModel::Row::Kind::Connection
             && rows().at(row).status.tone == pill::Tone::Warning)
        Q_EMIT queueRequested(QString(rows().at(row).profileId), {}); // which shows the error
    else
        takeStep(row);
}

void OverviewCauses::takeStep(int row)
{
    using enum CauseListModel::Row::Kind;
    const CauseListModel::Row shown = rows().at(row);
    switch (shown.kind) {
    case Connection:
        return Q_EMIT connectRequested(shown.profileId);
    case Blockage:
        return Q_EMIT blockingMessageRequested(shown.profileId, shown.blockage.value_or(dlo::Blockage()));
    case Unread:
        return Q_EMIT readRequested(m_profileId);
    case Queue:
        if (!shown.profileId.isEmpty())
            Q_EMIT queueRequested(shown.profileId, shown.queue);
        return;
    case Cause:
        return request(CauseListModel::nextStep(shown.cause), row);
    case DecidedHeading:
        return Q_EMIT requested({CauseRequest::Kind::Review, decidedIn(rows())});
    case Fold:
        m_showsUnused = !m_showsUnused;
        return refresh();
    case Group:
    case InProgressHeading:
    case WaitingHeading:
        break;
    }
}

void OverviewCauses::request(CauseRequest::Kind kind, int row)
{
    if (!rows().at(row).cause.parts.empty() || kind == CauseRequest::Kind::Forget)
        Q_EMIT requested({kind, {rows().at(row).cause}});
}

} // namespace dlo
