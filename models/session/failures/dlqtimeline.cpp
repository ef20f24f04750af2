// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/dlqtimeline.h"

#include "letters/groups/groupreader.h"

#include <algorithm>

namespace dlo {

namespace {

//! Builds the history of one queue or group from its records, in order of time.
class HistoryBuilder
{
public:
    void add(const FailureRecord &record)
    {
        Cause &cause = m_causes[record.cause];
        if (record.timeKind == FailureRecord::Time::Broker)
            cause.lastBrokerTime = record.time;
        if (record.hasFailureTime())
            cause.history.arrivals.push_back(record.time);
        if (!record.isPresent()) {
            if (record.hasFailureTime()) // the two times are from different clocks
                cause.history.departures.push_back(std::max(record.leftAt, record.time));
            return;
        }
        ++cause.history.count;
        m_history.untimed += record.hasFailureTime() ? 0 : 1;
        m_lacksAge = m_lacksAge || record.timeKind == FailureRecord::Time::None;
        m_history.oldest = m_lacksAge ? std::nullopt : std::optional(m_history.oldest.value_or(record.time));
        if (record.expiresAt != 0)
            m_history.expiries.push_back(record.expiresAt);
    }

    DlqTimeline::Built finish(const std::vector<RecordedCause> &names)
    {
        CauseTraits traits;
        for (auto &[index, cause] : m_causes) {
            const RecordedCause &name = names[index];
            cause.history.key = GroupReader::valueOfCause(name.key).key;
            cause.history.text = name.key;
            cause.history.aliases = name.otherNames;
            std::ranges::sort(cause.history.departures);
            traits.insert(name.key, {cause.lastBrokerTime, name.dependsOnSamples, name.signatures});
            m_history.causes.push_back(std::move(cause.history));
        }
        std::ranges::sort(m_history.expiries);
        m_history.rankCauses();
        return {std::move(m_history), traits};
    }

private:
    struct Cause
    {
        CauseHistory history;
        std::optional<EpochMs> lastBrokerTime;
    };

    std::map<quint32, Cause> m_causes;
    FailureHistory m_history;
    bool m_lacksAge = false;
};

void dropOldestDepartures(std::vector<FailureRecord> &rows)
{
    std::vector<EpochMs> times;
    for (const FailureRecord &record : rows) {
        if (!record.isPresent())
            times.push_back(record.time);
    }
    if (times.size() <= DlqTimeline::maxDeparted)
        return;
    const auto last = times.end() - DlqTimeline::maxDeparted - 1;
    std::ranges::nth_element(times, last);
    std::erase_if(rows, [last](const FailureRecord &record) { return !record.isPresent() && record.time <= *last; });
}

} // namespace

void DlqTimeline::apply(DlqRead read)
{
    using enum DlqRead::Extent;
    FailureRecords &found = read.records;
    found.sort();
    // A list that is classified again may be older than other reads. It then supplies only the causes.
    if (read.startedAt < m_wholeAt && read.extent != Handled)
        std::erase_if(found.rows, [this](const FailureRecord &record) { return !m_records->find(record.id); });
    for (FailureRecord &record : found.rows) {
        record.checkedAt = read.startedAt;
        if (const FailureRecord *known = m_records->find(record.id); known && known->checkedAt > read.startedAt) {
            record.checkedAt = known->checkedAt;
            record.leftAt = known->leftAt;
        }
    }

    FailureRecords earlier = *m_records;
    std::erase_if(earlier.rows, [&found](const FailureRecord &record) { return found.find(record.id) != nullptr; });
    // Weak IDs can change from one read to the next, so two reads cannot be added up.
    if (read.extent == Whole || m_identity == Identity::Weak) {
        for (FailureRecord &record : earlier.rows) {
            if (record.isPresent() && record.checkedAt <= read.startedAt
                && (read.group.isEmpty() || earlier.groups()[record.group] == read.group))
                record.leftAt = std::exchange(record.checkedAt, read.startedAt);
        }
    }
    noteCoverage(read);
    if (read.extent == Part && read.depth)
        dropSurplus(earlier, read);
    found.append(earlier);
    found.sort();
    store(std::move(found));
}

void DlqTimeline::noteCoverage(const DlqRead &read)
{
    using enum DlqRead::Extent;
    m_groups += read.group;
    const bool isLatestWhole = read.extent == Whole && read.group.isEmpty() && read.startedAt > m_wholeAt;
    if (read.extent == Handled || (read.startedAt < m_startedAt && !isLatestWhole))
        return;
    m_startedAt = std::max(m_startedAt, read.startedAt);
    m_readAt = std::max(m_readAt, read.readAt);
    if (isLatestWhole)
        m_wholeAt = read.startedAt;
    const auto isKnown = [this](const FailureRecord &record) { return m_records->find(record.id) != nullptr; };
    const bool continuesEarlier
        = m_identity == Identity::Strong && read.depth && std::ranges::any_of(read.records.rows, isKnown);
    if (read.extent == Newest || (read.extent == Part && continuesEarlier && m_isComplete.contains(read.group)))
        return;
    if (read.group.isEmpty())
        m_isComplete.clear();
    m_isComplete.insert(read.group, read.extent == Whole);
}

//! Which of the unread messages have left is unknown. Dropping the oldest keeps the depth a lower bound at all times.
void DlqTimeline::dropSurplus(FailureRecords &earlier, const DlqRead &read)
{
    const auto present = std::ranges::partition(earlier.rows, std::not_fn(&FailureRecord::isPresent));
    const qint64 surplus = std::ssize(present) + std::ssize(read.records.rows) - *read.depth;
    if (surplus != 0)
        m_isComplete = {{QString(), false}};
    const auto kept = present.begin() + std::clamp<qint64>(surplus, 0, std::ssize(present));
    std::ranges::nth_element(present, kept, {}, &FailureRecord::time);
    earlier.rows.erase(present.begin(), kept);
}

void DlqTimeline::addRemovals(const JournalRemovals &removals)
{
    m_journal.removed.append(removals.removed);
    dropOldestDepartures(m_journal.removed.rows);
    std::ranges::sort(m_journal.removed.rows, {},
                      [](const FailureRecord &record) { return std::pair(record.id, -record.leftAt); });
    for (const auto &[id, count] : removals.restores.asKeyValueRange())
        m_journal.restores[id] += count;
    store(*m_records);
}

void DlqTimeline::store(FailureRecords records)
{
    for (FailureRecord &record : records.rows) {
        // A message that was read after its removal has been reopened or restored.
        if (const FailureRecord *removal = m_journal.removed.find(record.id);
            removal && removal->leftAt > (record.isPresent() ? record.checkedAt : record.leftAt))
            record.leftAt = removal->leftAt;
    }
    if (m_identity == Identity::Weak) // only the journal can tell which have really left
        std::erase_if(records.rows, std::not_fn(&FailureRecord::isPresent));
    dropOldestDepartures(records.rows);
    for (const QString &group : records.groups() + m_journal.removed.groups())
        m_groups += group;
    records.rows.shrink_to_fit();
    m_records = std::make_shared<const FailureRecords>(std::move(records));
}

FailureRecords DlqTimeline::withRemovals() const
{
    FailureRecords removed = m_journal.removed;
    if (m_identity == Identity::Strong) {
        const auto repeated = std::ranges::unique(removed.rows, {}, &FailureRecord::id);
        removed.rows.erase(repeated.begin(), repeated.end());
        std::erase_if(removed.rows,
                      [this](const FailureRecord &record) { return m_records->find(record.id) != nullptr; });
    }
    FailureRecords all = *m_records;
    all.append(removed);
    auto restores = m_journal.restores; // the restored copy counts in place of its original
    std::erase_if(all.rows, [&restores](const FailureRecord &record) {
        return !record.isPresent() && restores.contains(record.id) && restores[record.id]-- > 0;
    });
    return all;
}

std::map<QString, DlqTimeline::Built> DlqTimeline::build(const BrokerClock &clock) const
{
    if (m_isComplete.isEmpty())
        return {};
    FailureRecords all = withRemovals();
    std::ranges::sort(all.rows, {}, &FailureRecord::time);
    std::vector<HistoryBuilder> builders(size_t(all.groups().size()));
    for (FailureRecord &record : all.rows) {
        record.time = clock.toLocal(record.time);
        if (record.expiresAt != 0)
            record.expiresAt = clock.toLocal(record.expiresAt);
        builders.front().add(record);
        if (record.group != 0)
            builders[record.group].add(record);
    }
    std::map<QString, Built> result;
    for (const QString &group : m_groups) {
        if (!m_isComplete.contains(QString()) && !m_isComplete.contains(group))
            continue;
        Built &built = result[group];
        if (const qsizetype index = all.groups().indexOf(group); index >= 0)
            built = builders[size_t(index)].finish(all.causes());
        built.history.readAt = m_readAt;
        built.history.isComplete = m_isComplete.value(group, m_isComplete.value(QString()));
    }
    return result;
}

} // namespace dlo
