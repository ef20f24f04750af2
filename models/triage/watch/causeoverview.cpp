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
    const CauseShare &share = part.share;
    return QStringList{key.text(), share.id(), QString::number(int(share.state)), QString::number(int(share.reason)),
                       QString::number(int(share.count > 0))}
        .join(u'\n');
}

//! Also one without messages for each decision that covers none now.
std::vector<CausePart> partsOf(const OverviewRow &row)
{
    std::vector<CausePart> parts;
    for (CauseChange cause : row.change.causes) {
        for (const CauseShare &share : std::exchange(cause.shares, {}))
            parts.push_back({row.profileId, row.connectionName, row.queue, cause, share});
    }
    for (const Decision &decision : row.decisions | std::views::join) {
        if (std::ranges::none_of(parts, [&decision](const CausePart &part) { return part.share.decision == decision; }))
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

std::vector<OverviewCause> causesOf(const std::vector<OverviewRow> &rows, const KnownFixes &fixes)
{
    QMap<std::pair<QString, QString>, const OverviewRow *> queues;
    for (const OverviewRow &row : rows) {
        const OverviewRow *&chosen = queues[{row.broker, row.queue}];
        if (!chosen || row.decisions.size() > chosen->decisions.size())
            chosen = &row;
    }
    std::map<QString, OverviewCause> byId;
    for (const OverviewRow *row : std::as_const(queues)) {
        for (CausePart &part : partsOf(*row)) {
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
        return std::tuple(cause.count == 0, share.state, !isNews, -cause.count);
    });
    return causes;
}

} // namespace dlo
