// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamdatabase.h"

#include "base/core/wakeup.h"
#include "base/storage/serialworker.h"

#include <QFile>
#include <QJsonDocument>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr auto teamDriver = "QPSQL"_L1;
//! For a tunnel that accepts what we send and never answers, which TCP cannot notice.
constexpr auto longestTeamCall = 25s;

Error teamError(ErrorKind kind, const QString &code, const QString &text)
{
    return {.kind = kind,
            .code = code,
            .serverText = text.simplified().left(Error::maxServerText),
            .component = Component::TeamDatabase};
}

//! libpq gives no SQLSTATE for a failed connection.
Error teamErrorOf(const QSqlError &error)
{
    const QString text = error.databaseText().isEmpty() ? error.driverText() : error.databaseText();
    const QString state = error.nativeErrorCode();
    if (state == "42501"_L1)
        return teamError(ErrorKind::Forbidden, u"team-forbidden"_s, text.section(u'\n', 0, 0));
    if (state.isEmpty() && text.contains("password"_L1))
        return teamError(ErrorKind::Auth, u"team-password"_s, text.section(u'\n', 0, 0));
    if (state.isEmpty() && (text.contains("certificate"_L1) || text.contains("support SSL"_L1)))
        return teamError(ErrorKind::Tls, u"team-tls"_s, text);
    const bool isLink = state.isEmpty() || state.startsWith("08"_L1) || state.startsWith("57P"_L1);
    return teamError(isLink ? ErrorKind::Network : ErrorKind::Unavailable, u"team-unreachable"_s,
                     text.section(u'\n', 0, 0));
}

//! Qt closes every registered connection at exit, also one that a thread still waits on.
struct UnregisteredDatabase : QSqlDatabase
{
    UnregisteredDatabase()
        : QSqlDatabase(QString(teamDriver))
    { }
};

} // namespace

//! Except for \c worker, it is used only on that thread.
class TeamDatabase::Link
{
public:
    Link(TeamAddress address, Secret password)
        : m_address(std::move(address))
        , m_password(std::move(password))
    { }

    void close() { m_database.reset(); }

    Result<QJsonObject> install()
    {
        QFile schema(u":/team/schema.sql"_s);
        if (!schema.open(QIODevice::ReadOnly))
            return fail(teamError(ErrorKind::Unavailable, u"team-schema"_s, schema.errorString()));
        auto done
            = value(u"SELECT pg_advisory_xact_lock(hashtext('dlo')); DO $install$ BEGIN "
                    "IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = 'dlo') THEN "
                    "EXECUTE 'SET LOCAL ROLE ' || (SELECT datdba::regrole FROM pg_database WHERE datname = "
                    "current_database()); "
                    "EXECUTE $schema$%1$schema$; END IF; END $install$"_s.arg(QString::fromUtf8(schema.readAll())))
                  .and_then([this](const QVariant &) { return checkVersion(); });
        if (!done && done.error().kind == ErrorKind::Forbidden) {
            const QString owner = value(u"SELECT datdba::regrole FROM pg_database WHERE datname = current_database()"_s)
                                      .value_or(QVariant())
                                      .toString();
            done.error().serverText = tr("The role %1 must be a member of the role %2, which owns the database.")
                                          .arg(m_address.role(), owner);
        }
        return done.transform([] { return QJsonObject(); });
    }

    //! The request goes as base64, which needs no quoting and saves the round trip of a prepared statement.
    Result<QJsonObject> exchange(const QJsonObject &request)
    {
        const QString sql = u"SELECT dlo.exchange(convert_from(decode('%1', 'base64'), 'UTF8')::jsonb) FROM dlo.team "
                            "WHERE version = %2"_s.arg(
                                QString::fromLatin1(QJsonDocument(request).toJson(QJsonDocument::Compact).toBase64()),
                                QString::number(schemaVersion));
        const bool wasOpen = m_database.has_value();
        auto answer = value(sql);
        if (!answer && wasOpen && !m_database) // the server may have restarted since the last call
            answer = value(sql);
        if (answer && !answer->isNull())
            return QJsonDocument::fromJson(answer->toString().toUtf8()).object();
        const Result<void> version = m_database ? checkVersion() : Result<void>();
        return fail(version.error_or(answer.error_or(teamError(ErrorKind::Malformed, u"team-schema"_s, {}))));
    }

    SerialWorker worker{u"team"_s};

private:
    Result<void> checkVersion()
    {
        const auto version = value(u"SELECT max(version) FROM dlo.team"_s);
        if (version && version->toInt() != schemaVersion) {
            return fail(
                teamError(ErrorKind::Rejected, u"team-newer"_s,
                          tr("It has schema version %1, and this program knows only version %2. Upgrade the program.")
                              .arg(version->toInt())
                              .arg(schemaVersion)));
        }
        return version.transform([](const QVariant &) { });
    }

    Result<void> open()
    {
        if (!QSqlDatabase::isDriverAvailable(teamDriver))
            return fail(
                teamError(ErrorKind::Unavailable, u"team-driver"_s, tr("Qt's PostgreSQL driver is not installed.")));
        UnregisteredDatabase database;
        database.setHostName(m_address.url().host());
        database.setPort(m_address.url().port(5432));
        database.setDatabaseName(m_address.database());
        database.setConnectOptions(
            m_address.tlsOptions()
            + ";application_name=dead-letter-office;connect_timeout=5;"
              "keepalives_idle=5;keepalives_interval=2;keepalives_count=3;tcp_user_timeout=10000"_L1);
        if (!database.open(m_address.role(), QString::fromUtf8(m_password.reveal())))
            return fail(teamErrorOf(database.lastError()));
        m_database = database;
        return {};
    }

    //! Runs \a statements as one transaction. The result is the first value of the last one that has any.
    Result<QVariant> value(const QString &statements)
    {
        if (const auto opened = m_database ? Result<void>() : open(); !opened)
            return fail(opened.error());
        Result<QVariant> result;
        {
            QSqlQuery query(*m_database);
            const bool ran = query.exec(
                "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL synchronous_commit = on; "
                "SET LOCAL statement_timeout = '20s'; SET LOCAL jit = off; SET LOCAL client_min_messages = error; "_L1
                + statements);
            for (bool hasResult = ran; hasResult; hasResult = query.nextResult()) {
                if (query.next())
                    result = query.value(0);
            }
            if (query.lastError().isValid())
                result = fail(teamErrorOf(query.lastError()));
        }
        if (!result && result.error().kind == ErrorKind::Network)
            close();
        return result;
    }

    TeamAddress m_address;
    Secret m_password;
    std::optional<QSqlDatabase> m_database;
};

TeamDatabase::TeamDatabase(TeamAddress address, Secret password)
    : m_address(std::move(address))
    , m_password(std::move(password))
{ }

TeamDatabase::~TeamDatabase()
{
    retire(500ms);
}

//! libpq cannot be interrupted, so a thread that still waits is left to itself.
void TeamDatabase::retire(std::chrono::milliseconds patience)
{
    static auto *const abandoned = new std::vector<std::unique_ptr<Link>>;
    if (!m_link)
        return;
    m_link->worker.post([link = m_link.get()] { link->close(); });
    if (!m_link->worker.drain(QDeadlineTimer(patience)))
        abandoned->push_back(std::move(m_link));
    m_link.reset();
}

QCoro::Task<Result<QJsonObject>> TeamDatabase::call(std::function<Result<QJsonObject>(Link &)> work)
{
    struct Wait
    {
        Wakeup wakeup = {};
        std::optional<Result<QJsonObject>> answer = std::nullopt;
    };
    const auto self = shared_from_this();
    if (!m_link)
        m_link = std::make_unique<Link>(m_address, m_password);
    const auto wait = std::make_shared<Wait>();
    const auto end = [weak = std::weak_ptr(wait)](std::optional<Result<QJsonObject>> answer = std::nullopt) {
        if (const auto waiting = weak.lock()) {
            waiting->answer = std::move(answer);
            waiting->wakeup.open();
        }
    };
    m_link->worker.run([link = m_link.get(), work] { return work(*link); }).then(QCoreApplication::instance(), end);
    QTimer::singleShot(longestTeamCall, QCoreApplication::instance(), [end] { end(); });
    co_await wait->wakeup;
    if (wait->answer)
        co_return *wait->answer;
    retire(0ms);
    co_return fail(teamError(ErrorKind::Timeout, u"team-unreachable"_s, tr("It did not respond in time.")));
}

QCoro::Task<Result<void>> TeamDatabase::install()
{
    const auto done = co_await call(&Link::install);
    co_return done.transform([](const QJsonObject &) { });
}

QCoro::Task<Result<QJsonObject>> TeamDatabase::exchange(QJsonObject request)
{
    return call([asked = std::move(request)](Link &link) { return link.exchange(asked); });
}

} // namespace dlo
