// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/schemaregistry.h"

#include "brokers/jsonread.h"
#include "base/core/errorcode.h"
#include "base/core/requestthrottle.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QMutex>
#include <QSet>
#include <QThread>
#include <QThreadPool>
#include <QWaitCondition>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::seconds registryTimeout{10};
//! For a schema with all its references.
constexpr std::chrono::seconds longestSchemaLookup{60};
constexpr qsizetype maxCachedSchemas = 10'000;

Error registryError(const HttpResponse &response)
{
    Error error{.kind = ErrorKind::Unavailable, .httpStatus = response.status, .component = Component::SchemaRegistry};
    if (response.status == 401)
        error.kind = ErrorKind::Auth;
    else if (response.status == 403)
        error.kind = ErrorKind::Forbidden;
    if (const auto answer = jsonread::JsonAnswer::read(response.body)) {
        jsonread::JsonMembers members(answer->root());
        error.serverText = members.text("message").value_or(QString());
        // A bare 404 means a wrong URL, not a missing schema.
        if (response.status == 404 && members.integer("error_code").value_or(404) != 404)
            error.kind = ErrorKind::NotFound;
    }
    return error;
}

QByteArray pathOfSchema(const SchemaId &id)
{
    if (!id.guid.isEmpty())
        return "/schemas/guids/" + id.toText();
    const QByteArray path = "/schemas/ids/" + id.toText();
    return id.subject.isEmpty() ? path : QByteArray(path + "?subject=" + QUrl::toPercentEncoding(id.subject));
}

QByteArray cacheKeyOf(const SchemaId &id)
{
    return pathOfSchema(id).prepend(id.wantsSource ? "source" : "");
}

//! ":.context:" of a qualified subject. Empty for any other.
QString contextOfSubject(const QString &subject)
{
    return subject.startsWith(":."_L1) ? subject.left(subject.indexOf(u':', 2) + 1) : QString();
}

} // namespace

//! One response of the registry.
struct SchemaRegistry::Document
{
    struct Link
    {
        QByteArray name;
        QString subject;
        qint64 version = 0;
    };
    RegisteredSchema::Type type = RegisteredSchema::Type::Avro;
    QByteArray text = {};
    std::vector<Link> links = {};
    QString subject = {}; //!< empty: not reported

    static std::optional<Document> of(const QByteArray &body)
    {
        const auto answer = jsonread::JsonAnswer::read(body);
        if (!answer)
            return std::nullopt;
        jsonread::JsonMembers members(answer->root());
        Document document{.text = members.text("schema").value_or(QString()).toUtf8(),
                          .subject = members.text("subject").value_or(QString())};
        const QString type = members.text("schemaType").value_or(u"AVRO"_s);
        if (type == "PROTOBUF"_L1)
            document.type = RegisteredSchema::Type::Protobuf;
        else if (type == "JSON"_L1)
            document.type = RegisteredSchema::Type::Json;
        else if (type != "AVRO"_L1)
            return std::nullopt;
        for (const auto &each : members.value("references").elements()) {
            jsonread::JsonMembers reference(each);
            const auto name = reference.text("name");
            const auto subject = reference.text("subject");
            const auto version = reference.integer("version");
            if (!name || !subject || !version)
                return std::nullopt;
            document.links.push_back({name->toUtf8(), *subject, *version});
        }
        return document.text.isEmpty() ? std::nullopt : std::optional(std::move(document));
    }
};

//! Shared with workers.
struct SchemaRegistry::Cache
{
    struct Entry
    {
        std::optional<SchemaLookup> result = std::nullopt; //!< nothing while it is loading
        QDeadlineTimer expiry = QDeadlineTimer(QDeadlineTimer::Forever);
    };

    QMutex mutex;
    QWaitCondition loaded;
    SchemaRegistry *registry = nullptr; //!< null once closed
    QHash<QByteArray, std::shared_ptr<Entry>> entries;
    Entry outage; //!< a failure that any other ID would meet too

    SchemaLookup find(const SchemaId &id)
    {
        const QMutexLocker lock(&mutex);
        if (!registry)
            return fail(closedError());
        const QByteArray key = cacheKeyOf(id);
        auto entry = entries.value(key);
        if (!entry || entry->expiry.hasExpired()) {
            if (outage.result && !outage.expiry.hasExpired())
                return *outage.result;
            if (entries.size() >= maxCachedSchemas)
                entries.removeIf([](const auto &each) { return each.value()->result.has_value(); });
            entry = entries[key] = std::make_shared<Entry>();
            QMetaObject::invokeMethod(registry, [owner = registry, id] { owner->load(id); }, Qt::QueuedConnection);
        }
        if (entry->result)
            return *entry->result;
        if (registry->thread()->isCurrentThread())
            return fail({.kind = ErrorKind::Unavailable,
                         .code = u"schema-not-loaded"_s,
                         .component = Component::SchemaRegistry});
        QThreadPool::globalInstance()->releaseThread(); // a slow registry must not starve other work
        const QDeadlineTimer deadline(longestSchemaLookup + RequestThrottle::usualPatience);
        while (registry && !entry->result && loaded.wait(&mutex, deadline)) { }
        QThreadPool::globalInstance()->reserveThread();
        if (entry->result)
            return *entry->result;
        return fail(
            registry ? Error{.kind = ErrorKind::Timeout, .code = u"timeout"_s, .component = Component::SchemaRegistry}
                     : closedError());
    }
};

SchemaRegistry::SchemaRegistry(SchemaRegistryOptions options)
    : m_options(std::move(options))
    , m_cache(std::make_shared<Cache>())
{
    m_cache->registry = this;
    m_http.throttle().enable();
    connect(&m_http, &HttpClient::exchanged, this, &SchemaRegistry::exchanged);
}

SchemaRegistry::~SchemaRegistry()
{
    close();
}

SchemaSource SchemaRegistry::source() const
{
    return [cache = m_cache](const SchemaId &id) { return cache->find(id); };
}

void SchemaRegistry::close()
{
    {
        const QMutexLocker lock(&m_cache->mutex);
        m_cache->registry = nullptr;
        m_cache->loaded.wakeAll();
    }
    m_http.close();
}

QCoro::Task<> SchemaRegistry::load(SchemaId id)
{
    const SchemaLookup result = co_await fetch(id);
    const QMutexLocker lock(&m_cache->mutex);
    Cache::Entry &entry = *m_cache->entries.value(cacheKeyOf(id));
    entry.result = result;
    if (!result) {
        entry.expiry.setRemainingTime(m_options.failureLifetime);
        const ErrorKind kind = result.error().kind;
        if (kind == ErrorKind::Network || kind == ErrorKind::Timeout || kind == ErrorKind::Auth)
            m_cache->outage = entry;
    }
    m_cache->loaded.wakeAll();
}

QCoro::Task<Result<QStringList>> SchemaRegistry::subjectsOf(SchemaId id)
{
    const auto body = co_await download(pathOfSchema(id).replace('?', "/subjects?deleted=true&"));
    const auto answer = body.and_then([](const QByteArray &json) { return jsonread::JsonAnswer::read(json); });
    if (!answer && answer.error().httpStatus != 404)
        co_return fail(answer.error());
    QStringList subjects;
    for (const auto &each : answer ? answer->root().elements() : std::vector<jsonread::JsonValue>())
        subjects += each.toText().value_or(QString());
    co_return subjects;
}

QCoro::Task<bool> SchemaRegistry::mayHaveSeveralContexts()
{
    const auto contexts = co_await download("/contexts");
    co_return contexts ? contexts->contains(',') : contexts.error().httpStatus != 404;
}

QCoro::Task<SchemaLookup> SchemaRegistry::fetch(SchemaId id)
{
    auto root = co_await get(pathOfSchema(id));
    const bool isBySubject = id.guid.isEmpty() && !id.subject.isEmpty();
    const bool hasFixedContext = m_options.url.path().contains("/contexts/"_L1);
    const auto isWanted
        = [&id](const QString &subject) { return subject.sliced(contextOfSubject(subject).size()) == id.subject; };
    // For a subject that it lacks, a registry with contexts answers with the schema of its default context.
    if (root && isBySubject && !isWanted(root->subject) && (!hasFixedContext || !root->links.empty())) {
        const auto subjects = co_await subjectsOf(id);
        if (!subjects && !root->links.empty())
            co_return fail(subjects.error());
        const QStringList names = subjects.value_or(QStringList());
        const auto wanted = std::ranges::find_if(names, isWanted);
        if (wanted != names.end() || root->subject.isEmpty())
            root->subject = wanted == names.end() ? names.value(0) : *wanted;
    }
    // Registries without contexts use the subject as a filter, and it may be named after the record instead.
    if (isBySubject && (root ? !isWanted(root->subject) : root.error().kind == ErrorKind::NotFound)) {
        bool isAmbiguous = false; // the ID alone may name another schema
        if (!hasFixedContext)
            isAmbiguous = co_await mayHaveSeveralContexts();
        if (isAmbiguous)
            co_return fail(
                {.kind = ErrorKind::Rejected,
                 .serverText = u"The topic's subject is not registered. Add /contexts/NAME to the registry URL."_s,
                 .component = Component::SchemaRegistry});
        if (!root) {
            id.subject.clear();
            root = co_await get(pathOfSchema(id));
        }
    }
    if (!root)
        co_return fail(root.error());
    const QByteArray path = pathOfSchema(id);

    // Asked for separately, because registries may reject the parameter for other types, or altogether.
    bool serialized = false;
    if (root->type == RegisteredSchema::Type::Protobuf && !id.wantsSource) {
        const char separator = path.contains('?') ? '&' : '?';
        auto descriptor = co_await get(path + separator + "format=serialized");
        serialized = descriptor.has_value();
        if (descriptor)
            root->text = descriptor->text;
    }

    // Depth first, so that each reference comes after its own. One that was seen is skipped, which also ends a cycle.
    struct Step
    {
        QByteArray name;
        Document document;
        std::size_t next = 0;
    };
    RegisteredSchema schema{.type = root->type, .text = root->text};
    std::vector<Step> open{{.name = {}, .document = *root}};
    QSet<std::pair<QByteArray, QByteArray>> seen;
    qsizetype bytes = schema.text.size();
    while (!open.empty()) {
        Step &step = open.back();
        if (step.next == step.document.links.size()) {
            if (open.size() > 1)
                schema.references.push_back({.name = step.name, .text = step.document.text});
            open.pop_back();
            continue;
        }
        const Document::Link link = step.document.links[step.next++];
        const QString subject
            = (contextOfSubject(link.subject).isEmpty() ? contextOfSubject(step.document.subject) : QString())
            + link.subject;
        const QByteArray linkPath = "/subjects/" + QUrl::toPercentEncoding(subject) + "/versions/"
            + QByteArray::number(link.version) + "?deleted=true";
        if (seen.contains({link.name, linkPath}))
            continue;
        seen.insert({link.name, linkPath});
        if (seen.size() > maxReferences)
            co_return fail({.kind = ErrorKind::TooLarge,
                            .code = ErrorCode::TooManyReferences,
                            .component = Component::SchemaRegistry});
        const QByteArray documentPath = serialized ? QByteArray(linkPath + "&format=serialized") : linkPath;
        auto document = co_await get(documentPath);
        if (!document)
            co_return fail(document.error());
        document->subject = subject;
        bytes += document->text.size();
        if (bytes > maxSchemaBytes)
            co_return fail(
                {.kind = ErrorKind::TooLarge, .code = ErrorCode::TooLarge, .component = Component::SchemaRegistry});
        open.push_back({.name = link.name, .document = *std::move(document)});
    }
    co_return std::make_shared<const RegisteredSchema>(std::move(schema));
}

QCoro::Task<Result<QByteArray>> SchemaRegistry::download(QByteArray path)
{
    if (!m_tlsLoaded) {
        if (const auto loaded = m_http.setTls(m_options.tls); !loaded)
            co_return fail(loaded.error());
        m_tlsLoaded = true;
    }
    const QByteArray base = m_options.url.toEncoded(QUrl::RemoveQuery | QUrl::RemoveFragment | QUrl::RemoveUserInfo);
    HttpRequest request{.url = QUrl::fromEncoded(base.chopped(base.endsWith('/') ? 1 : 0) + path),
                        .headers = {{"Accept", "application/vnd.schemaregistry.v1+json, application/json"}},
                        .timeout = registryTimeout,
                        .maxBody = maxSchemaBytes,
                        .component = Component::SchemaRegistry};
    Secret credential = m_options.bearerToken;
    if (credential.isEmpty() && !m_options.user.isEmpty())
        credential = Secret((m_options.user.toUtf8() + ':').append(m_options.password.reveal()).toBase64());
    if (!credential.isEmpty()) {
        QByteArray scheme = m_options.bearerToken.isEmpty() ? "Basic " : "Bearer ";
        request.secretHeaders.emplace_back("Authorization", Secret(scheme.append(credential.reveal())));
    }
    if (!m_options.logicalCluster.isEmpty())
        request.headers.emplace_back("target-sr-cluster", m_options.logicalCluster.toUtf8());
    if (!m_options.identityPool.isEmpty())
        request.headers.emplace_back("Confluent-Identity-Pool-Id", m_options.identityPool.toUtf8());

    const auto response = co_await m_http.send(std::move(request));
    if (!response)
        co_return fail(response.error());
    if (response->status != 200) {
        Error error = registryError(*response);
        const QByteArray text = m_options.password.redact(credential.redact(error.serverText.toUtf8()));
        error.serverText = QString::fromUtf8(text).left(Error::maxServerText);
        co_return fail(std::move(error));
    }
    co_return response->body;
}

QCoro::Task<Result<SchemaRegistry::Document>> SchemaRegistry::get(QByteArray path)
{
    const auto body = co_await download(path);
    if (!body)
        co_return fail(body.error());
    auto document = Document::of(*body);
    if (!document)
        co_return fail(
            {.kind = ErrorKind::Malformed, .code = u"not-a-schema"_s, .component = Component::SchemaRegistry});
    co_return *std::move(document);
}

} // namespace dlo
