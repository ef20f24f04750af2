// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/ordercheck.h"

#include "base/core/job.h"
#include "brokers/dlqscan.h"
#include "brokers/queueroles.h"
#include "messages/list/entrylist.h"
#include "redrive/plantotals.h"

#include <algorithm>

namespace dlo {

namespace {

/*! The search results that stand behind a message which stays, by their positions in DLQs that keep the order. The
    source of that message is known only if the DLQ has no other. */
Finding::Rows rowsBehindGaps(const PlannedLetters &letters, const std::vector<Queue> &queues)
{
    const auto positionOf = []<typename Stored>(const Stored &stored) -> quint32 {
        if constexpr (std::is_same_v<Stored, LetterEntry>)
            return stored.listPosition();
        else
            return 0;
    };
    Finding::Rows rows;
    QString dlq;
    bool hasOneSource = false;
    quint32 planned = 0;
    for (quint32 row = 0; row < letters.size(); ++row) {
        if (const QString queue = letters.columns(row).queue; std::exchange(dlq, queue) != queue) {
            hasOneSource = !soleSourceOf(queues, dlq).isEmpty();
            planned = 0;
        }
        ++planned;
        if (hasOneSource && letters.visit(row, positionOf) > planned)
            rows.push_back(row);
    }
    return rows;
}

} // namespace

OrderCheck::OrderCheck(PreflightContext &shared)
    : PreflightCheck(shared)
    , m_isSent(plan().letters.size())
    , m_rows(plan().letters.size())
    , m_withinPlan(RedriveLanes::orderOf(can()), shared.places)
{
    if (shared.usesLoadedList() && plan().action != RedriveAction::Remove)
        std::ignore = compareWithLoadedList(); // beside the other checks
}

void OrderCheck::add(const CheckedMessage &message)
{
    if (!message.isSent())
        return;
    m_isSent[message.row] = m_rows[message.row].isSent = true;
    if (const auto decrypted = context().decryptedLetter(message))
        m_decrypted.insert(message.row, *decrypted);
    m_withinPlan.addSent(message.letter(), message.row, message.row);
    checkPositions(message);
    checkRedrives(message, orderKeyOf(message.letter()));
    if (plan().pace.keepOrder && !context().places.of(message.letter())
        && m_offsetReuse.add(message.letter(), message.message.content.unedited))
        m_reusesOffsets = true;
}

void OrderCheck::addLeft(RedriveLanes::Row row)
{
    m_rows[row].isLeft = true;
    m_withinPlan.addLeft(plan().letters[row], row);
}

void OrderCheck::checkPositions(const CheckedMessage &message)
{
    const DeadLetter &letter = message.letter();
    const Destination &to = message.verdict.to;
    const bool keepsOrder = plan().pace.keepOrder;
    const bool isRecord = letter.isLogRecord();
    const bool isAtRisk = keepsOrder
        ? letter.sequence.isEmpty() && (isRecord || (!letter.address.group.isEmpty() && !letter.enqueuedAt))
        : can().listsInQueueOrder || can().numbersPartitions || !to.partition.isEmpty();
    if (!isAtRisk || m_lacksPositions)
        return;
    // Without positions, the order is known only within one consumer group, or one partition of the DLQ.
    // A record that names its source but no offset there may have passed through retry topics.
    const auto partition
        = keepsOrder && isRecord ? std::pair(to.queue, to.partition) : RedriveLanes::partitionOf(letter);
    const QString &list = isRecord ? letter.address.partitionId : letter.address.group;
    if (const auto earlier = m_lists.constFind(partition); earlier == m_lists.cend())
        m_lists.insert(partition, list);
    else if (!keepsOrder)
        m_unordered.insert(to.queue);
    else
        m_lacksPositions = *earlier != list || (isRecord && !letter.sourceQueue.isEmpty());
}

void OrderCheck::checkRedrives(const CheckedMessage &message, std::optional<size_t> key)
{
    const bool isCounted = plan().pace.keepOrder && !context().isRestore(message)
        && (can().deadLetterQueues || !context().readings->redrives.value_or(QHash<LetterKey, int>()).isEmpty());
    const auto *place = isCounted ? context().places.of(message.letter()) : nullptr;
    const int redrives = place ? knownRedrives(place->original) : isCounted ? context().redrivesOf(message) : 0;
    m_rows[message.row].redrives = quint8(redrives);
    if (key) {
        const auto earlier = m_redrivesOfKey.constFind(*key);
        m_sharingKey += earlier == m_redrivesOfKey.cend() ? 0 : 1;
        if (earlier != m_redrivesOfKey.cend() && *earlier != redrives)
            m_afterRedrive.sameKey.afterRedrive.push_back(message.row);
        m_redrivesOfKey.insert(*key, redrives);
    }
    if (!isCounted)
        return;
    const auto lane = RedriveLanes::partitionOf(message.letter());
    if (m_redrivesInLane.value(lane, redrives) != redrives)
        m_afterRedrive.sameQueue.afterRedrive.push_back(message.row);
    m_redrivesInLane.insert(lane, redrives);
}

Job<Overtaking> OrderCheck::compareWithLoadedList() const
{
    PreflightReadings &readings = *context().readings;
    const LoadedList &list = context().listed;
    if (std::exchange(readings.coverage, list.coverage) == list.coverage && readings.overtakesListed)
        return *readings.overtakesListed;
    return readings.overtakesListed.emplace(
        onWorker([letters = plan().letters, listed = list.entries, order = RedriveLanes::orderOf(can()),
                  places = context().places] { return Overtaking::inList(letters, *listed, order, places); }));
}

QCoro::Task<> OrderCheck::findOvertaken()
{
    const LoadedList &list = context().listed;
    const auto presence = context().readings->presence;
    const bool isPush = plan().action == RedriveAction::Push;
    const bool isFreeToRead = can().reading == ReadEffect::None;
    bool isIncomplete = false;
    // Nothing else reads the DLQ for a push, whose messages may still be in it.
    if (const DeadLetter first = plan().letters.front();
        isPush && !list.entries && isFreeToRead && !first.address.partitionId.isEmpty()) {
        const auto found
            = co_await presence->lookUp(context().broker, first, PreflightContext::readingAge, Redriver::listTimeout);
        isIncomplete = !found && found.error().kind != ErrorKind::NotFound;
    }
    const auto read = presence->overtakeChecks();
    Overtaking found;
    if (read.empty() && list.entries) {
        const auto shared = compareWithLoadedList();
        co_await shared.end();
        found.merge(shared.result());
    }
    const bool hasOnlyResults = read.empty() && plan().letters.foundAt();
    const auto queues = hasOnlyResults && can().listsInQueueOrder ? context().readings->queues : std::nullopt;
    bool inDlq = false;
    bool hasGaps = false;
    co_await onWorker([&] {
        for (const auto &check : read)
            found.merge(check->result(plan().letters));
        inDlq = !found.isEmpty();
        const Finding::Rows behindGaps = queues ? rowsBehindGaps(plan().letters, *queues) : Finding::Rows();
        hasGaps = !behindGaps.empty();
        found.merge({.sameQueue = {.certain = behindGaps}});
        found.merge(m_afterRedrive);
        found.merge(m_withinPlan.result(plan().letters));
        found.keepOnly(m_isSent);
    });
    if (found.isUnchecked)
        findings().add(Finding(finding::orderUnchecked)
                           .because(tr("Dead letters of other consumer groups stay, and have no offsets to compare."))
                           .advisesIf(false));
    if (!found.isEmpty())
        co_await narrow(std::move(found), inDlq, hasGaps);

    const auto isPlanned = [this](const LetterEntry &entry) { return entry.key() == plan().letters.anyKey(); };
    const bool isUnlisted = read.empty() && list.entries && list.coverage == LoadedList::Coverage::None && !isFreeToRead
        && plan().pace.keepOrder && !isPush && std::none_of(list.entries->begin(), list.entries->end(), isPlanned);
    const bool isUnread
        = isFreeToRead && context().isPresenceUnchecked && list.coverage != LoadedList::Coverage::Queues;
    isIncomplete |= hasOnlyResults && plan().pace.keepOrder && !findings().contains(finding::overtakes);
    findings().addIf(!findings().hasHarm(finding::overtakes)
                         && (isIncomplete || isUnlisted || isUnread || presence->hasUnreadableRows()),
                     finding::mayOvertake);
}

//! In a queue with a single active consumer, all messages are in one order.
QCoro::Task<> OrderCheck::findSingleConsumers(Overtaking *found)
{
    const auto bySource = co_await onWorker([this, found] { return found->bySource(plan().letters); });
    const QStringList names = bySource.keys();
    std::vector<Queue> sources;
    if (broker())
        sources = (co_await broker()->queuesNamed(names)).value_or(sources);
    for (const Queue &source : sources) {
        if (source.hasSingleActiveConsumer)
            found->merge({.sameKey = bySource.value(source.name).sameQueue});
    }
}

//! Null if they cannot be read. The first read has kept no payloads, since it rarely needs them.
QCoro::Task<std::shared_ptr<const EntryList>> OrderCheck::relatedInDlqs(std::shared_ptr<const SubjectOrder> subjects)
{
    const LoadedList &list = context().listed;
    const auto presence = context().readings->presence;
    if (list.entries && (!presence->hasReadQueues() || list.coverage == LoadedList::Coverage::Queues))
        co_return std::as_const(list.entries);
    if (can().reading != ReadEffect::None)
        co_return std::make_shared<const EntryList>(presence->orderedLetters());
    const auto related = std::make_shared<EntryList>();
    const auto filter = [subjects](const LetterEntry &entry) {
        return subjects->isRelated(entry) ? DlqScan::Match::Yes : DlqScan::Match::No;
    };
    for (const QString &dlq : subjects->dlqs()) {
        DlqScan scan(broker(),
                     {.query = {.queue = dlq},
                      .ahead = ReadAhead::Allowed,
                      .filter = filter,
                      .isWanted = [stop = context().stop.get_token()] { return !stop.stop_requested(); }});
        while (const auto entries = co_await scan.nextEntries())
            std::ranges::copy(*entries, std::back_inserter(*related));
        if (!scan.outcome().reachedLastPage())
            co_return nullptr;
    }
    co_return related;
}

QCoro::Task<> OrderCheck::narrow(Overtaking found, bool inDlq, bool hasGaps)
{
    if (can().listsInQueueOrder)
        co_await findSingleConsumers(&found);
    // A resumed run without its payloads has had its messages compared at the start.
    if (plan().payloadsAtBroker)
        found.merge({.sameQueue = std::exchange(found.sameKey, {})});
    SubjectOrder::Input input{
        .messages = {m_decrypted.isEmpty() ? plan().letters : plan().letters.withReplaced(m_decrypted), plan().whole},
        .rows = std::move(m_rows),
        .order = RedriveLanes::orderOf(can()),
        .places = context().places,
        .decoder = MessageDecoder::of(broker()),
        .haveKeys = !m_redrivesOfKey.isEmpty(),
        .stop = context().stop.get_token()};
    const auto subjects = co_await onWorker([&input] { return std::make_shared<SubjectOrder>(std::move(input)); });
    std::shared_ptr<const EntryList> related;
    if (inDlq && !subjects->dlqs().isEmpty())
        related = co_await relatedInDlqs(subjects);
    const auto bySource = co_await onWorker([&] {
        if (related)
            subjects->compare(*related);
        return subjects->narrow(std::move(found), !hasGaps && (related || !inDlq)).bySource(plan().letters);
    });
    for (const auto &[source, overtaking] : bySource.asKeyValueRange())
        describe(source, overtaking, MessageNamer::titleOf(subjects->fieldOf(source)));
}

void OrderCheck::describe(const QString &source, const Overtaking &found, const QString &field)
{
    const auto add = [&](const FindingType &type, const Finding::Rows &harmed, const Finding::Rows &others) {
        const bool isHarm = !harmed.empty();
        if (isHarm || !others.empty())
            findings().add(Finding::about(type, isHarm ? harmed : others).concerning(source).harmsIf(isHarm));
    };
    Overtaking harm{.sameKey = found.sameKey};
    harm.merge({.sameKey = {.afterRedrive = found.sameSubject.afterRedrive}});
    if (!can().listsInQueueOrder)
        harm.merge({.sameKey = {.certain = found.sameSubject.certain}});
    else if (!found.sameSubject.certain.empty())
        findings().add(
            Finding::about(finding::olderRecord, found.sameSubject.certain, {source, field}).concerning(source));
    add(finding::overtakes, harm.sameKey.certain, found.sameQueue.certain);
    add(finding::orderAfterRedrive, harm.sameKey.afterRedrive, found.sameQueue.afterRedrive);
}

//! The message groups of a standard queue have no order.
QCoro::Task<> OrderCheck::findUnordered()
{
    QHash<QString, bool> &isStandard = context().readings->isStandard;
    const bool hasQueueTypes = can().deadLetterQueues && !can().numbersPartitions && !can().listsInQueueOrder;
    for (const QString &queue : std::as_const(m_unordered)) {
        if (hasQueueTypes && broker() && !isStandard.contains(queue)) {
            const QStringList names{queue};
            const auto found = co_await broker()->queuesNamed(names);
            isStandard.insert(queue, found && isStandardQueue(*found, queue));
        }
        if (!isStandard.value(queue))
            findings().add(Finding(finding::unordered, m_sharingKey).advisesIf(m_sharingKey > 0 || hasQueueTypes));
    }
}

QCoro::Task<> OrderCheck::finish()
{
    if (!std::ranges::contains(m_isSent, true))
        co_return;
    findings().addIf(m_reusesOffsets,
                     Finding(finding::orderUnchecked, m_sharingKey)
                         .because(tr("Source offsets were reused, as after a topic is recreated."))
                         .advisesIf(m_sharingKey > 0));
    findings().addIf(
        m_lacksPositions,
        Finding(finding::orderUnchecked).because(tr("The messages have no source offsets.")).advisesIf(false));
    co_await findUnordered();
    co_await findOvertaken();
}

} // namespace dlo
