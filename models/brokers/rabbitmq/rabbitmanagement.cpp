// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitmanagement.h"

#include "brokers/adaptererrors.h"
#include "brokers/rabbitmq/clusternames.h"
#include "brokers/rabbitmq/managementmessages.h"
#include "brokers/rabbitmq/managementwire.h"
#include "brokers/signin/httpsignin.h"
#include "base/core/job.h"
#include "base/core/requestthrottle.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

struct ManagementCall
{
    QStringList path = {}; //!< after "api", not yet encoded
    QByteArray query = {};
    QLatin1StringView missing = managementcode::noSuchVhost;
    QByteArray verb = "GET";
    QByteArray body = {};
    QString allVhosts = {}; //!< of a list: the path of the same list for all vhosts
};

constexpr qsizetype smallManagementResponse = qsizetype(16) * 1024;

QByteArray apiRootOf(const QUrl &url)
{
    QByteArray root = url.toEncoded(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment);
    while (root.endsWith('/'))
        root.chop(1);
    const QString path = url.path();
    return path.endsWith("/api"_L1) || path.endsWith("/api/"_L1) ? root : root + "/api";
}

//! How far the server's clock is ahead. The Date header has whole seconds, so a small difference is none.
EpochMs serverClockLead(const HttpResponse &response)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const EpochMs lead = response.date().value_or(now) - now;
    return std::abs(lead) > 5000 ? lead : 0;
}

//! Percent-encoded regular expressions that together match \a queues. From 4.2.6, the server refuses more than 1,024
//! characters in one.
QByteArrayList queueNamePatterns(const QStringList &queues)
{
    constexpr qsizetype maxBytes = 1000;
    constexpr qsizetype maxNames = 100;
    std::vector<QByteArrayList> groups;
    qsizetype bytes = 0;
    for (const QString &queue : queues) {
        const QByteArray name = QRegularExpression::escape(queue).toUtf8();
        if (groups.empty() || bytes + name.size() >= maxBytes || groups.back().size() >= maxNames) {
            groups.emplace_back();
            bytes = 0;
        }
        groups.back() += name;
        bytes += name.size() + 1;
    }
    QByteArrayList patterns;
    for (const QByteArrayList &names : groups)
        patterns += QByteArray("^(" + names.join('|') + ")$").toPercentEncoding();
    return patterns;
}

bool isLoginRejected(const Result<HttpResponse> &response)
{
    return HttpSignIn::isRejection(response)
        && (!response || management::refusalOf(*response, true, {}).kind == ErrorKind::Auth);
}

} // namespace

//! Pending calls share it, so they never touch the RabbitManagement.
struct RabbitManagement::State
{
    using Shared = std::shared_ptr<State>;

    ManagementSettings settings;
    HttpClient http;
    Result<void> usable;
    std::shared_ptr<IdentityGuard> guard;
    std::optional<bool> mayReadClusterId;
    std::optional<bool> decodesSlashes; //!< a gateway does, as nginx with a path in proxy_pass

    [[nodiscard]] Result<HttpRequest> requestOf(const ManagementCall &call) const;
    //! Also an unsuccessful response.
    static QCoro::Task<Result<HttpResponse>> exchange(Shared state, ManagementCall call);
    //! exchange(), unless a gateway would change the path. A list may then include other vhosts.
    static QCoro::Task<Result<HttpResponse>> exchangeIntact(Shared state, ManagementCall call);
    static QCoro::Task<Result<HttpResponse>> send(Shared state, ManagementCall call);
    static QCoro::Task<Result<std::vector<QueueFacts>>> queues(Shared state, QString namePart);
    static QCoro::Task<Result<PastDepths>> samples(Shared state, QByteArray namePattern, qint64 minutes);
    template <typename T>
    static QCoro::Task<Result<T>> fetch(Shared state, ManagementCall call, Result<T> (*parse)(const QByteArray &));
    template <typename Work>
    static QCoro::Task<std::invoke_result_t<Work>> compute(Shared state, Work work);
    static QCoro::Task<Result<std::vector<ExchangeFacts>>> exchanges(Shared state);
    static QCoro::Task<Result<std::vector<Binding>>> bindings(Shared state);
    static QCoro::Task<std::vector<QueueFacts>> withPolicies(Shared state, std::vector<QueueFacts> queues);
};

Result<HttpRequest> RabbitManagement::State::requestOf(const ManagementCall &call) const
{
    if (!usable)
        return fail(usable.error());
    QByteArray url = apiRootOf(settings.url);
    for (const QString &segment : call.path) {
        if (segment.isEmpty() || segment == "."_L1 || segment == ".."_L1)
            return fail(adapter::rejected(managementcode::badName, segment));
        url += '/' + QUrl::toPercentEncoding(segment);
    }
    if (!call.query.isEmpty())
        url += '?' + call.query;
    // No Accept header: the server refuses a purge that asks for JSON.
    HttpRequest request{.verb = call.verb,
                        .url = QUrl::fromEncoded(url, QUrl::StrictMode),
                        .body = call.body,
                        .timeout = settings.timeout,
                        .idempotent = call.verb == "GET"};
    if (!call.body.isEmpty())
        request.headers.emplace_back("Content-Type", "application/json");
    return request;
}

QCoro::Task<Result<HttpResponse>> RabbitManagement::State::exchange(Shared state, ManagementCall call)
{
    auto request = state->requestOf(call);
    if (!request)
        co_return fail(request.error());
    const auto scheme = state->settings.user.isEmpty() ? HttpSignIn::Scheme::Bearer : HttpSignIn::Scheme::Basic;
    co_return co_await state->settings.signIn->send(&state->http, std::move(*request), scheme, isLoginRejected);
}

QCoro::Task<Result<HttpResponse>> RabbitManagement::State::exchangeIntact(Shared state, ManagementCall call)
{
    const QStringList withSlash = call.path.filter(u"/");
    if (withSlash.isEmpty())
        co_return co_await exchange(state, call);
    std::optional<Result<HttpResponse>> response;
    if (!state->decodesSlashes.has_value()) {
        // Without the default vhost, a read fails or returns a list, so it can be tried first to save a request.
        // Anything else could reach another queue.
        if (call.verb == "GET" && withSlash.size() == 1 && state->settings.vhost == u'/') {
            response = co_await exchange(state, call);
            if (!*response
                || ((*response)->status == 200 && (!call.allVhosts.isEmpty() || (*response)->body.startsWith('{'))))
                co_return *std::move(response);
        }
        const ManagementCall test{.path = {u"whoami/"_s}};
        const auto tested = co_await exchange(state, test);
        if (!tested)
            co_return tested;
        if (tested->status == 401 || tested->status == 429 || tested->status >= 500)
            co_return fail(state->settings.signIn->hidden()->redacted(management::refusalOf(*tested, true, {})));
        state->decodesSlashes = tested->status == 200 && management::parseUser(tested->body);
    }
    if (*state->decodesSlashes) {
        if (call.allVhosts.isEmpty())
            co_return fail({.kind = ErrorKind::RouteMissing, .code = managementcode::slashDecoded});
        call.path = {call.allVhosts};
    } else if (response) {
        co_return *std::move(response);
    }
    co_return co_await exchange(state, call);
}

QCoro::Task<Result<HttpResponse>> RabbitManagement::State::send(Shared state, ManagementCall call)
{
    const IdentityGuard::Request request = [&] { return exchangeIntact(state, call); };
    const auto guard = state->guard;
    auto sending = !guard ? request() : call.verb == "GET" ? guard->read(request) : guard->write(request);
    auto response = co_await sending;
    if (response && response->status / 100 != 2)
        co_return fail(state->settings.signIn->hidden()->redacted(
            management::refusalOf(*response, call.verb == "GET", call.missing)));
    co_return response;
}

template <typename T>
QCoro::Task<Result<T>> RabbitManagement::State::fetch(Shared state, ManagementCall call,
                                                      Result<T> (*parse)(const QByteArray &))
{
    auto response = co_await send(state, call);
    if (!response)
        co_return fail(response.error());
    const bool mayHaveOthers
        = !call.allVhosts.isEmpty() && state->settings.vhost.contains(u'/') && state->decodesSlashes.value_or(true);
    const auto read = [parse, mayHaveOthers, vhost = state->settings.vhost](const QByteArray &body) {
        return parse(mayHaveOthers ? management::onlyOfVhost(body, vhost) : body);
    };
    auto parsed
        = co_await onWorker(poolFor(response->body.size(), smallManagementResponse), read, std::move(response->body));
    if (!parsed && call.verb != "GET")
        co_return fail(adapter::unknownOutcome(parsed.error(), response->status));
    if (state->http.isClosed() && call.verb == "GET")
        co_return fail(closedError());
    co_return parsed;
}

template <typename Work>
QCoro::Task<std::invoke_result_t<Work>> RabbitManagement::State::compute(Shared state, Work work)
{
    auto result = co_await onWorker(std::move(work));
    if (state->http.isClosed())
        co_return fail(closedError());
    co_return result;
}

QCoro::Task<Result<std::vector<ExchangeFacts>>> RabbitManagement::State::exchanges(Shared state)
{
    const ManagementCall call{.path = {u"exchanges"_s, state->settings.vhost},
                              .query = "disable_stats=true&columns=name,type,internal,arguments,policy,vhost",
                              .allVhosts = u"exchanges"_s};
    auto list = co_await fetch(state, call, management::parseExchanges);
    if (!list || std::ranges::all_of(*list, &ExchangeFacts::alternateKnown))
        co_return list;
    const ManagementCall policies{.path = {u"policies"_s, state->settings.vhost}, .allVhosts = u"policies"_s};
    const auto alternates = co_await fetch(state, policies, management::parseAlternates);
    if (!alternates && alternates.error().kind != ErrorKind::Forbidden)
        co_return fail(alternates.error());
    for (ExchangeFacts &each : *list) {
        if (!each.alternateKnown && alternates && alternates->contains(each.policy)) {
            each.alternate = alternates->value(each.policy);
            each.alternateKnown = true;
        }
    }
    co_return list;
}

//! Without those of the default exchange.
QCoro::Task<Result<std::vector<Binding>>> RabbitManagement::State::bindings(Shared state)
{
    ManagementCall call{.path = {u"bindings"_s, state->settings.vhost},
                        .query = "columns=source,destination,destination_type,routing_key,arguments,vhost",
                        .allVhosts = u"bindings"_s};
    return fetch(std::move(state), std::move(call), management::parseBindings);
}

//! Where the policies cannot be read, QueueFacts::policyKnown stays false.
QCoro::Task<std::vector<QueueFacts>> RabbitManagement::State::withPolicies(Shared state, std::vector<QueueFacts> queues)
{
    if (std::ranges::all_of(queues, &QueueFacts::policyKnown))
        co_return queues;
    ManagementCall call{.path = {u"policies"_s, state->settings.vhost}, .allVhosts = u"policies"_s};
    const auto ofUsers = co_await fetch(state, call, management::parsePolicies);
    if (!ofUsers)
        co_return queues;
    call.path.first() = call.allVhosts = u"operator-policies"_s;
    const auto ofOperators = co_await fetch(state, call, management::parsePolicies);
    co_return co_await onWorker([all = std::move(queues), ofUsers, ofOperators] mutable {
        for (QueueFacts &queue : all)
            management::applyPolicies(queue, *ofUsers, ofOperators);
        return std::move(all);
    });
}

RabbitManagement::RabbitManagement(ManagementSettings settings)
    : m_state(std::make_shared<State>())
{
    m_state->http.throttle().enable();
    m_state->usable = m_state->http.setTls(settings.tls);
    if (!settings.signIn)
        settings.signIn = std::make_shared<HttpSignIn>(
            BrokerEndpoint{.credential = {CredentialKind::UserLogin, settings.user, settings.password}});
    m_state->settings = std::move(settings);
}

RabbitManagement::~RabbitManagement()
{
    close();
}

HttpClient &RabbitManagement::http()
{
    return m_state->http;
}

void RabbitManagement::close()
{
    const auto state = m_state; // a resumed caller may destroy this object
    state->http.close();
}

QCoro::Task<Result<Overview>> RabbitManagement::overview()
{
    return State::fetch(m_state,
                        {.path = {u"overview"_s},
                         .query = "columns=product_name,rabbitmq_version,lavinmq_version,cluster_name,listeners,"
                                  "disable_stats,rates_mode",
                         .missing = managementcode::notManagementApi},
                        management::parseOverview);
}

QCoro::Task<Result<BrokerIdentity>> RabbitManagement::identity(Overview overview)
{
    const auto state = m_state;
    const auto isLost = [](const auto &result) {
        return !result && (isLinkError(result.error()) || result.error().kind == ErrorKind::Cancelled);
    };
    BrokerIdentity identity{.name = configuredName(overview.clusterName), .members = overview.nodes};
    if (!state->mayReadClusterId) { // the server logs a warning for each refused request
        const auto user = co_await whoami();
        if (isLost(user))
            co_return fail(user.error());
        state->mayReadClusterId
            = user && (user->tags.contains(u"administrator") || user->tags.contains(u"policymaker"));
    }
    if (identity.members.isEmpty()) {
        const ManagementCall call{.path = {u"vhosts"_s}, .query = "columns=name,cluster_state"};
        const auto nodes = co_await State::fetch(state, call, management::parseVhostNodes);
        if (isLost(nodes))
            co_return fail(nodes.error());
        identity.members = nodes.value_or(QStringList());
    }
    identity.members.removeAll(QString());
    identity.members.removeDuplicates();
    identity.members.sort();
    // An ID alone would be stored like one that every user can read.
    if (*state->mayReadClusterId && !identity.isEmpty()) {
        const ManagementCall call{.path = {u"global-parameters"_s, u"internal_cluster_id"_s}};
        const auto id = co_await State::fetch(state, call, management::parseClusterId);
        if (isLost(id))
            co_return fail(id.error());
        identity.id = id.value_or(QString());
    }
    co_return identity;
}

void RabbitManagement::setTimeout(std::chrono::milliseconds timeout)
{
    m_state->settings.timeout = timeout;
}

void RabbitManagement::setGuard(std::shared_ptr<IdentityGuard> guard)
{
    m_state->guard = std::move(guard);
}

QCoro::Task<Result<UserFacts>> RabbitManagement::whoami()
{
    return State::fetch(m_state, {.path = {u"whoami"_s}, .missing = managementcode::notManagementApi},
                        management::parseUser);
}

QCoro::Task<Result<std::optional<qint64>>> RabbitManagement::uptime()
{
    return State::fetch(m_state, {.path = {u"nodes"_s}, .query = "columns=name,uptime"}, management::parseUptime);
}

QCoro::Task<Result<std::optional<qint64>>> RabbitManagement::uptimeOfAll()
{
    return State::fetch(m_state, {.path = {u"nodes"_s}, .query = "columns=name,uptime"}, management::parseUptimeOfAll);
}

QCoro::Task<Result<VhostPermissions>> RabbitManagement::permissions(QString user)
{
    const ManagementCall call{.path = {u"permissions"_s, m_state->settings.vhost, std::move(user)}};
    const auto found = co_await State::fetch(m_state, call, management::parsePermissions);
    co_return !found && found.error().kind == ErrorKind::NotFound ? Result<VhostPermissions>() : found;
}

QCoro::Task<Result<QStringList>> RabbitManagement::vhosts()
{
    return State::fetch(
        m_state, {.path = {u"vhosts"_s}, .query = "disable_stats=true", .missing = managementcode::notManagementApi},
        management::parseNames);
}

QCoro::Task<Result<std::optional<QString>>> RabbitManagement::alarm()
{
    const ManagementCall call{.path = {u"health"_s, u"checks"_s, u"alarms"_s}};
    const auto hidden = m_state->settings.signIn->hidden();
    const auto response = co_await State::exchange(m_state, call);
    if (!response)
        co_return fail(response.error());
    const auto parsed = management::parseAlarm(response->body);
    if (response->status == 200 || (response->status == 503 && parsed && parsed->has_value()))
        co_return parsed;
    co_return fail(hidden->redacted(management::refusalOf(*response, true, managementcode::notManagementApi)));
}

QCoro::Task<Result<std::vector<QueueFacts>>> RabbitManagement::queues()
{
    return State::queues(m_state, {});
}

QCoro::Task<Result<std::vector<QueueFacts>>> RabbitManagement::State::queues(Shared state, QString namePart)
{
    constexpr qint64 mostPages = 2000;
    const QByteArray filter
        = namePart.isEmpty() ? QByteArray() : QByteArray("&name=" + QUrl::toPercentEncoding(namePart));
    std::vector<QueueFacts> all;
    QSet<QString> names;
    for (qint64 number = 1;; ++number) {
        const ManagementCall call{.path = {u"queues"_s, state->settings.vhost},
                                  .query = "page=" + QByteArray::number(number)
                                      + "&page_size=500&sort=name&enable_queue_totals=true&columns=vhost,"
                                      + management::queueColumns.toByteArray() + filter,
                                  .allVhosts = u"queues"_s};
        auto page = co_await State::fetch(state, call, management::parseQueuePage);
        // Queues that come and go meanwhile shift the pages: the last one may vanish, and a queue may appear twice.
        if (!page && number > 1 && page.error().serverText.startsWith("Page out of range"_L1))
            break;
        if (!page)
            co_return fail(page.error());
        const size_t before = all.size();
        for (QueueFacts &facts : page->queues) {
            if (!names.contains(facts.name)) {
                names.insert(facts.name);
                all.push_back(std::move(facts));
            }
        }
        // A page may have had only the queues of other vhosts.
        if (number >= page->pageCount || (all.size() == before && (!page->queues.empty() || number >= mostPages)))
            break;
    }
    co_return co_await State::withPolicies(state, std::move(all));
}

QCoro::Task<Result<QueueFacts>> RabbitManagement::queue(QString name)
{
    const auto state = m_state;
    const ManagementCall call{.path = {u"queues"_s, state->settings.vhost, name},
                              .query = "enable_queue_totals=true&columns=" + management::queueColumns.toByteArray(),
                              .missing = managementcode::noSuchQueue};
    const auto found = co_await State::fetch(state, call, management::parseQueue);
    if (!found && found.error().code == managementcode::slashDecoded) {
        const auto listed = co_await State::queues(state, name);
        if (!listed)
            co_return fail(listed.error());
        if (const auto entry = std::ranges::find(*listed, name, &QueueFacts::name); entry != listed->end())
            co_return *entry;
        co_return fail({.kind = ErrorKind::NotFound, .code = managementcode::noSuchQueue, .serverText = name});
    }
    if (!found)
        co_return found;
    const std::vector one{*found};
    co_return (co_await State::withPolicies(state, one)).front();
}

QCoro::Task<Result<QueueFacts>> RabbitManagement::currentDepth(QString name)
{
    const auto state = m_state;
    const QByteArray query
        = "disable_stats=true&enable_queue_totals=true&columns=vhost,name,type,messages_ready,messages_unacknowledged";
    const ManagementCall one{
        .path = {u"queues"_s, state->settings.vhost, name}, .query = query, .missing = managementcode::noSuchQueue};
    const auto found = co_await State::fetch(state, one, management::parseQueue);
    if (found || found.error().code != managementcode::slashDecoded)
        co_return found;
    const QString pattern = u'^' + QRegularExpression::escape(name) + u'$';
    const ManagementCall matching{.path = {u"queues"_s, state->settings.vhost},
                                  .query = query
                                      + "&page=1&page_size=500&use_regex=true&name=" + QUrl::toPercentEncoding(pattern),
                                  .allVhosts = u"queues"_s};
    const auto page = co_await State::fetch(state, matching, management::parseQueuePage);
    if (!page || page->queues.empty())
        co_return fail(
            page.error_or(Error{.kind = ErrorKind::NotFound, .code = managementcode::noSuchQueue, .serverText = name}));
    co_return page->queues.front();
}

QCoro::Task<QStringList> RabbitManagement::readers(QString name)
{
    const ManagementCall call{.path = {u"queues"_s, m_state->settings.vhost, name},
                              .query = "columns=name,consumer_details",
                              .missing = managementcode::noSuchQueue};
    co_return (co_await State::fetch(m_state, call, management::parseReaders)).value_or(QStringList());
}

QCoro::Task<Result<Topology>> RabbitManagement::topology()
{
    const auto state = m_state;
    const ManagementCall call{.path = {u"queues"_s, state->settings.vhost},
                              .query = "disable_stats=true&columns=name,vhost",
                              .allVhosts = u"queues"_s};
    auto readingExchanges = State::exchanges(state);
    auto readingBindings = State::bindings(state);
    auto names = co_await State::fetch(state, call, management::parseNames);
    if (!names)
        co_return fail(names.error());
    auto allExchanges = co_await std::move(readingExchanges);
    if (!allExchanges)
        co_return fail(allExchanges.error());
    auto allBindings = co_await std::move(readingBindings);
    if (!allBindings)
        co_return fail(allBindings.error());
    auto index = [q = std::move(*names), e = std::move(*allExchanges), b = std::move(*allBindings)] {
        return Result<Topology>(Topology(q, e, b));
    };
    co_return co_await State::compute(state, std::move(index));
}

QCoro::Task<Result<QStringList>> RabbitManagement::clientProtocols()
{
    return State::fetch(m_state,
                        {.path = {u"vhosts"_s, m_state->settings.vhost, u"connections"_s},
                         .query = "columns=name,protocol,vhost",
                         .allVhosts = u"connections"_s},
                        management::parseProtocols);
}

QCoro::Task<Result<PastDepths>> RabbitManagement::State::samples(Shared state, QByteArray namePattern, qint64 minutes)
{
    constexpr qint64 maxSamples = 480; // the server refuses more than 500
    const qint64 stepSeconds = (minutes + maxSamples - 1) / maxSamples * 60;
    const ManagementCall call{.path = {u"queues"_s, state->settings.vhost},
                              .query = "page=1&page_size=500&columns=name,vhost,messages_details.samples&lengths_age="
                                  + QByteArray::number(minutes * 60 / stepSeconds * stepSeconds) + "&lengths_incr="
                                  + QByteArray::number(stepSeconds) + "&use_regex=true&name=" + namePattern,
                              .allVhosts = u"queues"_s};
    const auto response = co_await send(state, call);
    if (!response)
        co_return fail(response.error());
    auto parse
        = [body = response->body, vhost = state->settings.vhost, stepSeconds, lead = serverClockLead(*response)] {
              return management::parseSamples(management::onlyOfVhost(body, vhost), stepSeconds * 1000, lead);
          };
    co_return co_await compute(state, std::move(parse));
}

QCoro::Task<Result<PastDepths>> RabbitManagement::depthSamples(QStringList queues, EpochMs age)
{
    constexpr qint64 defaultMinutes = 60;
    const auto state = m_state;
    const qint64 minutes = std::max<EpochMs>(age, 0) / 60'000 + 1;
    std::vector<qint64> ranges{std::min(minutes, defaultMinutes)};
    if (minutes > defaultMinutes) {
        const ManagementCall call{.path = {u"overview"_s}, .query = "columns=sample_retention_policies"};
        const auto seconds = co_await State::fetch(state, call, management::parseSampleRetention);
        if (const qint64 retained = seconds.value_or(0) / 60; retained > defaultMinutes)
            ranges.push_back(std::min(minutes, retained));
    }
    PastDepths all;
    const QByteArrayList patterns = queueNamePatterns(queues);
    for (const qint64 range : ranges) {
        for (const QByteArray &pattern : patterns) {
            const auto found = co_await State::samples(state, pattern, range);
            if (!found)
                co_return fail(found.error());
            for (const auto &[queue, coarse] : *found) {
                auto &fine = all[queue];
                const auto end = fine.empty() ? coarse.end()
                                              : std::ranges::lower_bound(coarse, fine.front().at, {}, &PastDepth::at);
                fine.insert(fine.begin(), coarse.begin(), end);
            }
        }
    }
    co_return all;
}

QCoro::Task<Result<void>> RabbitManagement::purge(QString queue)
{
    const ManagementCall call{.path = {u"queues"_s, m_state->settings.vhost, std::move(queue), u"contents"_s},
                              .missing = managementcode::noSuchQueue,
                              .verb = "DELETE"};
    const auto response = co_await State::send(m_state, call);
    if (!response)
        co_return fail(response.error());
    if (response->status != 204) // such as a proxy's sign-in page
        co_return fail(management::refusalOf(*response, false, call.missing));
    co_return {};
}

QCoro::Task<Result<std::vector<Delivery>>> RabbitManagement::get(QString queue, int count)
{
    return State::fetch(
        m_state,
        {.path = {u"queues"_s, m_state->settings.vhost, std::move(queue), u"get"_s},
         .missing = managementcode::noSuchQueue,
         .verb = "POST",
         .body = R"({"ackmode":"ack_requeue_true","encoding":"base64","count":)" + QByteArray::number(count) + '}'},
        management::parseDeliveries);
}

} // namespace dlo::rabbitmq
