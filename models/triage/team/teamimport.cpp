// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamimport.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalfile.h"
#include "messages/names/sharedname.h"
#include "triage/team/teamjournal.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::teamimport {

namespace {

struct LocalBroker
{
    QString key = {};
    QString connection = {};

    bool operator==(const LocalBroker &) const = default;
};

//! Without a connection to it, a broker gets a key that no connection has. A key that still fits is kept.
LocalBroker localBrokerOf(const QString &text, const std::vector<TeamAttachment> &attachments,
                          const LocalBroker &known = {})
{
    const TeamBroker broker = TeamBroker::fromString(text);
    const auto rank = [&](const TeamAttachment &each) {
        return std::tuple(each.broker.isSameAs(broker), !each.profile.temporary, each.key == known.key,
                          each.profile.id == known.connection);
    };
    if (const auto best = std::ranges::max_element(attachments, {}, rank);
        best != attachments.end() && std::get<0>(rank(*best)))
        return {best->key, best->profile.id};
    const QByteArray hash = QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toHex().first(12);
    return known.key.isEmpty() ? LocalBroker{broker.address + " #"_L1 + QLatin1StringView(hash), {}} : known;
}

//! "a,b" as \a pattern for each, where "\\1" is the column.
QString forEachColumn(QLatin1StringView columns, const QString &pattern)
{
    return QString(columns).replace(QRegularExpression(uR"((\w+))"_s), pattern);
}

QString valuesIn(QLatin1StringView columns)
{
    return forEachColumn(columns, uR"(b->>'\1')"_s);
}

class Importer
{
public:
    Importer(JournalFile &file, const std::vector<TeamAttachment> &attachments)
        : m_file(file)
        , m_attachments(attachments)
    { }

    //! A kind that this version does not know is passed over.
    Result<void> add(const QJsonObject &event)
    {
        const QString kind = event["kind"_L1].toString();
        m_event = event;
        m_body = QJsonDocument::fromJson(text("body"_L1).toUtf8()).object();
        if (kind == "record"_L1)
            return m_file
                .query(
                    u"INSERT OR REPLACE INTO team_records VALUES (?,?,?,?,?)"_s,
                    {text("broker"_L1), text("key"_L1), event["seq"_L1].toInteger(), text("who"_L1), text("body"_L1)})
                .result();
        if (kind == "action"_L1)
            return localBroker().and_then([this](const LocalBroker &broker) { return addAction(broker); });
        if (kind == "run"_L1)
            return localBroker().and_then([this](const LocalBroker &broker) { return addRun(broker); });
        if (kind == "verification"_L1)
            return addVerification();
        if (kind == "mark"_L1)
            return addMark();
        return kind == "reopen"_L1 ? addReopen() : Result<void>();
    }

private:
    [[nodiscard]] QString text(QLatin1StringView member) const { return m_event[member].toString(); }
    [[nodiscard]] QString body() const
    {
        return QString::fromUtf8(QJsonDocument(m_body).toJson(QJsonDocument::Compact));
    }

    Result<LocalBroker> localBroker()
    {
        const QString broker = text("broker"_L1);
        if (const auto known = m_brokers.constFind(broker); known != m_brokers.cend())
            return *known;
        const LocalBroker made = localBrokerOf(broker, m_attachments);
        auto row = m_file.query(
            u"INSERT INTO team_brokers VALUES (?,?,?) ON CONFLICT DO UPDATE SET key=key RETURNING key, connection"_s,
            {broker, made.key, made.connection});
        return row.expectRow().transform(
            [&] { return m_brokers[broker] = {row.value(0).toString(), row.value(1).toString()}; });
    }

    //! An open run is not ours to resume, so it gets a state of its own.
    Result<void> addRun(const LocalBroker &broker)
    {
        using teamjournal::runColumns;
        static const QString sql
            = u"INSERT OR IGNORE INTO runs (%1, broker, connection, who, plan_file, origin, computer) "
              "SELECT %2, ?, ?, ?, '', ?, ? FROM (SELECT ? AS b) WHERE true "
              "ON CONFLICT (origin) WHERE origin IS NOT NULL DO UPDATE SET changed_at=excluded.changed_at, "
              "state=excluded.state, "
              "counts=excluded.counts"_s.arg(runColumns, valuesIn(runColumns));
        if (m_body["state"_L1] == "open"_L1)
            m_body["state"_L1] = QString(journalrow::teamStepPrefix + "open"_L1);
        return m_file
            .query(sql, {broker.key, broker.connection, text("who"_L1), text("key"_L1), text("computer"_L1), body()})
            .result();
    }

    [[nodiscard]] DeadLetter message() const
    {
        const LetterKey key = readLetterKey(m_body["letter_key"_L1].toString()).value_or(LetterKey());
        DeadLetter made{.rowId = key.rowId,
                        .messageId = m_body["messageId"_L1].toString(),
                        .transactionId = key.transactionId,
                        .failedAt = key.failedAt != 0 ? std::optional(key.failedAt) : std::nullopt,
                        .sourceQueue = m_body["sourceQueue"_L1].toString(),
                        .error = m_body["cause"_L1].toString()};
        made.address.queue = key.queue;
        made.address.partitionId = key.partitionId;
        made.address.group = key.group;
        if (m_body["partition"_L1].isString())
            made.address.partition = m_body["partition"_L1].toString();
        if (const QString name = m_body["name"_L1].toString(); !name.isEmpty())
            made.headers = {sharedname::headerOf({name, m_body["field"_L1].toString()})};
        return made;
    }

    //! It is stored like an entry whose trash was emptied. A repeat failure that we have found ourselves stays.
    Result<void> addAction(const LocalBroker &broker)
    {
        using teamjournal::actionColumns;
        static const QString insert
            = u"INSERT OR IGNORE INTO entries (%1, broker, connection, who, origin, computer, letter, "
              "cause, run, sent_hash, payload_kept, sent_payload_kept) SELECT %2, ?, ?, ?, ?, ?, ?, b->>'cause', "
              "ifnull((SELECT id FROM runs WHERE origin=b->>'run'), 0), iif(b->>'edited', x'01', NULL), %3, %3 "
              "FROM (SELECT ? AS b) RETURNING id"_s.arg(actionColumns, valuesIn(actionColumns),
                                                        QString::number(journalrow::Emptied));
        static const QString update
            = u"UPDATE OR IGNORE entries SET %1, %2 FROM (SELECT ? AS b) WHERE origin=? RETURNING id"_s.arg(
                forEachColumn("changed_at,step,note,new_transaction_id,new_message_id,may_have_been_sent"_L1,
                              uR"(\1=b->>'\1')"_s),
                forEachColumn("died_at,died_as,died_by"_L1, uR"(\1=iif(died_at IS NULL, b->>'\1', \1))"_s));
        const QString step = m_body["step"_L1].toString();
        if (isOpen(journalrow::stepOf(step)))
            m_body["step"_L1] = QString(journalrow::teamStepPrefix + step);
        if (journalrow::stepOf(step) == Step::Unknown) // whoever takes its claim over has decided to send
            m_body["may_have_been_sent"_L1] = 0;

        const DeadLetter stored = message();
        auto id = m_file.query(update, {body(), text("key"_L1)}).number();
        if (id == 0) {
            id = m_file
                     .query(insert,
                            {broker.key, broker.connection, text("who"_L1), text("key"_L1), text("computer"_L1),
                             writeLetterRecord(stored), body()})
                     .number();
            if (const auto counted = m_file.query(u"UPDATE team SET actions=actions+1"_s).result(); !counted)
                return counted;
        }
        if (!id)
            return fail(id.error());
        QStringList terms = sharedname::termsOf(m_body["name"_L1].toString());
        for (const QString &each : {stored.rowId, stored.messageId, stored.transactionId,
                                    m_body["new_transaction_id"_L1].toString(), m_body["new_message_id"_L1].toString()})
            terms += each.toCaseFolded();
        const QJsonDocument list(QJsonArray::fromStringList(terms));
        return m_file
            .query(u"INSERT OR IGNORE INTO team_terms SELECT value, ? FROM json_each(?) WHERE value<>''"_s,
                   {*id, QString::fromUtf8(list.toJson(QJsonDocument::Compact))})
            .result();
    }

    Result<void> addVerification()
    {
        using teamjournal::verificationColumns;
        const bool isOfRun = m_body["ofRun"_L1].toInt() != 0;
        const QString sql = u"INSERT OR REPLACE INTO verifications (run, entry, %1) SELECT %2, %3 "
                            "FROM (SELECT ? AS b) CROSS JOIN %4 WHERE origin=? AND b->>'progress' IS NOT NULL"_s.arg(
                                verificationColumns, isOfRun ? "id, 0"_L1 : "0, id"_L1, valuesIn(verificationColumns),
                                isOfRun ? "runs"_L1 : "entries"_L1);
        return m_file.query(sql, {body(), text("key"_L1)}).result();
    }

    //! Our own change of that mark is later if the team does not have it yet. "shared" is 2, so that it is not sent
    //! back.
    Result<void> addMark()
    {
        using teamjournal::markColumns;
        static const QString sql
            = u"INSERT OR REPLACE INTO log_marks (%1, who, shared) SELECT %2, ?, 2 FROM (SELECT ? AS b)"_s.arg(
                markColumns, valuesIn(markColumns));
        if (!m_unsentMarks) {
            auto rows = m_file.query(u"SELECT item FROM team_outbox WHERE kind='mark'"_s);
            for (m_unsentMarks.emplace(); rows.next();)
                *m_unsentMarks += rows.value(0).toString();
        }
        if (m_unsentMarks->contains(text("key"_L1).section(u'/', 1)))
            return {};
        return m_file.query(sql, {text("who"_L1), body()}).result();
    }

    Result<void> addReopen()
    {
        return m_file
            .query(u"INSERT OR IGNORE INTO reopens (letter_key, at, who, origin, last_entry) "
                   "SELECT ?, ?, ?, ?, ifnull(max(id), 0) FROM entries"_s,
                   {m_body["letter_key"_L1].toString(), m_body["at"_L1].toInteger(), text("who"_L1), text("key"_L1)})
            .result();
    }

    JournalFile &m_file;
    const std::vector<TeamAttachment> &m_attachments;
    QHash<QString, LocalBroker> m_brokers;
    std::optional<QSet<QString>> m_unsentMarks;
    QJsonObject m_event;
    QJsonObject m_body;
};

//! A journal from a backup numbers its outbox as before, so the team would take new rows for ones that it has.
Result<bool> renumberOutbox(JournalFile &file, qint64 received)
{
    const auto highest = file.query(u"SELECT seq FROM sqlite_sequence WHERE name='team_outbox'"_s).number();
    if (!highest || *highest >= received)
        return highest.transform([](qint64) { return false; });
    return file.query(u"UPDATE team_outbox SET seq=seq+?"_s, {received})
        .result()
        .and_then([&] { return file.database().run(u"DELETE FROM sqlite_sequence WHERE name='team_outbox'"_s); })
        .and_then([&] {
            return file.query(u"INSERT INTO sqlite_sequence VALUES ('team_outbox', ?)"_s, {*highest + received})
                .result(true);
        });
}

} // namespace

Result<bool> assignBrokers(JournalFile &file, const std::vector<TeamAttachment> &attachments)
{
    const auto brokers
        = file.query(u"SELECT broker, key, connection FROM team_brokers"_s).list([](const QSqlQuery &row) {
              return std::pair(row.value(0).toString(), LocalBroker{row.value(1).toString(), row.value(2).toString()});
          });
    if (!brokers)
        return fail(brokers.error());
    bool hasMoved = false;
    for (const auto &[broker, known] : *brokers) {
        const LocalBroker now = localBrokerOf(broker, attachments, known);
        if (now == known)
            continue;
        hasMoved = true;
        const auto moved = file.transact([&]() -> Result<void> {
            const QString account = TeamBroker::fromString(broker).identity.toString();
            const QVariantList values{now.key, now.connection, known.key, account};
            for (const QString &sql :
                 {u"UPDATE entries SET broker=?, connection=? WHERE broker=? AND account=? AND origin IS NOT NULL"_s,
                  u"UPDATE runs SET broker=?, connection=? WHERE broker=? AND origin IS NOT NULL AND ifnull((SELECT "
                  u"account "
                  "FROM entries WHERE run=runs.id AND run<>0 LIMIT 1), '')=?"_s}) {
                if (auto done = file.query(sql, values).result(); !done)
                    return done;
            }
            return file
                .query(u"UPDATE team_brokers SET key=?, connection=? WHERE broker=?"_s,
                       {now.key, now.connection, broker})
                .result();
        });
        if (!moved)
            return fail(moved.error());
    }
    return hasMoved;
}

Result<void> store(JournalFile &file, const QJsonObject &answer, qint64 sent,
                   const std::vector<TeamAttachment> &attachments)
{
    const auto state = teamjournal::state(file);
    if (!state || state->team != answer["team"_L1].toString())
        return state.transform([](const teamjournal::State &) { });
    Importer importer(file, attachments);
    for (const auto &each : answer["events"_L1].toArray()) {
        const QJsonObject event = each.toObject();
        if (event["seq"_L1].toInteger() <= state->cursor) // another process was first
            continue;
        if (auto added = importer.add(event); !added)
            return added;
    }
    const auto renumbered = renumberOutbox(file, answer["receivedBefore"_L1].toInteger());
    if (!renumbered)
        return fail(renumbered.error());
    return file.query(u"DELETE FROM team_outbox WHERE seq<=?"_s, {*renumbered ? 0 : sent}).result().and_then([&] {
        return file
            .query(
                u"UPDATE team SET cursor=max(cursor, ?), synced_at=iif(?, synced_at, ?)"_s,
                {answer["cursor"_L1].toInteger(), answer["hasMore"_L1].toBool(), QDateTime::currentMSecsSinceEpoch()})
            .result();
    });
}

} // namespace dlo::teamimport
