// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rdtransport.h"

#include "brokers/kafka/rdadmin.h"
#include "brokers/kafka/rdfetcher.h"
#include "brokers/kafka/rdproducer.h"
#include "brokers/kafka/rdsampler.h"
#include "brokers/kafka/topicbatch.h"

#include "base/core/turns.h"

#include <QTimer>

namespace dlo::kafka {

namespace {

//! What a call needs on the GUI thread. A call keeps a copy, so it may outlive the transport.
struct RdCaller
{
    std::shared_ptr<RdContext> context;
    std::shared_ptr<HiddenSecrets> hidden;
    std::shared_ptr<OAuthTokens> tokens; //!< null without OAUTHBEARER or a secret command
};

template <typename T, typename Start>
QCoro::Task<Result<T>> rdCall(RdCaller caller, Start start, bool isRepeat = false)
{
    Secret used;
    // Each call brings a fresh token, so that librdkafka never has to wait for the GUI thread.
    if (caller.tokens && !caller.context->calls->isClosed()) {
        auto token = co_await caller.tokens->token();
        if (!token)
            co_return fail(caller.hidden->redacted(token.error()));
        used = token->value;
        caller.context->setToken(std::move(*token));
    }
    // A repeated record could be overtaken by later ones.
    const KafkaSettings &settings = caller.context->settings;
    const bool isRenewable = settings.secretCommand || settings.sasl == SaslMode::Oidc;
    const bool mayRepeat = !isRepeat && isRenewable && !std::is_same_v<T, Produced>;
    const auto again = mayRepeat ? std::optional(start) : std::nullopt;
    auto result = co_await PendingCalls::await<T>(caller.context->calls, std::move(start));
    if (!result) {
        if (caller.tokens && result.error().code == errors::loginRefused)
            caller.tokens->forget(used);
        if (again && result.error().code == errors::loginRefused)
            co_return co_await rdCall<T>(caller, *again, true);
        result.error() = caller.hidden->redacted(result.error());
    }
    co_return result;
}

//! Runs \a job() in \a lane.
template <typename T, typename Job>
QCoro::Task<Result<T>> rdCallIn(const RdCaller &caller, const std::shared_ptr<RdLane> &lane, Job job)
{
    return rdCall<T>(caller, [lane, calls = caller.context->calls, job = std::move(job)](const auto &call) {
        lane->run([calls, job, call] {
            if (calls->isClosed())
                return;
            call->result = job();
            calls->answer(call);
        });
    });
}

class RdRangeFetch : public RangeFetch
{
public:
    RdRangeFetch(RdCaller caller, std::shared_ptr<RdLane> lane, std::shared_ptr<RdFetcher> fetcher)
        : m_caller(std::move(caller))
        , m_lane(std::move(lane))
        , m_fetcher(std::move(fetcher))
    {
        // A fetch that nobody reads would keep its memory and keep polling the broker.
        m_idle.setSingleShot(true);
        m_idle.setInterval(std::chrono::seconds(5));
        m_idle.callOnTimeout([this] { pause(); });
    }
    Q_DISABLE_COPY_MOVE(RdRangeFetch)
    ~RdRangeFetch() override
    {
        m_fetcher->cancel();
        pause();
    }

    QCoro::Task<Result<Fetched>> next(qsizetype maxRecords, qsizetype maxBytes) override
    {
        m_idle.stop();
        const auto alive = weak_from_this();
        auto task = rdCallIn<Fetched>(m_caller, m_lane, [fetcher = m_fetcher, maxRecords, maxBytes] {
            return fetcher->next(maxRecords, maxBytes);
        });
        auto step = co_await std::move(task);
        if (!alive.expired() && !(step && step->atEnd))
            m_idle.start();
        co_return step;
    }

private:
    void pause()
    {
        runBlocking([fetcher = m_fetcher] { fetcher->pause(); });
    }

    RdCaller m_caller;
    std::shared_ptr<RdLane> m_lane;
    std::shared_ptr<RdFetcher> m_fetcher;
    QTimer m_idle;
};

class RdTransport : public Transport
{
    template <typename Job>
    auto withContext(Job job)
    {
        using T = typename std::invoke_result_t<Job, RdContext &>::value_type;
        return rdCallIn<T>(m_caller, m_adminLane,
                           [context = m_caller.context, job = std::move(job)] { return job(*context); });
    }
    template <typename Job>
    auto admin(Job job)
    {
        return withContext([job = std::move(job)](RdContext &context) { return RdAdmin::run(context, job); });
    }
    template <typename T>
    using BatchJob = Result<QHash<QString, T>> (*)(RdContext &, const TopicRanges &);
    template <typename T>
    std::shared_ptr<TopicBatch<T>> batchOf(BatchJob<T> job)
    {
        return std::make_shared<TopicBatch<T>>([caller = m_caller, lane = m_adminLane, job](const TopicRanges &topics) {
            return rdCallIn<QHash<QString, T>>(
                caller, lane, [context = caller.context, job, topics] { return job(*context, topics); });
        });
    }
    template <typename T>
    QCoro::Task<Result<T>> together(std::shared_ptr<TopicBatch<T>> batch, QString topic,
                                    Result<T> (*alone)(RdContext &, const QString &))
    {
        const RdCaller caller = m_caller;
        const auto lane = m_adminLane;
        std::optional<Result<T>> result;
        if (!caller.context->calls->isClosed())
            result = co_await batch->join(topic);
        if (result)
            co_return *std::move(result);
        auto asking
            = rdCallIn<T>(caller, lane, [context = caller.context, topic, alone] { return alone(*context, topic); });
        co_return co_await std::move(asking);
    }

public:
    explicit RdTransport(KafkaSettings given)
        : m_caller{std::make_shared<RdContext>(std::move(given)), std::make_shared<HiddenSecrets>(), nullptr}
        , m_producer(std::make_shared<RdProducer>(m_caller.context))
    {
        const KafkaSettings &settings = m_caller.context->settings;
        m_caller.hidden->addCredential(settings.credential.secret);
        if (settings.sasl == SaslMode::Token || settings.sasl == SaslMode::Oidc || settings.sasl == SaslMode::MskIam
            || settings.secretCommand)
            m_caller.tokens = std::make_shared<OAuthTokens>(settings, m_caller.hidden);
        m_sweep.callOnTimeout([this] { m_caller.context->dropIdle(); });
        m_sweep.start(std::chrono::minutes(1));
    }
    Q_DISABLE_COPY_MOVE(RdTransport)
    ~RdTransport() override { RdTransport::close(); }

    void expectCluster(const QString &clusterId) override { m_caller.context->cluster->expect(clusterId); }
    void retryLogin() override { m_caller.context->cluster->logins.clear(); }
    [[nodiscard]] int interruptions() const override { return m_caller.context->cluster->interruptions; }

    QCoro::Task<Result<ClusterInfo>> cluster() override
    {
        return admin([](RdAdmin &rd) { return rd.cluster(); });
    }
    QCoro::Task<Result<std::vector<TopicInfo>>> topics() override
    {
        warmUp();
        return admin([](RdAdmin &rd) { return rd.topics(); });
    }
    QCoro::Task<Result<std::vector<TopicInfo>>> describe(QStringList names) override
    {
        warmUp();
        return admin([names](RdAdmin &rd) { return rd.describe(names); });
    }
    QCoro::Task<Result<TopicConfig>> config(QString topic) override
    {
        const auto self = shared_from_this();
        auto config = co_await together(m_configs, std::move(topic), &RdAdmin::config);
        co_return config ? *std::move(config) : Result<TopicConfig>(fail(config.error()));
    }
    QCoro::Task<Result<std::vector<OffsetRange>>> offsets(QString topic) override
    {
        return together(m_offsets, std::move(topic), &RdAdmin::offsets);
    }
    QCoro::Task<Result<std::vector<qint64>>> highWatermarks(QString topic) override
    {
        return together(m_highWatermarks, std::move(topic), &RdAdmin::highWatermarks);
    }
    QCoro::Task<Result<std::vector<qint64>>> offsetsAt(QString topic, EpochMs time) override
    {
        return withContext([topic, time](RdContext &context) { return RdAdmin::offsetsAt(context, topic, time); });
    }
    QCoro::Task<Result<std::vector<GroupInfo>>> groups() override { return changedGroups({}); }

    QCoro::Task<Result<std::vector<GroupInfo>>> changedGroups(const QHash<QString, QString> &knownStates) override
    {
        return admin([knownStates](RdAdmin &rd) { return rd.groups(knownStates); });
    }

    std::shared_ptr<RangeFetch> fetch(QString topic, std::vector<OffsetRange> ranges) override
    {
        return std::make_shared<RdRangeFetch>(m_caller, m_fetchLane,
                                              std::make_shared<RdFetcher>(m_caller.context, std::move(topic), ranges));
    }

    QCoro::Task<Result<std::vector<Record>>> fetchFew(QString topic, std::vector<OffsetRange> ranges) override
    {
        const auto self = shared_from_this();
        if (!m_caller.context->calls->isClosed()) {
            if (auto result = co_await m_samples->join(topic, ranges))
                co_return *std::move(result);
        }
        co_await Turns::enter(m_singleSamples); // each needs a client of its own
        auto records = co_await Transport::fetchFew(topic, ranges);
        Turns::leave(m_singleSamples);
        co_return records;
    }

    QCoro::Task<Result<Produced>> produce(QString topic, Record record) override
    {
        return rdCall<Produced>(m_caller,
                                [producer = m_producer, topic = std::move(topic),
                                 record = std::move(record)](const RdProducer::Call &call) mutable {
                                    producer->produce(call, topic, std::move(record));
                                });
    }

    void close() override
    {
        // Copies, because a resumed caller may destroy this object.
        const RdCaller caller = m_caller;
        const auto producer = m_producer;
        const auto batches = std::tuple(m_configs, m_offsets, m_highWatermarks, m_samples);
        m_sweep.stop();
        caller.context->calls->close();
        std::apply([](const auto &...batch) { (batch->flush(), ...); }, batches);
        if (caller.tokens)
            caller.tokens->close();
        producer->wake();
        caller.context->dropIdle();
    }

private:
    //! Connects the clients for offsets and records while the topics are looked up.
    void warmUp()
    {
        if (!m_caller.context->isFar() || std::exchange(m_isWarm, true))
            return;
        withContext(
            [](RdContext &context) { return RdAdmin::run(context, std::mem_fn(&RdAdmin::cluster), RdRole::Consumer); });
        withContext(&RdFetcher::warmUp);
    }

    RdCaller m_caller;
    std::shared_ptr<RdProducer> m_producer;
    std::shared_ptr<RdLane> m_adminLane = std::make_shared<RdLane>(32); //!< they share their connections
    std::shared_ptr<RdLane> m_fetchLane = std::make_shared<RdLane>(16); //!< a search leaves room for the list
    std::shared_ptr<TopicBatch<Result<TopicConfig>>> m_configs = batchOf(&RdAdmin::allConfigs);
    std::shared_ptr<TopicBatch<std::vector<OffsetRange>>> m_offsets = batchOf(&RdAdmin::allOffsets);
    std::shared_ptr<TopicBatch<std::vector<qint64>>> m_highWatermarks = batchOf(&RdAdmin::allHighWatermarks);
    std::shared_ptr<TopicBatch<std::vector<Record>>> m_samples = batchOf(&fetchSamples);
    std::shared_ptr<Turns> m_singleSamples = std::make_shared<Turns>();
    QTimer m_sweep;
    bool m_isWarm = false;
};

} // namespace

std::shared_ptr<Transport> makeTransport(KafkaSettings settings)
{
    return std::make_shared<RdTransport>(std::move(settings));
}

} // namespace dlo::kafka
