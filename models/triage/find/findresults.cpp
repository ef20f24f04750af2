// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/findresults.h"

#include <QSet>

#include <algorithm>
#include <map>

namespace dlo {

bool FindRow::isOutcomeUnknown() const
{
    return hit() && hit()->action && hit()->action->isOutcomeUnknown;
}

bool FindRow::hasFailedAgain() const
{
    if (state() == FindState::Open)
        return hit()->isRepeatFailure;
    return hit() && hit()->action && hit()->action->verification == Verification::State::FailedAgain;
}

std::optional<EpochMs> FindRow::time() const
{
    if (!hit())
        return std::nullopt;
    if (state() == FindState::Open && !isOutcomeUnknown())
        return hit()->failedAt;
    return hit()->action && hit()->action->at > 0 ? std::optional(hit()->action->at) : std::nullopt;
}

const FindHit &FindRow::hitOfPart(size_t index) const
{
    return index < hits.size() ? *hits[index] : *nearMatches[index - hits.size()].hit;
}

FindRow FindRow::part(size_t index) const
{
    if (index < hits.size())
        return {.id = id, .value = value, .name = name, .hits = {hits[index]}};
    const NearMatch &each = nearMatches[index - hits.size()];
    return {.id = id, .value = value, .name = name, .hits = {each.hit}, .match = each.match, .isNear = true};
}

FindRow FindRow::shown() const
{
    if (!hasOnlyNearMatches())
        return *this;
    FindRow row = part(0);
    row.nearMatches = nearMatches;
    return row;
}

qsizetype FindResults::openMessageCount() const
{
    qsizetype sum = 0;
    for (const OpenMessages &each : open)
        sum += std::ssize(each.letters);
    return sum;
}

std::vector<FindResults::OpenMessages> openMessagesOf(const FindHits &hits, const QHash<QString, QString> &writers)
{
    std::map<QString, std::vector<LetterEntry>> byConnection;
    QSet<const FindHit *> seen; // One message may hold several values of a list.
    for (const auto &hit : hits) {
        const bool isOpen = hit->state == FindState::Open && !(hit->action && hit->action->isOutcomeUnknown);
        if (!isOpen || !hit->letter || hit->isInFile || seen.contains(hit.get()))
            continue;
        seen.insert(hit.get());
        byConnection[writers.value(hit->connection, hit->connection)].push_back(hit->letter);
    }
    std::vector<FindResults::OpenMessages> open;
    for (auto &[connection, letters] : byConnection) {
        std::ranges::sort(letters, {}, [](const LetterEntry &letter) {
            return std::pair(QStringView(letter.queue()), letter.listPosition());
        });
        open.push_back({connection, std::move(letters)});
    }
    return open;
}

std::vector<FindRow> rowsForOutput(const FindQuery &query, const FindResults &results, bool withDecrypted)
{
    std::vector<FindRow> rows = results.rows;
    if (rows.empty()) {
        for (const QString &value : query.values())
            rows.push_back({.value = value, .name = value});
    }
    if (withDecrypted)
        return rows;
    for (FindRow &row : rows) {
        if (row.match.isDecrypted)
            row.match.excerpt.clear();
        for (NearMatch &each : row.nearMatches) {
            if (each.match.isDecrypted)
                each.match.excerpt.clear();
        }
        if (!results.isList && row.hit() && row.hit()->name.isDecrypted)
            row.name = messageIdOf(*row.hit());
    }
    return rows;
}

QString messageIdOf(const FindHit &hit)
{
    return hit.key.rowId.isEmpty() ? hit.key.transactionId : hit.key.rowId;
}

QString codeName(FindState state)
{
    static constexpr std::array names{"open", "redriven", "deleted", "not-found"};
    return QString::fromLatin1(names[size_t(state)]);
}

} // namespace dlo
