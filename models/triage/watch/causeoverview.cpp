// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/causeoverview.h"

#include "messages/diagnosis/cause/causekey.h"
#include "messages/groups/groupreader.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

QString rowIdOf(const CausePart &part)
{
    CauseKey key = CauseKey::parse(part.cause.text);
    key.source.clear();
    if (part.run)
        return QStringList{key.text(), part.run->who, part.run->computer, QString::number(part.run->run)}.join(u'\t');
    const CauseShare &share = part.share;
    return QStringList{key.text(), share.id(), QString::number(int(share.state)), QString::number(int(share.reason)),
                       QString::number(int(share.count > 0))}
        .join(u'\n');
}

//! Moves up to \a count messages out of \a shares. A run knows only its causes, so this takes those that fit best.
CauseShare takeCovered(std::vector<CauseShare> &shares, qint64 count)
{
    std::ranges::stable_sort(shares, {}, [count](const CauseShare &share) {
        return std::tuple(share.count != count, share.state != CauseShare::State::Decided, share.state);
    });
    CauseShare covered{.state = CauseShare::State::Waiting};
    for (CauseShare &share : shares) {
        const qint64 taken = std::min(share.count, count - covered.count);
        share.count -= taken;
        covered.count += taken;
        covered.last = taken > 0 ? std::max(covered.last, share.last) : covered.last;
    }
    std::erase_if(shares, [](const CauseShare &share) { return share.count == 0; });
    return covered;
}

//! Also one without messages for each decision that covers none now.
std::vector<CausePart> partsOf(const OverviewRow &row, const std::vector<RunProgress> &runs)
{
    std::vector<CausePart> parts;
    for (CauseChange cause : row.change.causes) {
        std::vector<CauseShare> shares = std::exchange(cause.shares, {});
        for (const RunProgress &run : runs) {
            const qint64 count = run.broker == row.broker ? run.countOf(row.queue, cause.text) : 0;
            if (const CauseShare covered = count > 0 ? takeCovered(shares, count) : CauseShare(); covered.count > 0)
                parts.emplace_back(row.profileId, row.connectionName, row.queue, cause, covered, run)
                    .run->messages.clear();
        }
        for (const CauseShare &share : shares)
            parts.push_back({row.profileId, row.connectionName, row.queue, cause, share});
    }
    for (const Decision &decision : row.decisions | std::views::join) {
        if (!std::ranges::contains(row.change.causes | std::views::transform(&CauseChange::shares) | std::views::join,
                                   decision, &CauseShare::decision))
            parts.push_back(
                {row.profileId,
                 row.connectionName,
                 row.queue,
                 {.key = GroupReader::valueOfCause(decision.cause).key, .text = decision.cause},
                 {.state = CauseShare::State::Decided, .decision = decision, .eventTypes = decision.eventTypes}});
    }
    return parts;
}

std::optional<SavedFix> fixFor(const CausePart &part, const std::vector<SavedFix> &fixes)
{
    for (const SavedFix &fix : fixes | std::views::reverse) {
        if (fix.queue == part.queue
            && (fix.cause == CauseKey::versioned(part.cause.text) || part.cause.aliases.contains(fix.cause)))
            return fix;
    }
    return std::nullopt;
}

} // namespace

std::vector<OverviewCause> causesOf(const std::vector<OverviewRow> &rows, const KnownFixes &fixes,
                                    const std::vector<RunProgress> &runs)
{
    QMap<std::pair<QString, QString>, const OverviewRow *> queues;
    for (const OverviewRow &row : rows) {
        const OverviewRow *&chosen = queues[{row.broker, row.queue}];
        if (!chosen || row.decisions.size() > chosen->decisions.size())
            chosen = &row;
    }
    std::map<QString, OverviewCause> byId;
    for (const OverviewRow *row : std::as_const(queues)) {
        for (CausePart &part : partsOf(*row, runs)) {
            OverviewCause &cause = byId[rowIdOf(part)];
            cause.count += part.share.count;
            cause.last = std::max(cause.last, part.share.last);
            cause.change = std::max(cause.change, part.cause.kind);
            if (fixes && !cause.knownFix && !part.share.decision
                && part.share.reason != CauseShare::Reason::FixDoesNotFit)
                cause.knownFix = fixFor(part, fixes(part.profileId));
            cause.parts.push_back(std::move(part));
        }
    }
    std::vector<OverviewCause> causes;
    for (auto &[id, cause] : byId) {
        cause.id = id;
        std::ranges::stable_sort(cause.parts, std::greater(), [](const CausePart &part) { return part.share.count; });
        causes.push_back(std::move(cause));
    }
    std::ranges::stable_sort(causes, {}, [](const OverviewCause &cause) {
        const CauseShare &share = cause.parts.front().share;
        const bool isNews = share.state == CauseShare::State::Undecided
            && (cause.change != CauseChange::Kind::Known || share.reason != CauseShare::Reason::None);
        return std::tuple(cause.count == 0, share.state != CauseShare::State::Undecided, !cause.run(), share.state,
                          !isNews, -cause.count);
    });
    return causes;
}

} // namespace dlo
