// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenclient.h"

#include "base/core/writeconnections.h"
#include "brokers/dlqscan.h"
#include "brokers/queen/queenblockages.h"
#include "brokers/curlcommand.h"
#include "brokers/queen/queenchange.h"
#include "brokers/queen/queencounts.h"
#include "brokers/queen/queenfailurefinder.h"
#include "brokers/queen/queenheaders.h"
#include "brokers/queen/queenlists.h"
#include "brokers/queen/queenmergedreader.h"
#include "brokers/queen/queenprobe.h"
#include "brokers/queen/queenprogressreader.h"
#include "brokers/queen/queenpush.h"
#include "brokers/queen/queenreader.h"
#include "brokers/queen/queenrouting.h"
#include "brokers/queen/queenstored.h"
#include "base/core/job.h"
#include "brokers/queen/queenoptions.h"
#include "brokers/queen/queenpreview.h"
#include "brokers/queen/queentraces.h"
#include "base/core/errorcode.h"
#include "brokers/adaptererrors.h"
#include "brokers/messageidentity.h"
#include "brokers/queen/queenlog.h"
#include "brokers/queen/queensources.h"

#include <QPointer>
#include <QScopeGuard>

#include <algorithm>
#include <chrono>
#include <stop_token>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

using adapter::rejected;

constexpr std::chrono::seconds optionsTimeout{15};

//! The payload was left out of a plan or the journal, and the broker's row should still have it.
bool needsListedPayload(const DeadLetter &letter)
{
    return !letter.payload.isPresent() && !letter.bodyNotKept && !letter.rowId.isEmpty();
}

Error notAddressable(Permission permission)
{
    return rejected(permission.reason == Reason::PartitionReclaimed ? u"partition-reclaimed"_s
                                                                    : codeName(ErrorCode::CannotBeAddressed));
}

} // namespace

QueenClient::QueenClient(const BrokerEndpoint &endpoint, PageSize pageSize, QObject *parent)
    : Broker(parent)
    , m_link(endpoint)
    , m_pageSize(pageSize)
{
    connect(&m_link.http(), &HttpClient::exchanged, this, &Broker::exchanged);
    connect(&m_link.http(), &HttpClient::clockSampled, this,
            [this](const ClockSample &sample) { m_queenClock.observeServer(sample); });
    connect(&m_link, &QueenLink::infoChanged, this, &Broker::infoChanged);
}

QueenClient::~QueenClient()
{
    m_link.close();
}

void QueenClient::close()
{
    m_link.close();
}

Result<void> QueenClient::setTls(const TlsOptions &options)
{
    return m_link.http().setTls(options);
}

QCoro::Task<Result<BrokerInfo>> QueenClient::probe()
{
    const QPointer<QueenLink> link(&m_link);
    const auto hidden = m_link.auth().hidden();
    auto probed = co_await probeQueen(&m_link);
    if (!probed || !QueenLink::isOpen(link))
        co_return fail(probed ? closedError() : hidden->redacted(probed.error()));
    auto readingLimit = readRemovalLimit(&m_link, probed->generation);
    const auto identity = co_await m_link.identify();
    const int removalLimit = co_await readingLimit;
    if (!identity || !QueenLink::isOpen(link))
        co_return fail(identity.error_or(closedError()));
    probed->info.identity = *identity;
    probed->info.capabilities.removalsAtOnce = removalLimit;
    if (removalLimit != m_link.info().capabilities.removalsAtOnce)
        m_removalTurns = removalLimit > 0 ? std::make_shared<Turns>(removalLimit) : nullptr;
    m_popper->forgetRefusal();
    m_link.setProbed(probed->generation, probed->info);
    co_await m_queenClock.measure();
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    co_return BrokerInfo(info());
}

QCoro::Task<Result<std::vector<Queue>>> QueenClient::queues()
{
    return m_catalogue.queues();
}

QCoro::Task<Result<std::vector<Queue>>> QueenClient::queuesNamed(QStringList names)
{
    return m_catalogue.queuesNamed(std::move(names));
}

//! The settings and routes of a list from the last few seconds. Its counts may lack hidden queues.
QCoro::Task<Result<std::vector<Queue>>> QueenClient::cachedQueues(QStringList names, EpochMs /*since*/)
{
    co_return (co_await m_catalogue.recentList()).transform([&names](QueueRows rows) {
        std::erase_if(rows.queues, [&names](const Queue &queue) { return !names.contains(queue.name); });
        return std::move(rows.queues);
    });
}

QCoro::Task<Result<QueueRole>> QueenClient::role(QString queue)
{
    co_return (co_await m_catalogue.checkListable(std::move(queue))).transform([] { return QueueRole::DeadLetter; });
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> QueenClient::groups()
{
    return fetchGroups(&m_link);
}

QCoro::Task<Result<std::vector<PartitionLag>>> QueenClient::partitionLags(QString queue, QString group)
{
    const auto url = m_link.paths().group(group);
    if (!url)
        co_return fail({.kind = ErrorKind::RouteMissing});
    const auto parse
        = [queue](const QByteArray &body, Generation generation) { return readCursors(body, queue, generation); };
    const HttpRequest request{.url = *url, .timeout = std::chrono::seconds(30)};
    const auto cursors = co_await m_link.get(std::nullopt, request, parse, &hasCursors);
    if (!cursors)
        co_return fail(cursors.error());
    std::vector<PartitionLag> lags;
    for (const auto &[partition, cursor] : cursors->asKeyValueRange())
        lags.push_back({partition, cursor.lag});
    co_return lags;
}

std::shared_ptr<BlockageProbe> QueenClient::blockageProbe()
{
    return makeBlockageProbe(&m_link);
}

std::shared_ptr<FailureFinder> QueenClient::failureFinder()
{
    return std::make_shared<QueenFailureFinder>(*this, &m_link);
}

std::shared_ptr<ProgressReader> QueenClient::progressReader()
{
    return std::make_shared<QueenProgressReader>(&m_link, clock());
}

QCoro::Task<Result<std::vector<DepthReading>>> QueenClient::depth()
{
    m_queenClock.refresh(); // the poll does not wait for it
    return m_catalogue.depth();
}

QCoro::Task<std::optional<std::chrono::seconds>> QueenClient::dedupWindow(QString queue)
{
    // The C++ broker has no window, and before 1.6 the options of a queue are not told (queen-http.md 6.1 and 7.1).
    const bool told = m_link.generation() == Generation::Rust16 || m_link.generation() == Generation::Raft;
    const auto url = isAtLeast27(info()) ? m_link.paths().queueSummary(queue) : m_link.paths().queue(queue);
    if (!told || !url)
        co_return std::nullopt;
    const auto window = co_await m_link.get(
        std::nullopt, {.url = *url, .timeout = optionsTimeout},
        [queue](const QByteArray &body, Generation) -> Result<std::optional<std::chrono::seconds>> {
            return readDedupWindow(body, queue);
        });
    co_return window.value_or(std::nullopt);
}

//! 0.15 ignores the options (queen-http.md 7.1).
QCoro::Task<Result<bool>> QueenClient::mayDropFailures(QString queue)
{
    const auto url = m_link.paths().queueSummary(queue);
    if (!url || m_link.generation() == Generation::Cpp015)
        co_return false;
    if (const auto listed = m_catalogue.dropsFailures(queue))
        co_return *listed;
    const auto drops = co_await m_link.get(std::nullopt, {.url = *url, .timeout = optionsTimeout}, &readDropsFailures);
    co_return !drops && drops.error().kind == ErrorKind::NotFound ? Result<bool>(false) : drops;
}

std::shared_ptr<LetterReader> QueenClient::read(LetterQuery query, ReadAhead ahead)
{
    const auto open = [this, ahead](LetterQuery listed) -> std::shared_ptr<LetterReader> {
        return std::make_shared<QueenReader>(&m_link, &m_encryption, &m_catalogue.counter(), std::move(listed),
                                             m_pageSize, ahead, LetterCursor(), failureRules());
    };
    if (!query.queue || !hasHiddenQueues(info()))
        return open(std::move(query));
    return std::make_shared<QueenMergedReader>(&m_link, &m_catalogue, std::move(query), open);
}

QCoro::Task<Result<LetterPage>> QueenClient::letters(LetterQuery query, LetterCursor cursor)
{
    return std::make_shared<QueenReader>(&m_link, &m_encryption, &m_catalogue.counter(), std::move(query), m_pageSize,
                                         ReadAhead::None, std::move(cursor))
        ->next();
}

QCoro::Task<Result<DeadLetter>> QueenClient::withListedPayload(DeadLetter letter)
{
    LetterQuery query{.queue = letter.address.queue};
    if (!letter.address.group.isEmpty())
        query.group = letter.address.group;
    const auto key = letter.key();
    DlqScan scan(this, {.query = query});
    while (const auto rows = co_await scan.next()) {
        if (const auto row = std::ranges::find(*rows, key, &DeadLetter::key); row != rows->end()) {
            letter.payload = row->payload.isPresent() ? Slice::of(row->payload.bytes()) : Slice();
            letter.bodyNotKept = row->bodyNotKept;
            letter.protection = row->protection;
            letter.protectionAssumed = row->protectionAssumed;
            break;
        }
    }
    if (const auto &error = scan.outcome().error)
        co_return fail(*error);
    co_return letter;
}

QCoro::Task<Result<DeadLetter>> QueenClient::details(DeadLetter letter)
{
    const auto url = addressable(letter) ? m_link.paths().message(letter) : std::nullopt;
    if (!url)
        co_return letter;
    // Rows of 1.x have no message id, so only the row itself can say which payload is this letter's.
    const bool listFirst = needsListedPayload(letter) && letter.messageId.isEmpty();
    if (listFirst) {
        auto listed = co_await withListedPayload(std::move(letter));
        if (!listed)
            co_return listed;
        letter = std::move(*listed);
    }
    auto whole = co_await m_link.get(std::nullopt, {.url = *url}, [letter](QByteArray body, Generation generation) {
        return readDetails(std::move(body), letter, generation);
    });
    // A dead letter outlives its message in 1.x and 2.x: then the list row is all there is.
    if (!whole && whole.error().kind == ErrorKind::NotFound)
        whole = std::move(letter);
    if (!whole)
        co_return whole;
    if (!listFirst && needsListedPayload(*whole))
        co_return co_await withListedPayload(std::move(*whole));
    // That route finds the oldest message with the transaction ID, which may be another one.
    if (whole->bodyNotKept && !whole->payload.isPresent() && timeInId(whole->messageId)) {
        const auto stored = co_await storedWithId(*whole);
        if (isCancelled(stored))
            co_return fail(stored.error());
        if (stored && !stored->empty() && stored->front().enqueuedAt < QueenLog::pushOf(*whole).until
            && (stored->size() == 1 || stored->at(1).enqueuedAt > whole->failedAt)) {
            whole->payload = stored->front().payload;
            whole->protection = stored->front().protection;
            whole->headers = stored->front().headers;
        }
    }
    if (const auto marked = co_await m_encryption.mark({&*whole, 1}); !marked)
        co_return fail(marked.error());
    co_return whole;
}

QCoro::Task<Result<std::vector<DeadLetter>>> QueenClient::storedWithId(DeadLetter letter)
{
    auto stored = co_await readStoredWithId(&m_link, std::move(letter));
    if (!stored)
        co_return stored;
    if (const auto marked = co_await m_encryption.mark(*stored); !marked)
        co_return fail(marked.error());
    co_return stored;
}

QCoro::Task<Result<QStringList>> QueenClient::sourcesOf(QString queue, std::vector<DeadLetter> letters)
{
    auto listed = co_await m_catalogue.recentList();
    if (!listed)
        co_return fail(listed.error());
    co_return co_await findSources(&m_link, *std::move(listed), std::move(queue), std::move(letters));
}

QCoro::Task<Result<bool>> QueenClient::isStored(DeadLetter letter)
{
    co_return (co_await m_popper->locate(std::move(letter))).transform([](const auto &message) {
        return message.has_value();
    });
}

QCoro::Task<std::vector<StoredPayloads::Payload>> QueenClient::readStored(std::vector<DeadLetter> letters)
{
    return m_popper->read(std::move(letters));
}

QCoro::Task<Unreleased> QueenClient::giveBack()
{
    co_await m_popper->finish();
    co_return Unreleased();
}

QCoro::Task<Result<MessageTraces>> QueenClient::traces(DeadLetter letter)
{
    const HttpRequest request{.url = m_link.paths().traces(letter).value_or(QUrl())};
    if (request.url.isEmpty())
        co_return fail(notAddressable(addressable(letter)));
    co_return co_await m_link.get(std::nullopt, request, &readTraces);
}

std::shared_ptr<ActionPreview> QueenClient::preview()
{
    return m_link.generation() == Generation::Raft ? std::make_shared<QueenPreview>(this) : nullptr;
}

QCoro::Task<Result<void>> QueenClient::accepts(Destination to, [[maybe_unused]] qsizetype bytes)
{
    if (const auto code = destinationRefusal(to, m_link.generation()); !code.isEmpty())
        co_return fail(rejected(code));
    co_return Result<void>();
}

QCoro::Task<Result<PushReceipt>> QueenClient::push(PushItem item)
{
    if (const auto code = nameRefusal(item, m_link.generation()); !code.isEmpty())
        co_return fail(rejected(code));
    if (const auto code = headerRefusal(info().capabilities.headers, item.headers); !code.isEmpty())
        co_return fail(rejected(code));
    co_return co_await m_pusher->push(std::move(item));
}

std::shared_ptr<Lease> QueenClient::lease()
{
    return makeDirectLease(this, [this](DeadLetter letter) { return remove(std::move(letter)); });
}

template <typename Send>
std::invoke_result_t<Send> QueenClient::removeInTurn(QString queue, Send send)
{
    if (!m_removalTurns)
        co_return co_await send();
    const QPointer<QueenLink> link(&m_link);
    const auto turns = m_removalTurns;
    co_await Turns::enter(turns);
    const auto leave = qScopeGuard([&turns] { Turns::leave(turns); });
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    auto result = co_await send();
    if (link && m_link.generation() == Generation::Raft)
        m_catalogue.counter().noteRemoval(queue);
    co_return result;
}

QCoro::Task<Result<RemoveReceipt>> QueenClient::remove(DeadLetter letter)
{
    const auto permission = addressable(letter);
    const auto url = permission ? m_link.paths().message(letter) : std::nullopt;
    if (!url)
        co_return fail(notAddressable(permission));
    const auto readReceipt
        = [&](const HttpResponse &response) { return readRemove(response, letter, m_link.generation()); };
    // Not repeatable(): a second delete could remove a row that another group has added at this address meanwhile.
    const auto send = [&] { return m_link.change(Ability::Remove, changeRequest("DELETE", *url), readReceipt); };
    co_return co_await removeInTurn(letter.address.queue, send);
}

//! Whoever asks for the move (queen-http.md 3.2).
QString QueenClient::replayTransactionId(const LetterKey &letter) const
{
    const bool moves = info().capabilities.replay == ReplayKind::AtomicMove;
    return moves && !letter.rowId.isEmpty() ? u"dlq:"_s + letter.rowId : QString();
}

Result<HttpRequest> QueenClient::replayRequest(const DeadLetter &letter, const std::optional<Destination> &to) const
{
    const auto kind = capabilitiesOf(m_link.generation()).replay;
    if (kind == ReplayKind::None)
        return fail(missingAbilityError());
    if (m_link.generation() == Generation::Raft && !letter.address.partition)
        return fail(rejected(u"partition-reclaimed"_s));
    if (letter.bodyNotKept)
        return fail(rejected(u"body-not-kept"_s));
    // The row id names one group's row; the address names the newest of several (queen-http.md 3.2).
    const bool byRow = kind == ReplayKind::AtomicMove && !letter.rowId.isEmpty();
    if (to && !byRow)
        return fail(rejected(u"cannot-replay-elsewhere"_s));
    const auto url = byRow ? m_link.paths().replay(letter.rowId) : m_link.paths().message(letter, "/retry");
    if (!url)
        return fail(rejected(ErrorCode::CannotBeAddressed));
    if (!byRow)
        return changeRequest("POST", *url);
    // A hidden queue or a reading queue takes no messages, so its dead letters go to its source.
    const bool needsSource = m_catalogue.isFiltered(letter.address) || !letter.sourceQueue.isEmpty();
    auto whole = !to && needsSource ? Destination() : to;
    if (whole && whole->queue.isEmpty())
        whole->queue = letter.home().queue;
    if (whole && whole->partition.isEmpty())
        whole->partition = letter.address.partition.value_or(QString());
    if (whole && (whole->queue.isEmpty() || whole->partition.isEmpty()))
        return fail(rejected(u"half-a-destination"_s));
    return repeatable(changeRequest("POST", *url, writeReplay(whole)));
}

QCoro::Task<Result<ReplayReceipt>> QueenClient::replay(DeadLetter letter, std::optional<Destination> to)
{
    const QPointer<QueenLink> link(&m_link);
    const bool namesQueue = to || m_catalogue.isFiltered(letter.address);
    auto receipt = co_await replayOnce(letter, to);
    if (receipt || namesQueue || receipt.error().code != u"reading_queue" || !QueenLink::isOpen(link))
        co_return receipt;
    // Nothing was done. The group may have a filter that no list has shown yet.
    if (!co_await m_catalogue.list())
        co_return receipt;
    if (!m_catalogue.isFiltered(letter.address))
        co_return receipt;
    co_return co_await replayOnce(letter, to);
}

QCoro::Task<Result<ReplayReceipt>> QueenClient::replayOnce(DeadLetter letter, std::optional<Destination> to)
{
    auto request = replayRequest(letter, to);
    if (!request)
        co_return fail(request.error());
    const std::stop_source withdrawal; // like a push, it is queued again by its caller rather than kept waiting
    request->withdrawal = withdrawal.get_token();
    const auto readReceipt = [&](const HttpResponse &response) -> Result<ReplayReceipt> {
        auto receipt = readReplay(response, letter);
        // The journal and plans of release 0.1.0 do not have DeadLetter::bodyNotKept.
        if (!receipt && response.status == 409 && saysBodyNotKept(letter.error))
            return fail(attributedTo(Component::Broker, rejected(u"body-not-kept"_s, receipt.error().serverText)));
        return receipt;
    };
    const auto send = [&] {
        const Destination home = letter.home();
        const Destination into{to && !to->queue.isEmpty() ? to->queue : home.queue,
                               to && !to->partition.isEmpty() ? to->partition : home.partition};
        return m_link.store(to ? Ability::ReplayElsewhere : Ability::Replay, *request, {into}, readReceipt);
    };
    co_return co_await removeInTurn(letter.address.queue, send);
}

// An empty name of a group would be the whole queue in 1.x, and one that nothing has in 2.x (queen-http.md 3.5); and
// what no text can hold would be the name of another queue.
QCoro::Task<Result<PurgeReceipt>> QueenClient::purge(QString queue, std::optional<QString> group)
{
    if (queue.isEmpty() || (group && group->isEmpty()))
        co_return fail(rejected(ErrorCode::EmptyName));
    for (const QString &name : {queue, group.value_or(QString())}) {
        if (name.contains(QChar::ReplacementCharacter) || !name.isValidUtf16())
            co_return fail(rejected(ErrorCode::CannotBeAddressed));
    }
    if (!capabilitiesOf(m_link.generation()).can(Ability::Purge))
        co_return fail(missingAbilityError());
    Result<QueueRows> listed;
    if (isAtLeast27(info()))
        listed = co_await m_catalogue.list();
    if (!listed)
        co_return fail(listed.error());
    const QPointer<QueenLink> link(&m_link);
    PurgeReceipt all{.rows = 0};
    for (const QString &name : listed->withHidden(queue, group)) {
        Result<PurgeReceipt> purged = fail(closedError());
        if (link)
            purged = co_await purgeOne(name, group);
        if (!purged) {
            purged.error().mayHaveHappened |= all.rows != 0; // in part
            co_return purged;
        }
        all.rows = all.rows && purged->rows ? std::optional(*all.rows + *purged->rows) : std::nullopt;
    }
    co_return all;
}

QCoro::Task<Result<PurgeReceipt>> QueenClient::purgeOne(QString queue, std::optional<QString> group)
{
    Query parameters{{"queue", queue}};
    if (group)
        parameters.emplace_back("consumerGroup", *group);
    const HttpRequest request = changeRequest("DELETE", m_link.paths().route("/api/v1/dlq", parameters));
    const auto readReceipt = [&](const HttpResponse &response) { return readPurge(response, queue, group); };
    const auto send = [&] { return m_link.change(Ability::Purge, request, readReceipt); };
    co_return co_await removeInTurn(shownQueue(queue), send);
}

Permission QueenClient::addressable(const DeadLetter &letter) const
{
    if (m_link.generation() == Generation::Raft && !letter.address.partition)
        return {Reason::PartitionReclaimed};
    // Asked of each of a million letters: most ids need no URL to be tried with.
    const auto isPlain = [](const QString &id) {
        return !id.isEmpty() && !id.startsWith(u'.') && std::ranges::all_of(id, [](QChar c) {
            // By a table, since branches on random IDs are mispredicted: the bits of "-.0-9:" and "A-Z_a-z".
            constexpr std::array<quint64, 2> plain{0x07ff'6000'0000'0000, 0x07ff'fffe'87ff'fffe};
            return c.unicode() < 0x80 && ((plain[c.unicode() / 64] >> (c.unicode() % 64)) & 1U) != 0;
        });
    };
    if (isPlain(letter.address.partitionId) && isPlain(letter.transactionId))
        return {Reason::None};
    return {m_link.paths().message(letter) ? Reason::None : Reason::CannotBeAddressed};
}

Broker::PayloadCheck QueenClient::payloadCheck() const
{
    return [generation = m_link.generation()](QByteArrayView payload) { return refusalOf(payload, generation); };
}

Broker::Normaliser QueenClient::normaliser() const
{
    return normaliserOf(m_link.generation());
}

QString QueenClient::curl(CurlOf what, const DeadLetter &letter) const
{
    const bool token = m_link.auth().usesToken();
    const auto command = [&](const QByteArray &verb, const QUrl &url, const QByteArray &body = {}) {
        return curlCommand(verb, url, token, body, scopeHeaders(m_link.options())).append(m_link.auth().curlOptions());
    };
    const auto message = m_link.paths().message(letter);
    switch (what) {
    case CurlOf::Read:
        if (message)
            return command("GET", *message);
        return command(
            "GET",
            m_link.paths().letters({.queue = letter.address.queue, .group = letter.address.group}, m_pageSize.rows));
    case CurlOf::Replay:
        if (const auto request = replayRequest(letter, std::nullopt))
            return command("POST", request->url, request->body);
        return {};
    case CurlOf::Remove:
        return addressable(letter) && message ? command("DELETE", *message) : QString();
    case CurlOf::Push: {
        const auto headers = headerrules::toSend(info().capabilities.headers, letter.headers);
        if (!letter.payload.isPresent() || !headerRefusal(info().capabilities.headers, headers).isEmpty())
            return {};
        // Without a transaction id: its own is taken, and the answer would be "duplicate".
        return command(
            "POST", m_link.paths().route("/api/v1/push"),
            writePush({.to = {.queue = letter.address.queue, .partition = letter.address.partition.value_or(QString())},
                       .payload = letter.payload.bytes(),
                       .headers = headers}));
    }
    }
    return {};
}

} // namespace dlo::queen
