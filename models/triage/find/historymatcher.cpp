// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/historymatcher.h"

#include "messages/groups/maskedgroups.h"
#include "journal/entries/letterrecord.h"
#include "messages/names/sharedname.h"

#include <algorithm>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

HistoryMatcher::HistoryMatcher(FindQuery query)
    : m_query(std::move(query))
{ }

void HistoryMatcher::follow(std::vector<FindHit> hits)
{
    for (FindHit &hit : hits) {
        hit.letter = {};
        m_followed.insert({hit.broker, hit.key}, hit);
    }
}

void HistoryMatcher::addMatchesOfCopy(MatchOutcome &outcome, DeadLetter copy, const Reading &reading) const
{
    const bool isEdited = copy.payload.isPresent();
    auto &matches = outcome.matches;
    for (FieldMatch &match : m_query.match(LetterEntry::of(std::move(copy)), reading.decoder, reading.masks).matches) {
        // An unedited copy adds only IDs and headers. What it lacks must not satisfy a negation.
        if (!isEdited && match.rank == MatchRank::Part)
            continue;
        const auto rival = std::ranges::find_if(matches, [&](const FieldMatch &other) {
            return !m_query.isList() || (other.value == match.value && other.field == match.field);
        });
        if (rival == matches.end())
            matches.push_back(std::move(match));
        else if (std::pair(match.isNear, match.rank) < std::pair(rival->isNear, rival->rank))
            *rival = std::move(match);
    }
}

QStringList HistoryMatcher::teamTerms() const
{
    static const QRegularExpression separator(uR"([\s"'=(),]+)"_s);
    QStringList terms;
    for (const QString &value : m_query.values()) {
        terms += sharedname::termsOf(value);
        for (const QString &word : m_query.isList() ? QStringList() : value.split(separator))
            terms += sharedname::termsOf(word) + sharedname::termsOf(word.section(u':', 1));
    }
    for (const FindHit &hit : m_followed)
        terms += hit.key.rowId.toCaseFolded();
    return terms;
}

std::optional<FindHit> HistoryMatcher::matchColleagues(const StoredMessage &message, const Reading &reading) const
{
    const auto original = readLetterRecord(message.record);
    if (!original)
        return std::nullopt;
    const DeadLetter named = sharedname::withField(*original);
    const Reading plain{.masks = reading.masks};
    MatchOutcome outcome = m_query.match(LetterEntry::of(named), plain.decoder, plain.masks);
    if (auto copy = message.copyOf(named))
        addMatchesOfCopy(outcome, *std::move(copy), plain);
    FindHit hit = m_followed.value({message.broker, original->key()},
                                   {.broker = message.broker,
                                    .key = original->key(),
                                    .matches = std::move(outcome.matches),
                                    .failedAt = original->failureTime(),
                                    .cause = original->error,
                                    .name = m_query.field() ? MessageName() : reading.namer.nameOf(*original)});
    hit.connection = message.connection;
    hit.connectionName = message.connectionName;
    return hit.matches.empty() ? std::nullopt : std::optional(hit);
}

std::optional<FindHit> HistoryMatcher::match(const StoredMessage &message, const Reading &reading,
                                             HistoryMatches &page) const
{
    HistoryCoverage &coverage = page.coverage;
    if (isOfAll(message.action)) {
        ++(message.action == RedriveAction::Purge ? coverage.purges : coverage.serverSideRedrives);
        return std::nullopt;
    }
    if (message.isColleagues)
        return matchColleagues(message, reading);
    ++coverage.searched;
    const auto original = message.original(reading.decoder);
    if (!original) {
        ++coverage.undecodable;
        return std::nullopt;
    }
    const LetterEntry letter = LetterEntry::of(*original);
    MatchOutcome outcome = m_query.match(letter, reading.decoder, reading.masks);
    if (!outcome.headerField.isEmpty())
        page.headerFields.insert(outcome.headerField);
    const auto listed = m_followed.constFind({message.broker, letter.key()});
    if (listed != m_followed.cend())
        outcome.matches = listed->matches;
    if (auto copy = message.copyOf(*original))
        addMatchesOfCopy(outcome, *std::move(copy), reading);
    if (outcome.matches.empty()) {
        // A broker that records failures for each group may not provide the body. Elsewhere, such a message has none.
        const bool hasNoBody = message.kept == TrashKept::NoPayload && original->address.group.isEmpty();
        if (message.kept == TrashKept::Emptied)
            ++coverage.emptied;
        else if (message.isCopyLocked || (outcome.isUntested && message.kept == TrashKept::Locked))
            ++coverage.locked;
        else if (outcome.isUntested && !hasNoBody)
            ++(message.kept == TrashKept::LeftOut ? coverage.encrypted : coverage.undecodable);
        return std::nullopt;
    }
    FindHit hit = listed != m_followed.cend()
        ? *listed
        : FindHit{.broker = message.broker,
                  .key = letter.key(),
                  .failedAt = letter.failureTime(),
                  .cause = maskedCause(letter, reading.masks, reading.decoder),
                  .name = m_query.field() ? MessageName() : reading.namer.nameOf(letter)};
    hit.connection = message.connection;
    hit.connectionName = message.connectionName;
    hit.matches = std::move(outcome.matches);
    return hit;
}

} // namespace dlo
