// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsclient.h"

#include "brokers/curlcommand.h"
#include "brokers/sqs/sqslimits.h"

#include <QPointer>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qint64 usualPageRows = 500;

//! Only of servers that do not have the call; a credential that may not start a move on one queue may on another.
bool isMissingCall(const Error &error)
{
    return error.kind == ErrorKind::RouteMissing && error.httpStatus != 0;
}

} // namespace

SqsClient::SqsClient(const BrokerEndpoint &endpoint, AwsEnvironment environment, AwsClock::Source clock,
                     QObject *parent)
    : Broker(parent)
    , m_link(std::make_shared<SqsLink>(endpoint, std::move(environment), std::move(clock)))
    , m_catalogue(std::make_shared<SqsCatalogue>(m_link))
    , m_pageRows(usualPageRows)
{
    connect(&m_link->http(), &HttpClient::exchanged, this, &Broker::exchanged);
}

SqsClient::~SqsClient()
{
    m_link->close();
}

void SqsClient::close()
{
    m_link->close();
}

Result<void> SqsClient::setTls(const TlsOptions &options)
{
    return m_link->http().setTls(options);
}

// What a server says may repeat what it was sent: every error leaves through here.

QCoro::Task<Result<BrokerInfo>> SqsClient::probe()
{
    return withoutSecrets(hidden(), probeAsTold());
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::queues()
{
    return withoutSecrets(hidden(), queuesAsTold());
}

QCoro::Task<Result<QueueRole>> SqsClient::role(QString queue)
{
    return withoutSecrets(hidden(), m_catalogue->role(std::move(queue)));
}

Result<QString> SqsClient::canonicalName(const QString &queue) const
{
    return canonicalQueueName(queue, m_link->scope());
}

QCoro::Task<Result<LetterPage>> SqsClient::letters(LetterQuery query, LetterCursor cursor)
{
    return withoutSecrets(hidden(), lettersAsTold(std::move(query), std::move(cursor)));
}

QCoro::Task<Result<PushReceipt>> SqsClient::push(PushItem item)
{
    return withoutSecrets(hidden(), pushAsTold(std::move(item)));
}

QCoro::Task<Result<bool>> SqsClient::reserve(DeadLetter letter)
{
    return withoutSecrets(hidden(), reserveAsTold(std::move(letter)));
}

QCoro::Task<Result<RemoveReceipt>> SqsClient::remove(DeadLetter letter)
{
    return withoutSecrets(hidden(), removeAsTold(std::move(letter)));
}

QCoro::Task<Result<PurgeReceipt>> SqsClient::purge(QString queue, std::optional<QString> group)
{
    return withoutSecrets(hidden(), purgeAsTold(std::move(queue), std::move(group)));
}

QCoro::Task<Result<MoveTask>> SqsClient::startMove(MoveRequest request)
{
    return withoutSecrets(hidden(), startMoveAsTold(std::move(request)));
}

QCoro::Task<Result<MoveTask>> SqsClient::move(MoveTask task)
{
    return withoutSecrets(hidden(), moveAsTold(std::move(task)));
}

QCoro::Task<Result<std::vector<MoveTask>>> SqsClient::moves(QString queue)
{
    return withoutSecrets(hidden(), movesAsTold(std::move(queue)));
}

QCoro::Task<Result<MoveTask>> SqsClient::cancelMove(MoveTask task)
{
    return withoutSecrets(hidden(), cancelMoveAsTold(std::move(task)));
}

QCoro::Task<Result<void>> SqsClient::setPolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    return withoutSecrets(hidden(), setPolicyAsTold(std::move(queue), std::move(policy)));
}

QCoro::Task<Result<std::vector<DepthReading>>> SqsClient::depth()
{
    return withoutSecrets(hidden(), depthAsTold());
}

//! One cheap call that needs a credential. A credential without the right to list may still reach a queue by its name.
QCoro::Task<Result<BrokerInfo>> SqsClient::probeAsTold()
{
    const QPointer<SqsClient> alive(this);
    const auto link = m_link;
    const auto identity = co_await link->identify();
    if (!alive || link->isClosed())
        co_return fail(closedError());
    if (!identity)
        co_return fail(identity.error());
    m_info = BrokerInfo{.product = u"Amazon SQS"_s,
                        .generation = link->isAws() ? QString::fromLatin1(link->region()) : u"JSON 1.0"_s,
                        .account = identity->account,
                        .capabilities = sqsCapabilities()};
    if (!identity->mayListQueues) {
        for (const auto ability : {Ability::ListQueues, Ability::Depth})
            m_info.capabilities.set(ability, Reason::CredentialMayNot);
    }
    co_return BrokerInfo(m_info); // a copy: co_return moves from what it is given
}

void SqsClient::learn(Ability ability, const Error *error)
{
    const auto known = m_info.capabilities.can(ability).reason;
    auto reason = known;
    if (!error)
        reason = Reason::None;
    else if (error->kind == ErrorKind::Forbidden)
        reason = Reason::CredentialMayNot;
    else if (isMissingCall(*error))
        reason = Reason::NotInThisVersion;
    if (reason == known)
        return;
    m_info.capabilities.set(ability, reason);
    Q_EMIT infoChanged();
}

void SqsClient::learnMoves(const Error &error)
{
    if (!isMissingCall(error))
        return;
    const QPointer<SqsClient> alive(this);
    for (const auto ability : {Ability::MoveAll, Ability::MoveAllElsewhere, Ability::CancelMove}) {
        if (alive)
            learn(ability, &error);
    }
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::queuesAsTold()
{
    const QPointer<SqsClient> alive(this);
    const auto catalogue = m_catalogue;
    const auto read = co_await catalogue->readAll();
    if (!alive)
        co_return fail(closedError());
    const Error denied{.kind = ErrorKind::Forbidden};
    if (!read)
        learn(Ability::ListQueues, &read.error());
    else
        learn(Ability::ListQueues, catalogue->hasOnlyEnteredQueues() ? &denied : nullptr);
    if (!read)
        co_return fail(read.error());
    co_return catalogue->queues();
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> SqsClient::groups()
{
    co_return std::vector<ConsumerGroup>();
}

//! A receive tells all there is. To ask again would be another receive.
QCoro::Task<Result<DeadLetter>> SqsClient::details(DeadLetter letter)
{
    if (m_link->isClosed())
        co_return fail(closedError());
    co_return letter;
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<ReplayReceipt>> SqsClient::replay([[maybe_unused]] DeadLetter letter,
                                                     [[maybe_unused]] std::optional<Destination> to)
{
    co_return fail({.kind = ErrorKind::RouteMissing, .code = u"not-in-this-version"_s});
}

//! FIFO queues remember for five minutes (brokers-http.md section 2.5).
QCoro::Task<std::optional<std::chrono::seconds>> SqsClient::dedupWindow(QString queue)
{
    constexpr std::chrono::seconds window{300};
    const auto catalogue = m_catalogue;
    const auto facts = co_await catalogue->knownFacts(queue);
    // In doubt none: a standard queue would store a repeated push a second time.
    co_return facts && facts->fifo ? window : std::chrono::seconds(0);
}

// NOLINTEND(performance-unnecessary-value-param)

QCoro::Task<Result<std::vector<DepthReading>>> SqsClient::depthAsTold()
{
    const QPointer<SqsClient> alive(this);
    const auto catalogue = m_catalogue;
    QStringList unanswered; // what is known of these is of another time
    if (!catalogue->isComplete()) {
        const auto read = co_await catalogue->readAll();
        if (!read)
            co_return fail(read.error());
    } else {
        unanswered = catalogue->deadLetterQueues();
        const auto read = co_await catalogue->factsOf(unanswered);
        if (!read)
            co_return fail(read.error());
        for (const QueueFacts &facts : *read)
            unanswered.removeOne(facts.name);
    }
    std::vector<DepthReading> readings;
    for (const auto &name : catalogue->deadLetterQueues()) {
        const auto *facts = unanswered.contains(name) ? nullptr : catalogue->known(name);
        readings.push_back({.queue = name, .depth = facts ? facts->lying() : std::nullopt});
    }
    if (alive)
        learn(Ability::Depth, nullptr);
    co_return readings;
}

Permission SqsClient::addressable(const DeadLetter &letter) const
{
    const auto arn = Arn::parse(letter.address.queue);
    const bool named = isQueueName(arn ? arn->name : letter.address.queue);
    return {named && !letter.rowId.isEmpty() ? Reason::None : Reason::CannotBeAddressed};
}

Broker::PayloadCheck SqsClient::payloadCheck() const
{
    return [](QByteArrayView payload) { return payloadRefusal(payload); };
}

QString SqsClient::curl(CurlOf what, const DeadLetter &letter) const
{
    if (what == CurlOf::Replay || !addressable(letter) || (what == CurlOf::Push && !letter.payload.isPresent()))
        return {};
    const auto queue = what == CurlOf::Push ? letter.home().queue : letter.address.queue;
    const auto *facts = m_catalogue->known(queue);
    if (!facts)
        return {};
    const auto &url = facts->url;
    QByteArray operation = operation::receiveMessage;
    QString body;
    if (what == CurlOf::Read) {
        body = shellQuoted(QString::fromUtf8(writeReceive({.queueUrl = url})));
    } else if (what == CurlOf::Remove) {
        operation = operation::deleteMessage;
        // The handle is of a receive that has yet to be made.
        const auto parts = QString::fromUtf8(writeDelete(url, u"\u0001"_s)).split(u"\\u0001"_s);
        body = shellQuoted(parts.value(0)) + u"\"$RECEIPT_HANDLE\""_s + shellQuoted(parts.value(1));
    } else {
        operation = operation::sendMessage;
        // Without a deduplication id: its own is taken, and the message would be dropped.
        body = shellQuoted(QString::fromUtf8(writeSend({.queueUrl = url,
                                                        .body = letter.payload.bytes(),
                                                        .attributes = letter.headers,
                                                        .group = letter.home().partition})));
    }
    const auto endpoint = m_link->urlFor(url);
    QString command = u"curl -sS --globoff --path-as-is -X POST"_s;
    if (!m_link->credentials().isAnonymous())
        command += u" --aws-sigv4 "_s + shellQuoted(u"aws:amz:"_s + QString::fromLatin1(m_link->region()) + u":sqs"_s)
            + uR"( --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY")"
              uR"( -H "X-Amz-Security-Token: $AWS_SESSION_TOKEN")"_s;
    return command + u" -H 'Content-Type: application/x-amz-json-1.0' -H "_s
        + shellQuoted(u"X-Amz-Target: AmazonSQS."_s + QString::fromLatin1(operation)) + u" --data-binary "_s + body
        + u' ' + shellQuoted(QString::fromLatin1(endpoint.toEncoded(QUrl::FullyEncoded)));
}

} // namespace dlo::sqs
