// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/dlqtimeline.h"

#include "messages/groups/groupreader.h"

#include <QIODevice>
#include <QtEndian>
#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

//! Builds the history of one queue or group from its records, in order of time.
class HistoryBuilder
{
public:
    void add(const FailureRecord &record, bool isOwnRemoval)
    {
        Cause &cause = m_causes[record.cause];
        if (record.timeKind == FailureRecord::Time::Broker)
            cause.lastBrokerTime = record.time;
        const bool hasTime = record.hasArrivalTime();
        if (hasTime)
            cause.history.arrivals.push_back(record.time);
        else if (record.foundAt != 0)
            addUntimed(record, isOwnRemoval, cause.history);
        if (!record.isPresent()) {
            if (hasTime) // the two times are from different clocks
                cause.history.departures.push_back(std::max(record.leftAt, record.time));
            if (hasTime && !isOwnRemoval && record.checkedAt > cause.history.departures.back()) {
                cause.history.lastSeen.push_back(cause.history.departures.back());
                cause.history.foundMissing.push_back(record.checkedAt);
            }
            return;
        }
        ++cause.history.count;
        cause.kinds[record.kind].add(hasTime ? std::optional(record.time) : std::nullopt,
                                     record.expiresAt != 0 ? std::optional(record.expiresAt) : std::nullopt, record.id);
        if (record.source != 0)
            cause.sources += record.source;
        m_history.untimed += record.hasFailureTime() ? 0 : 1;
        m_lacksAge = m_lacksAge || record.timeKind == FailureRecord::Time::None;
        m_history.oldest = m_lacksAge ? std::nullopt : std::optional(m_history.oldest.value_or(record.time));
        if (record.expiresAt != 0)
            m_history.expiries.push_back(record.expiresAt);
    }

    DlqTimeline::Built finish(const FailureRecords &records)
    {
        CauseTraits traits;
        for (auto &[index, cause] : m_causes) {
            const RecordedCause &name = records.causes()[index];
            for (const quint16 source : std::as_const(cause.sources))
                cause.history.sources += records.sources()[source];
            cause.history.sources.sort();
            cause.history.key = GroupReader::valueOfCause(name.key).key;
            cause.history.text = name.key;
            cause.history.failureClass = name.failureClass;
            for (auto &[kind, tally] : cause.kinds)
                cause.history.kinds.push_back(tally.finish(MessageKind::fromText(records.kinds()[kind])));
            cause.history.aliases = name.otherNames;
            cause.history.hasDecryptedValues = name.hasDecryptedValues;
            std::ranges::sort(cause.history.departures);
            std::ranges::sort(cause.history.lastSeen);
            std::ranges::sort(cause.history.foundMissing);
            std::ranges::sort(cause.history.untimedFound);
            std::ranges::sort(cause.history.untimedGone);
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
        QSet<quint16> sources;
        std::map<quint16, KindTally> kinds;
    };

    static void addUntimed(const FailureRecord &record, bool isOwnRemoval, CauseHistory &history)
    {
        history.untimedFound.push_back(record.foundAt);
        const bool isDated = isOwnRemoval || record.partition >= 0; // a log's marks have their times
        if (!record.isPresent())
            history.untimedGone.push_back(std::max({record.foundAt, record.leftAt, isDated ? 0 : record.checkedAt}));
    }

    std::map<quint32, Cause> m_causes;
    FailureHistory m_history;
    bool m_lacksAge = false;
};

//! Keeps the newest \a most of the present messages, or of the departed ones. True if there were more.
bool dropOldest(std::vector<FailureRecord> &rows, bool ofPresent, size_t most)
{
    std::vector<EpochMs> times;
    for (const FailureRecord &record : rows) {
        if (record.isPresent() == ofPresent)
            times.push_back(record.time);
    }
    if (times.size() <= most)
        return false;
    const auto last = times.end() - qsizetype(most) - 1;
    std::ranges::nth_element(times, last);
    std::erase_if(rows,
                  [&](const FailureRecord &record) { return record.isPresent() == ofPresent && record.time <= *last; });
    return true;
}

/*! Removes one of \a records for each of \a others that is the same message, of those that \a isCandidate accepts. A
    weak ID can be shared, and can change between reads, so the failure time tells, and the cause decides a tie. Of
    twins, it is the one that was seen last before the other left. The other takes over when it was found. */
void dropCounterparts(FailureRecords &records, FailureRecords &others,
                      const std::function<bool(const FailureRecord &)> &isCandidate)
{
    using Trait = quint64 (*)(const FailureRecords &, const FailureRecord &);
    constexpr std::array<Trait, 2> traits{
        [](const FailureRecords &all, const FailureRecord &row) {
            return quint64(qHashMulti(0, row.time, all.causes()[row.cause].key));
        },
        [](const FailureRecords &, const FailureRecord &row) { return row.time != 0 ? quint64(row.time) : row.id; }};
    constexpr EpochMs present = std::numeric_limits<EpochMs>::max();
    std::vector<std::reference_wrapper<FailureRecord>> unmatched(others.rows.begin(), others.rows.end());
    for (const Trait trait : traits) {
        if (unmatched.empty())
            return;
        std::multimap<std::pair<quint64, EpochMs>, FailureRecord> candidates;
        std::erase_if(records.rows, [&](const FailureRecord &row) {
            const EpochMs seen = row.isPresent() ? present : std::min(row.leftAt, row.checkedAt);
            if (isCandidate(row))
                candidates.emplace(std::pair(trait(records, row), seen), row);
            return isCandidate(row);
        });
        std::erase_if(unmatched, [&](FailureRecord &row) {
            const quint64 wanted = trait(others, row);
            const auto later = candidates.upper_bound({wanted, row.isPresent() ? present : row.leftAt});
            if (later == candidates.begin() || std::prev(later)->first.first != wanted)
                return false;
            row.foundAt = std::prev(later)->second.foundAt;
            candidates.erase(std::prev(later));
            return true;
        });
        std::ranges::copy(candidates | std::views::values, std::back_inserter(records.rows));
    }
}

//! The offset of a record that was compacted away, or of a deleted topic, says nothing about it any more.
void forgetLostOffsets(FailureRecords &missing, const DlqRead &read)
{
    for (FailureRecord &record : missing.rows) {
        const auto state = read.position->stateOf(record.partition, qint64(record.address));
        if (record.checkedAt <= read.startedAt && (read.isOfOtherLog || (state && state->isOpen()))) {
            record.partition = -1;
            record.address = 0;
        }
    }
}

//! A log tells which of its records are still open without their being read again.
void applyLogStates(FailureRecords &earlier, const DlqRead &read)
{
    for (FailureRecord &record : earlier.rows) {
        if (record.checkedAt > read.startedAt)
            continue;
        const auto state = read.position->stateOf(record.partition, qint64(record.address));
        if (const bool isOpen = state && state->isOpen(); isOpen != record.isPresent()) {
            record.leftAt = isOpen ? 0 : state && state->at > 0 ? state->at : read.startedAt;
            record.checkedAt = read.startedAt;
        }
    }
}

} // namespace

void DlqTimeline::apply(DlqRead read)
{
    using enum DlqRead::Extent;
    FailureRecords &found = read.records;
    found.sort();
    // A list that is classified again may be older than other reads. It then supplies only the causes.
    if (read.startedAt < m_bookmark.wholeAt && read.extent != Handled)
        std::erase_if(found.rows, [this](const FailureRecord &record) { return !m_records->find(record.id); });
    for (FailureRecord &record : found.rows) {
        const FailureRecord *known = m_records->find(record.id);
        record.checkedAt = read.startedAt;
        if (known && m_identity == Identity::Strong)
            record.foundAt = known->foundAt;
        else if (record.isPresent())
            record.foundAt = read.startedAt;
        if (known && known->checkedAt > read.startedAt) {
            record.checkedAt = known->checkedAt;
            record.leftAt = known->leftAt;
        }
    }

    FailureRecords earlier = *m_records;
    if (m_identity == Identity::Strong) {
        std::erase_if(earlier.rows, [&found](const FailureRecord &record) { return found.find(record.id) != nullptr; });
    } else {
        dropCounterparts(earlier, found,
                         [](const FailureRecord &record) { return record.isPresent() || record.hasArrivalTime(); });
    }
    const auto isMissing = [&](const FailureRecord &record) {
        return record.isPresent() && record.checkedAt <= read.startedAt
            && (read.group.isEmpty() || earlier.groups()[record.group] == read.group);
    };
    if (read.position && (read.extent == Whole || read.isOfOtherLog))
        forgetLostOffsets(earlier, read);
    if (read.extent == Whole) {
        for (FailureRecord &record : earlier.rows) {
            if (isMissing(record))
                record.leftAt = std::exchange(record.checkedAt, read.startedAt);
        }
    } else if (m_identity == Identity::Weak) { // two partial reads cannot be added up
        std::erase_if(earlier.rows, isMissing);
    } else if (read.position && (read.isOfOtherLog || read.position->continuesEarlier())) {
        applyLogStates(earlier, read);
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
    m_bookmark.hasHandled |= read.extent == Handled;
    const bool isLatestWhole = read.extent == Whole && read.group.isEmpty() && read.startedAt > m_bookmark.wholeAt;
    if (read.extent == Handled || (read.startedAt < m_startedAt && !isLatestWhole))
        return;
    m_startedAt = std::max(m_startedAt, read.startedAt);
    m_readAt = std::max(m_readAt, read.readAt);
    if (isLatestWhole)
        m_bookmark.wholeAt = read.startedAt;
    if (read.group.isEmpty())
        m_bookmark.depth = read.coveredDepth;
    if (read.group.isEmpty() && read.position)
        m_bookmark.position = read.position->token();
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
    dropOldest(m_journal.removed.rows, false, maxDeparted);
    std::ranges::sort(m_journal.removed.rows, {},
                      [](const FailureRecord &record) { return std::pair(record.id, -record.leftAt); });
    for (const auto &[id, count] : removals.restores.asKeyValueRange())
        m_journal.restores[id] += count;
    store(*m_records);
}

void DlqTimeline::forgetMaskedTexts()
{
    FailureRecords records = *m_records;
    records.forgetMaskedTexts();
    store(std::move(records));
}

void DlqTimeline::store(FailureRecords records)
{
    for (FailureRecord &record : records.rows) {
        if (m_identity == Identity::Weak && !record.isPresent()) // the removal may be of its twin
            continue;
        // A message that was read after its removal has been reopened or restored.
        if (const FailureRecord *removal = m_journal.removed.find(record.id);
            removal && removal->leftAt > (record.isPresent() ? record.checkedAt : record.leftAt))
            record.leftAt = removal->leftAt;
    }
    dropOldest(records.rows, false, maxDeparted);
    for (const QString &group : records.groups() + m_journal.removed.groups())
        m_groups += group;
    records.rows.shrink_to_fit();
    m_records = std::make_shared<const FailureRecords>(std::move(records));
}

FailureRecords DlqTimeline::withRemovals() const
{
    FailureRecords all = *m_records;
    FailureRecords removed = m_journal.removed;
    if (m_identity == Identity::Strong) {
        const auto repeated = std::ranges::unique(removed.rows, {}, &FailureRecord::id);
        removed.rows.erase(repeated.begin(), repeated.end());
        std::erase_if(removed.rows,
                      [this](const FailureRecord &record) { return m_records->find(record.id) != nullptr; });
    } else {
        dropCounterparts(all, removed,
                         [](const FailureRecord &record) { return !record.isPresent() && record.hasArrivalTime(); });
    }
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
    std::vector<EpochMs> ownRemovals;
    for (FailureRecord &record : all.rows) {
        const bool isOwnRemoval = !record.isPresent() && m_journal.removed.find(record.id) != nullptr
            && (m_identity == Identity::Strong || record.checkedAt == 0); // only a read sets that
        if (isOwnRemoval)
            ownRemovals.push_back(record.leftAt);
        record.time = clock.toLocal(record.time);
        if (record.expiresAt != 0)
            record.expiresAt = clock.toLocal(record.expiresAt);
        builders.front().add(record, isOwnRemoval);
        if (record.group != 0)
            builders[record.group].add(record, isOwnRemoval);
    }
    std::map<QString, Built> result;
    for (const QString &group : m_groups) {
        if (!m_isComplete.contains(QString()) && !m_isComplete.contains(group))
            continue;
        Built &built = result[group];
        if (const qsizetype index = all.groups().indexOf(group); index >= 0)
            built = builders[size_t(index)].finish(all);
        built.history.readAt = m_readAt;
        built.history.isComplete = m_isComplete.value(group, m_isComplete.value(QString()));
    }
    std::ranges::sort(ownRemovals);
    if (const auto ofQueue = result.find(QString()); ofQueue != result.end())
        ofQueue->second.history.ownRemovals = std::move(ownRemovals);
    return result;
}

DlqTimeline::SharedMessages DlqTimeline::sharedMessages() const
{
    SharedMessages shared;
    if (m_records->groups().size() <= 2)
        return shared;
    std::vector<std::pair<quint64, quint16>> failures;
    for (const FailureRecord &record : m_records->rows) {
        if (record.isPresent() && record.partition < 0 && record.address != 0)
            failures.emplace_back(record.address, record.group);
    }
    std::ranges::sort(failures);
    for (size_t i = 1; i < failures.size(); ++i) {
        if (failures[i].first != failures[i - 1].first || failures[i] == failures[i - 1])
            continue;
        QStringList &groups = shared[failures[i].first];
        if (groups.isEmpty())
            groups += m_records->groups()[failures[i - 1].second];
        groups += m_records->groups()[failures[i].second];
    }
    return shared;
}

QByteArray DlqTimeline::save(EpochMs keptSince) const
{
    if (!m_isComplete.contains(QString()) || (m_records->rows.empty() && m_bookmark.position.isEmpty()))
        return {};
    FailureRecords kept = *m_records;
    std::erase_if(kept.rows,
                  [=](const FailureRecord &record) { return !record.isPresent() && record.leftAt < keptSince; });
    dropOldest(kept.rows, false, maxSaved);
    const bool isComplete = !dropOldest(kept.rows, true, maxSaved) && m_isComplete.value(QString());
    FailureRecords saved; // without the causes of the dropped rows
    saved.append(kept);
    if (!saved.maySave())
        return {};
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream << m_startedAt << m_readAt << isComplete << m_bookmark.position << m_bookmark.depth.value_or(-1)
           << m_bookmark.wholeAt << m_bookmark.hasHandled;
    saved.save(stream);
    return qCompress(bytes, 1); // which also has a checksum
}

std::optional<DlqTimeline> DlqTimeline::load(const QByteArray &bytes, EpochMs now)
{
    constexpr quint32 largestBytes = 256 * 1024 * 1024;
    if (bytes.size() <= qsizetype(sizeof(quint32)) || qFromBigEndian<quint32>(bytes.constData()) > largestBytes)
        return std::nullopt;
    QDataStream stream(qUncompress(bytes));
    DlqTimeline timeline;
    Bookmark &bookmark = timeline.m_bookmark;
    qint64 depth = -1;
    stream >> timeline.m_startedAt >> timeline.m_readAt >> timeline.m_isComplete[QString()] >> bookmark.position
        >> depth >> bookmark.wholeAt >> bookmark.hasHandled;
    auto records = FailureRecords::load(stream);
    if (!records || timeline.m_startedAt > now) // after a clock was set back, later reads would count as older
        return std::nullopt;
    if (depth >= 0)
        bookmark.depth = depth;
    timeline.m_identity = Identity::Strong;
    timeline.store(*std::move(records));
    return timeline;
}

} // namespace dlo
