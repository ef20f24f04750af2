// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/eventcheck.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "redrive/verification/eventid.h"

#include <algorithm>

namespace dlo {

namespace {

//! For a worker.
bool hasEventId(const LetterEntry &message, const MessageDecoder &decoder)
{
    FieldReader reader(message, decoder);
    return !eventIdOf(reader).isEmpty();
}

//! Empty unless it has a key that is short text.
QString keyTextOf(const DeadLetter &message)
{
    constexpr qsizetype longestShown = 80;
    const QByteArray key = recordKeyOf(message);
    const QString text = key.size() <= longestShown && key.isValidUtf8() ? QString::fromUtf8(key) : QString();
    return std::ranges::all_of(text, [](QChar each) { return each.isPrint(); }) ? text : QString();
}

} // namespace

bool EventCheck::mayRepeat(const CheckedMessage &message) const
{
    return plan().action == RedriveAction::Push
        || (!plan().removeOriginal && plan().to && message.queue() != message.letter().home().queue);
}

void EventCheck::addPair(const CheckedMessage &message)
{
    const DeadLetter &letter = message.letter();
    if (plan().action == RedriveAction::Republish
        && m_pairs.add(letter, message.queue(), message.message.item.transactionId, can()))
        m_repeated.push_back(message.row);
    if (letter.protection == Protection::DecryptedByBroker && letter.messageId.isEmpty()
        && m_pairs.addDecrypted(letter, message.request.payload))
        m_repeated.push_back(message.row);
}

void EventCheck::add(const CheckedMessage &message)
{
    if (!message.isSent() || context().isRestore(message))
        return;
    m_mayRepeat[message.row] = mayRepeat(message);
    if (!m_mayRepeat[message.row])
        addPair(message);
    const DeadLetter &letter = message.letter();
    const OutgoingMessage &content = message.message.content;
    const bool pushes = message.request.pushes();
    const std::vector<Header> &headers = pushes ? content.headers : letter.headers;
    Planned &planned = m_planned[message.queue()];
    planned.rows.push_back(message.row);
    if (std::ranges::contains(headers, recordKeyRow, &Header::name))
        planned.withKeys.push_back(message.row);
    const QString &from = letter.address.queue;
    if (const auto &preview = context().preview;
        from != message.queue() && preview && preview->isFedBy(from, message.queue()))
        m_routed[{from, message.queue()}].push_back(message.row);
    const bool isRecovered = letter.bodyNotKept && letter.payload.isPresent();
    const auto decrypted = isRecovered ? letter : context().decryptedLetter(message);
    if (!decrypted && !(pushes && (content.isUnwrapped || content.restoresKey || message.request.headers)))
        return;
    DeadLetter &sent = *m_asSent.insert(message.row, decrypted.value_or(letter));
    sent.headers = headers;
    if (content.isUnwrapped)
        sent.payload = Slice::of(content.unedited);
    else if (plan().whole && !decrypted)
        sent.payload = {};
}

QCoro::Task<std::shared_ptr<const SourceEvents>> EventCheck::readSource(EventComparison::Input input,
                                                                        const EventComparison *comparison)
{
    const auto source = std::make_shared<SourceEvents>(input.field);
    if (!broker())
        co_return source;
    SourceHistory::Request request{.queue = input.queue,
                                   .failedCount = input.planned.size(),
                                   .failed = [&input](std::size_t at) { return input.planned[at]; },
                                   .take
                                   = [&](const std::vector<SourceEvent> &page) { comparison->keep(page, *source); },
                                   .progressed = [this](qint64 read) { context().noteSourceRead(read); },
                                   .stop = input.stop};
    source->outcome = co_await broker()->sourceHistory()->read(std::move(request));
    if (!input.stop.stop_requested())
        context().readings->sourceEvents.insert(input.queue, source);
    co_return source;
}

QCoro::Task<> EventCheck::checkQueue(QString queue, const Planned *planned)
{
    const auto past = co_await context().pastActions();
    if (!broker())
        co_return;
    const bool keepsEvents = broker()->sourceHistory() != nullptr;
    const bool hasKeys = !planned->withKeys.empty();
    std::shared_ptr<const SourceEvents> source = context().readings->sourceEvents.value(queue);
    EventComparison::Input input{.queue = queue,
                                 .planned = planned->messages,
                                 .decoder = MessageDecoder::of(broker()),
                                 .past = past.get(),
                                 .places = context().places,
                                 .stop = context().stop.get_token()};
    const auto comparison = co_await onWorker([&] {
        input.field = source ? source->field : identifyingField(input.planned, hasKeys, input.decoder);
        input.hasSource = keepsEvents
            && (hasKeys || input.field != FieldPath() || hasEventId(input.planned.entry(0), input.decoder));
        return std::make_shared<EventComparison>(input);
    });
    if (!source && input.hasSource)
        source = co_await readSource(input, comparison.get());
    if (!broker())
        co_return;
    auto found = co_await onWorker([&] { return comparison->compare(source ? *source : SourceEvents()); });
    co_await describe(queue, planned, input.field, std::move(found));

    const SourceHistory::Outcome read = source ? source->outcome : SourceHistory::Outcome();
    if (read.hasGivenUp && !read.hasFailed) {
        Finding::Rows unread = co_await onWorker([&] {
            Finding::Rows rows;
            for (std::size_t at = 0; at < planned->rows.size(); ++at) {
                if (read.unreadPartitions.isEmpty()
                    || read.unreadPartitions.contains(planned->messages.letters[at].home().partition))
                    rows.push_back(planned->rows[at]);
            }
            return rows;
        });
        if (!unread.empty())
            findings().add(
                Finding::about(finding::newerUnread, std::move(unread), {queue}).concerning(planned->destination));
    } else if ((hasKeys || input.field != FieldPath()) && !read.isComplete) {
        const QString onlyJournal = tr("The broker keeps no processed messages, so only the journal was compared.");
        findings().add(Finding(finding::newerUnchecked, 0, {queue}).because(keepsEvents ? QString() : onlyJournal));
    }
    if (read.hasFailed)
        findings().addRows(finding::checkFailed, planned->rows, {queue});
    if (read.isCompacted && hasKeys)
        findings().add(
            Finding::about(finding::compacted, planned->withKeys, {queue}).concerning(queue).harmsIf(!read.isComplete));
}

QCoro::Task<QString> EventCheck::labelOf(const Planned *planned, std::size_t at)
{
    const MessageNamer namer
        = context().namer.value_or(MessageNamer(MessageDecoder::of(broker()), {}, MessageNamer::Decrypted::Omitted));
    co_return co_await onWorker([&] { return namer.nameOf(planned->messages[at]).label(); });
}

QCoro::Task<> EventCheck::describe(QString queue, const Planned *planned, FieldPath field,
                                   EventComparison::Result found)
{
    const auto rowsOf = [planned](const std::vector<std::size_t> &indexes) {
        Finding::Rows rows;
        std::ranges::transform(indexes, std::back_inserter(rows),
                               [planned](std::size_t at) { return planned->rows[at]; });
        return rows;
    };
    std::erase_if(found.repeated, [&](std::size_t at) { return m_mayRepeat[planned->rows[at]]; });
    if (!found.repeated.empty()) {
        const QString name = co_await labelOf(planned, found.repeated.front());
        std::ranges::copy(rowsOf(found.repeated), std::back_inserter(m_repeated));
        m_repeatEvidence = found.timesPlanned > 1
            ? tr("For example, the same event for %1 is selected %Ln time(s).", nullptr, found.timesPlanned).arg(name)
            : tr("For example, “%1” has had the same event for %2.").arg(queue, name);
    }
    if (found.outdated.empty())
        co_return;
    const DeadLetter example = planned->messages.letters[found.outdated.front()];
    QString name = found.isByField ? QString() : keyTextOf(example);
    if (name.isEmpty())
        name = co_await labelOf(planned, found.outdated.front());
    const EpochMs at = clockOf(broker()).toLocal(found.newerAt.value_or(0));
    const QString evidence = found.newerAt ? tr("For example, %1 has a newer event from %2.")
                                                 .arg(name, DisplayTime::dateTime(at) + u' ' + DisplayTime::zoneName())
                                           : tr("For example, %1 has a newer event.").arg(name);
    const QString subject = found.isByField ? MessageNamer::titleOf(field.text()) : tr("key", "of a Kafka record");
    const Finding::Rows outdated = rowsOf(found.outdated);
    if (!m_routed.empty())
        m_outdated += QSet(outdated.begin(), outdated.end());
    findings().add(Finding::about(finding::newerRecord, outdated, {queue, subject})
                       .because(evidence)
                       .concerning(planned->destination));
}

QCoro::Task<> EventCheck::checkReadingQueue(QString queue, QString destination, Finding::Rows rows,
                                            PlannedLetters asSent)
{
    Planned planned{.rows = std::move(rows), .destination = std::move(destination)};
    co_await onWorker([&] {
        std::erase_if(planned.rows, [this](quint32 row) { return m_outdated.contains(row); });
        std::vector<DeadLetter> letters;
        for (const quint32 row : planned.rows)
            letters.emplace_back(asSent[row]).sourceQueue.clear();
        planned.messages = {std::move(letters), plan().whole};
    });
    if (!planned.rows.empty())
        co_await checkQueue(queue, &planned);
}

QCoro::Task<> EventCheck::finish()
{
    const PlannedLetters asSent = plan().letters.withReplaced(std::move(m_asSent));
    for (auto &[queue, planned] : m_planned) {
        planned.messages = {asSent.only(planned.rows), plan().whole};
        planned.destination = queue;
        co_await checkQueue(queue, &planned);
    }
    for (const auto &[route, rows] : m_routed)
        co_await checkReadingQueue(route.first, route.second, rows, asSent);
    if (!m_routed.empty()) { // both queues may show the same repeat
        std::ranges::sort(m_repeated);
        m_repeated.erase(std::ranges::unique(m_repeated).begin(), m_repeated.end());
    }
    if (!m_repeated.empty())
        findings().add(Finding::about(finding::originalAndCopy, std::move(m_repeated)).because(m_repeatEvidence));
}

} // namespace dlo
