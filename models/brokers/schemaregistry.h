// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpclient.h"
#include "base/core/registeredschema.h"
#include "base/core/secret.h"

#include <QUrl>

#include <chrono>
#include <memory>

namespace dlo {

struct SchemaRegistryOptions
{
    QUrl url = {}; //!< http or https, may have a path; no user info
    QString user = {}; //!< Basic authentication, if not empty
    Secret password = {};
    Secret bearerToken = {}; //!< used instead of Basic, if not empty
    QString logicalCluster = {}; //!< header target-sr-cluster
    QString identityPool = {}; //!< header Confluent-Identity-Pool-Id
    TlsOptions tls = {};
    //! For how long a failed lookup is returned again, so that a bulk run does not ask once for each record.
    std::chrono::milliseconds failureLifetime = std::chrono::seconds(10);
};

/*! Reads schemas from a Confluent-compatible Schema Registry. It sends only GET requests, so it cannot register one.
    Schemas are cached, and concurrent lookups of one ID share their requests.

    Thread: the GUI thread. The broker calls close() when it closes. */
class SchemaRegistry : public QObject
{
    Q_OBJECT
public:
    //! Of one response, and of a schema with all its references.
    static constexpr qsizetype maxSchemaBytes = qsizetype(8) * 1024 * 1024;
    static constexpr int maxReferences = 200;

    //! Makes no request. Unreadable TLS files fail the lookups, so they do not block the connection.
    explicit SchemaRegistry(SchemaRegistryOptions options);
    ~SchemaRegistry() override;

    /*! Errors: those of HttpClient; Auth, Forbidden, NotFound or Unavailable by status, with the registry's message;
        Malformed "not-a-schema"; TooLarge "too-large" or "too-many-references". On the GUI thread it never waits: it
       starts the lookup and returns Unavailable "schema-not-loaded". */
    [[nodiscard]] SchemaSource source() const;
    //! Waiting and later lookups return Cancelled.
    void close();

Q_SIGNALS:
    void exchanged(const dlo::HttpExchange &exchange);

private:
    struct Cache;
    struct Document;

    QCoro::Task<> load(SchemaId id);
    QCoro::Task<Result<QStringList>> subjectsOf(SchemaId id);
    QCoro::Task<bool> mayHaveSeveralContexts();
    QCoro::Task<SchemaLookup> fetch(SchemaId id);
    QCoro::Task<Result<Document>> get(QByteArray path);
    QCoro::Task<Result<QByteArray>> download(QByteArray path);

    SchemaRegistryOptions m_options;
    HttpClient m_http;
    std::shared_ptr<Cache> m_cache;
    bool m_tlsLoaded = false;
};

} // namespace dlo
