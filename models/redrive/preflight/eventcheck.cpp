// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/eventcheck.h"

#include "core/displaytime.h"
#include "letters/names/nameguess.h"
#include "letters/names/namevalue.h"
#include "redrive/preflight/eventid.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

struct Identification
{
    FieldPath field = {}; //!< empty if the messages have none
    bool hasEventIds = false;
};

//! For a worker.
Identification identificationOf(const std::vector<DeadLetter> &messages, bool hasKeys, const MessageDecoder &decoder)
{
    const auto first = messages | std::views::take(NameGuess::sampleSize);
    const auto sample = LetterEntry::ofAll({first.begin(), first.end()});
    const MessageNamer namer(decoder);
    namer.learn(sample);
    auto field = namer.fieldOf(sample.front());
    // A generated ID is no good as a name, but may still be that of an entity.
    FieldReader reader(sample.front(), decoder);
    if (const auto id = FieldPath::parse(QStringLiteral("/id"));
        !field && !hasKeys && id && !nameValue(reader, *id).bytes.isEmpty())
        field = *id;
    return {field.value_or(FieldPath()), !eventIdOf(messages.front(), decoder).isEmpty()};
}

//! Empty unless it has a key that is short text.
QString keyTextOf(const DeadLetter &message)
{
    constexpr qsizetype longestShown = 80;
    const auto row = std::ranges::find(message.headers, recordKeyRow, &Header::name);
    const QByteArray key = row == message.headers.end() ? QByteArray() : row->value.value_or(QByteArray());
    const QString text = key.size() <= longestShown && key.isValidUtf8() ? QString::fromUtf8(key) : QString();
    return std::ranges::all_of(text, [](QChar each) { return each.isPrint(); }) ? text : QString();
}

} // namespace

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
    constexpr qsizetype mostKept = 50'000;
    constexpr qsizetype mostBytes = 128 << 20;
    if (!message.isSent())
        return;
    addPair(message);
    if (context().isRestore(message))
        return;
    Planned &planned = m_planned[message.queue()];
    if (m_kept >= mostKept || m_keptBytes >= mostBytes) {
        planned.isComplete = false;
        return;
    }
    DeadLetter &event = planned.messages->emplace_back(message.letter());
    if (const OutgoingMessage &content = message.message.content; message.request.pushes()) {
        event.headers = content.headers; // with the key that it is sent with
        if (content.isUnwrapped)
            event.payload = Slice::of(content.unedited);
    }
    planned.rows.push_back(message.row);
    planned.hasKeys = planned.hasKeys || std::ranges::contains(event.headers, recordKeyRow, &Header::name);
    ++m_kept;
    m_keptBytes += event.payload.size();
}

QCoro::Task<std::shared_ptr<const SourceEvents>> EventCheck::sourceEventsOf(QString queue, const Planned *planned)
{
    const auto readings = context().readings;
    if (broker() && broker()->sourceHistory() && !readings->sourceEvents.contains(queue)) {
        auto events = co_await broker()->sourceHistory()->read(queue, planned->messages);
        readings->sourceEvents.insert(queue, std::make_shared<const SourceEvents>(std::move(events)));
    }
    co_return readings->sourceEvents.value(queue);
}

QCoro::Task<> EventCheck::checkQueue(QString queue, const Planned *planned)
{
    const auto past = co_await context().pastActions();
    if (planned->messages->empty() || !broker())
        co_return findings().add(Finding(finding::newerUnchecked, 0, {queue}));
    EventComparison::Input input{.queue = queue,
                                 .planned = planned->messages.get(),
                                 .decoder = MessageDecoder::of(broker()),
                                 .past = past.get(),
                                 .places = context().places};
    auto guessing
        = QtConcurrent::run([&] { return identificationOf(*planned->messages, planned->hasKeys, input.decoder); });
    const Identification identification = co_await qCoro(guessing).takeResult();
    input.field = identification.field;
    const bool haveSubjects = input.field != FieldPath() || planned->hasKeys;
    std::shared_ptr<const SourceEvents> source;
    if (haveSubjects || identification.hasEventIds)
        source = co_await sourceEventsOf(queue, planned);
    input.source = source.get();
    if (can().listsInQueueOrder) // elsewhere, OrderCheck warns by partition or key
        input.dlq = context().listed.entries;
    auto comparing = QtConcurrent::run([&input, letters = plan().letters] {
        if (input.dlq)
            input.selection = std::make_shared<const Selection>(letters);
        return EventComparison::compare(input);
    });
    const auto found = co_await qCoro(comparing).takeResult();
    co_await describe(queue, planned, input.field, found);

    const bool isComplete = planned->isComplete && found.isComplete && source && source->isComplete;
    const bool keepsNothing = broker() && !broker()->sourceHistory() && past->isComplete;
    if (haveSubjects && !isComplete) {
        findings().add(
            Finding(finding::newerUnchecked, 0, {queue})
                .because(keepsNothing ? tr("The broker keeps no processed messages, so only the journal was compared.")
                                      : QString()));
    }
    if (source && source->isCompacted)
        findings().add(Finding(finding::compacted, 0, {queue}).harmsIf(!isComplete));
}

QCoro::Task<QString> EventCheck::labelOf(DeadLetter message)
{
    const MessageNamer namer
        = context().namer.value_or(MessageNamer(MessageDecoder::of(broker()), {}, MessageNamer::Decrypted::Omitted));
    const std::vector<DeadLetter> one{std::move(message)};
    co_return (co_await nameOnWorker(namer, one)).front().label();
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
    if (!found.repeated.empty()) {
        const QString name = co_await labelOf((*planned->messages)[found.repeated.front()]);
        std::ranges::copy(rowsOf(found.repeated), std::back_inserter(m_repeated));
        m_repeatEvidence = found.timesPlanned > 1
            ? tr("For example, the same event for %1 is selected %Ln time(s).", nullptr, found.timesPlanned).arg(name)
            : tr("For example, “%1” has had the same event for %2.").arg(queue, name);
    }
    const QSet<quint32> sent = found.early.empty() ? QSet<quint32>() : QSet(planned->rows.begin(), planned->rows.end());
    Finding::Rows early;
    for (const std::size_t row : found.early) {
        if (sent.contains(quint32(row)))
            early.push_back(quint32(row));
    }
    if (!early.empty())
        findings().add(
            Finding::about(finding::olderRecord, std::move(early), {queue, MessageNamer::titleOf(field.text())}));
    if (found.outdated.empty())
        co_return;
    const DeadLetter &example = (*planned->messages)[found.outdated.front()];
    QString name = found.isByField ? QString() : keyTextOf(example);
    if (name.isEmpty())
        name = co_await labelOf(example);
    const EpochMs at = clockOf(broker()).toLocal(found.newerAt.value_or(0));
    const QString evidence = found.newerAt ? tr("For example, %1 has a newer event from %2.")
                                                 .arg(name, DisplayTime::dateTime(at) + u' ' + DisplayTime::zoneName())
                                           : tr("For example, %1 has a newer event.").arg(name);
    const QString subject = found.isByField ? MessageNamer::titleOf(field.text()) : tr("key", "of a Kafka record");
    findings().add(Finding::about(finding::newerRecord, rowsOf(found.outdated), {queue, subject}).because(evidence));
}

QCoro::Task<> EventCheck::finish()
{
    for (const auto &[queue, planned] : m_planned)
        co_await checkQueue(queue, &planned);
    if (!m_repeated.empty())
        findings().add(Finding::about(finding::originalAndCopy, std::move(m_repeated)).because(m_repeatEvidence));
}

} // namespace dlo
