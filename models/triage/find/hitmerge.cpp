// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/hitmerge.h"
#include "journal/repeatmatch.h"

#include <algorithm>

namespace dlo {

namespace {

class HitMerger
{
public:
    explicit HitMerger(const MergeInput &input)
        : m_input(input)
    { }

    std::vector<FindHits> merge()
    {
        for (const auto &page : m_input.listed) {
            for (const Hit &hit : *page)
                messageOf(*hit) = {hit};
        }
        addHistory();
        for (size_t at = 0; at < m_messages.size(); ++at) {
            const FindHit &hit = *m_messages[at].front();
            if (hit.state == FindState::Open && hit.isRepeatFailure && !hit.name.field.isEmpty())
                m_repeatFailures.insert({hit.broker, hit.key.queue, hit.key.group, hit.name.text}, at);
        }
        for (size_t at = 0; at < m_messages.size(); ++at)
            joinWithRepeatFailure(at);
        joinRestored();
        std::erase_if(m_messages, [](const FindHits &hits) { return hits.empty(); });
        return std::move(m_messages);
    }

private:
    using Hit = std::shared_ptr<const FindHit>;
    using Key = std::pair<QString, LetterKey>;

    FindHits &messageOf(const FindHit &hit)
    {
        const Key key(hit.broker, hit.key);
        if (const auto known = m_index.constFind(key); known != m_index.cend())
            return m_messages[*known];
        m_index.insert(key, m_messages.size());
        return m_messages.emplace_back();
    }

    //! Only the latest action on a message counts, except that finding it gone says less than any other.
    void addHistory()
    {
        FindHits entries(m_input.history.begin(), m_input.history.end());
        std::ranges::sort(entries, std::greater(), [](const Hit &hit) {
            return std::pair(hit->action->fate != LetterFate::Gone, hit->action->entry);
        });
        QSet<Key> seen;
        for (const Hit &entry : entries) {
            const Key key(entry->broker, entry->key);
            if (seen.contains(key))
                continue;
            seen.insert(key);
            FindHits &message = messageOf(*entry);
            if (message.empty() || !applyAction(message.front(), *entry))
                message.push_back(entry);
        }
    }

    //! An identical message that failed later would have a later time.
    static bool hasReturned(const FindHit &listed, const FindAction &action)
    {
        return listed.state == FindState::Open && !listed.isInFile && !listed.action
            && (action.fate == LetterFate::Redriven || action.fate == LetterFate::Deleted)
            && repeatmatch::failedBefore(listed.failedAt, action.at);
    }

    //! False if \a listed is newer than \a entry: it was handled again, or is an identical message with the same key.
    static bool applyAction(Hit &listed, const FindHit &entry)
    {
        const FindAction &action = *entry.action;
        const bool closes = !action.isOutcomeUnknown && (!action.fate || closesDeadLetter(*action.fate));
        const bool isLater = action.at >= (listed->action ? listed->action->at : listed->readAt);
        if (listed->action && action.fate == LetterFate::Gone) // The mark says more.
            return true;
        const bool isNewer = !isLater && (listed->state == FindState::Open ? closes : listed->state != entry.state);
        const bool isUndone = isNewer && hasReturned(*listed, action);
        if (isNewer && !isUndone)
            return false;
        auto updated = std::make_shared<FindHit>(*listed);
        updated->action = action;
        updated->action->isUndone = isUndone;
        for (const FieldMatch &match : entry.matches) { // A fix may have given the copy another of the values.
            const auto isAsGood
                = [&match](const FieldMatch &own) { return own.value == match.value && (match.isNear || !own.isNear); };
            if (std::ranges::none_of(listed->matches, isAsGood))
                updated->matches.push_back(match);
        }
        if (closes && !isUndone)
            updated->state = entry.state;
        listed = std::move(updated);
        return true;
    }

    [[nodiscard]] std::optional<size_t> repeatFailureOf(const FindHit &hit) const
    {
        if (const auto &key = hit.action->failedAgainAs) {
            if (const auto found = m_index.constFind({hit.broker, *key}); found != m_index.cend())
                return *found;
        }
        // No verification has seen the copy yet, but the copy states that it was redriven.
        const auto named = m_repeatFailures.constFind({hit.broker, hit.key.queue, hit.key.group, hit.name.text});
        if (named == m_repeatFailures.cend() || hit.action->verification == Verification::State::Held
            || hit.action->isOutcomeUnknown || hit.action->at >= m_messages[*named].front()->readAt)
            return std::nullopt;
        return *named;
    }

    //! A message that was restored to its DLQ is listed there under another key.
    void joinRestored()
    {
        const auto nameOf = [](const FindHit &hit) { return QStringList{hit.broker, hit.key.queue, hit.name.text}; };
        QHash<QStringList, FindHits *> restored;
        for (FindHits &message : m_messages) {
            const FindHit *hit = message.empty() ? nullptr : message.front().get();
            if (hit && hit->state == FindState::NotFound && hit->action->fate == LetterFate::Restored
                && !hit->name.field.isEmpty())
                restored.insert(nameOf(*hit), &message);
        }
        for (FindHits &message : m_messages) {
            if (restored.isEmpty() || message.empty() || message.front()->state == FindState::NotFound)
                continue;
            if (FindHits *earlier = restored.take(nameOf(*message.front())))
                std::ranges::move(std::exchange(*earlier, {}), std::back_inserter(message));
        }
    }

    void joinWithRepeatFailure(size_t at)
    {
        FindHits &message = m_messages[at];
        const Hit hit = message.front();
        if (hit->state != FindState::Redriven || !hit->action)
            return;
        auto later = repeatFailureOf(*hit);
        while (later && m_joined.contains(*later))
            later = m_joined.value(*later);
        if (!later || later == at)
            return addUnlistedRepeatFailure(message);
        FindHits &target = m_messages[*later];
        auto repeat = std::make_shared<FindHit>(*target.front());
        repeat->isRepeatFailure = true;
        target.front() = std::move(repeat);
        std::ranges::move(std::exchange(message, {}), std::back_inserter(target));
        m_joined.insert(at, *later);
    }

    //! The copy counts as open, unless its DLQ was read after the redrive and did not have it.
    void addUnlistedRepeatFailure(FindHits &message) const
    {
        const FindHit &hit = *message.front();
        const auto &key = hit.action->failedAgainAs;
        const auto &reads = m_input.completeReads;
        if (!key
            || reads.value({hit.broker, key->queue}, reads.value({hit.broker, {}}))
                > std::max(hit.action->at, key->failedAt))
            return;
        auto repeat = std::make_shared<FindHit>(hit);
        repeat->key = *key;
        repeat->letter = {};
        repeat->state = FindState::Open;
        repeat->failedAt = key->failedAt > 0 ? std::optional(key->failedAt) : std::nullopt;
        repeat->cause.clear();
        repeat->action.reset();
        repeat->isRepeatFailure = true;
        message.insert(message.begin(), std::move(repeat));
    }

    const MergeInput &m_input;
    std::vector<FindHits> m_messages;
    QHash<Key, size_t> m_index;
    QHash<QStringList, size_t> m_repeatFailures; //!< the open ones, by broker, DLQ, group and name
    QHash<size_t, size_t> m_joined;
};

} // namespace

std::vector<FindHits> mergeHits(const MergeInput &input)
{
    return HitMerger(input).merge();
}

} // namespace dlo
