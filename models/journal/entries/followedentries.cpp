// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/followedentries.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/entries/restores.h"
#include "journal/journalschema.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo::followedentries {

namespace {

//! Needs the broker and the earliest time as values.
QString followedSince()
{
    return u"broker=? AND at>=? AND %1 AND NOT %2"_s.arg(journalrow::isFollowed, isRestoreRow());
}

//! A replay sends the message's own bytes.
Result<std::vector<JournalEntry>> selectWithHash(JournalFile &file, const QString &rest, const QVariantList &values)
{
    static const QString select = u"SELECT %1, CASE WHEN action='replay' OR origin IS NOT NULL THEN letter_hash "
                                  "ELSE sent_hash END AS content_hash FROM entries "_s.arg(journalrow::columns);
    static const int hashColumn = int(journalrow::columns.count(u',')) + 1;
    return file.query(select + rest, values).list([](const QSqlQuery &row) {
        JournalEntry entry = journalrow::entryOf(row);
        entry.contentHash = row.value(hashColumn).toByteArray();
        return entry;
    });
}

template <typename Values, typename Text>
QString jsonOfClues(const Values &values, Text text)
{
    QJsonArray array;
    for (const auto &value : values) {
        if (!value.isEmpty())
            array.append(text(value));
    }
    return QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact));
}

} // namespace

QString segmentKey()
{
    return u"printf('%06d/%d/%s/%s', changed_at/86400000, run, "_s + journalrow::letterQueue + ", to_queue)"_L1;
}

Result<std::vector<JournalEntry>> after(JournalFile &file, const QString &broker, EpochMs since, FollowedPlace place)
{
    static const QString sql
        = u"WHERE %1 AND (changed_at, id)>(?, ?) ORDER BY changed_at, id LIMIT ?"_s.arg(followedSince());
    // What began since then also changed since then, which lets the index limit the search.
    return selectWithHash(file, sql,
                          {broker, since, std::max(place.changedAt, since - 1), place.id, Journal::followedAtOnce});
}

Result<std::vector<Segment>> segments(JournalFile &file, const QString &broker, EpochMs since)
{
    static const QString sql
        = u"SELECT %1, run, letter_key, to_queue, changed_at FROM entries INDEXED BY followed_segments "
          "WHERE broker=? AND %1<? AND %2 ORDER BY 1 DESC, changed_at DESC LIMIT 1"_s.arg(segmentKey(),
                                                                                          journalrow::isFollowed);
    constexpr EpochMs day = 86'400'000;
    std::vector<Segment> found;
    for (QString key = u"~"_s;;) {
        auto row = file.query(sql, {broker, key});
        const EpochMs changedAt = row.next() ? row.value(4).toLongLong() : -day;
        if (changedAt / day < std::max<EpochMs>(since, 0) / day) {
            std::ranges::reverse(found);
            return row.result(std::move(found));
        }
        key = row.value(0).toString();
        const QString origin = readLetterKey(row.value(2).toString()).value_or(LetterKey()).queue;
        const QString destination = row.value(3).toString();
        if (changedAt >= since)
            found.push_back(
                {key, row.value(1).toLongLong(), origin, destination.isEmpty() ? origin : destination, changedAt});
    }
}

Result<std::vector<JournalEntry>> ofSegment(JournalFile &file, const QString &broker, EpochMs since, const QString &key,
                                            FollowedPlace place)
{
    static const QString sql
        = u"INDEXED BY followed_segments WHERE %1 AND %2=? AND changed_at>=? "
          "AND (changed_at, id)>(?, ?) ORDER BY changed_at, id LIMIT ?"_s.arg(followedSince(), segmentKey());
    const EpochMs from = std::max(place.changedAt, since - 1);
    return selectWithHash(file, sql, {broker, since, key, from, from, place.id, Journal::followedAtOnce});
}

Result<std::vector<JournalEntry>> matching(JournalFile &file, const QString &broker, EpochMs since, const Clues &clues,
                                           qsizetype mostPerClue)
{
    if (const auto indexed = journalschema::createBrowsingIndexes(file.database()); !indexed)
        return fail(indexed.error());
    const auto hashStart = [](const QByteArray &hash) { return QString::fromLatin1(hash.left(8).toHex()); };
    const QString hashes = jsonOfClues(clues.contentHashes, hashStart);
    const std::array<std::pair<QString, QString>, 4> lookups{{
        {u"archive_sent_as WHERE new_transaction_id<>'' AND new_transaction_id=clue.value"_s,
         jsonOfClues(clues.transactionIds, std::identity())},
        {u"archive_sent_message WHERE new_message_id<>'' AND new_message_id=clue.value"_s,
         jsonOfClues(clues.messageIds, std::identity())},
        {u"archive_content WHERE letter_hash IS NOT NULL AND substr(letter_hash,1,8)=unhex(clue.value)"_s, hashes},
        {u"archive_edited_content WHERE %1 AND substr(sent_hash,1,8)=unhex(clue.value)"_s.arg(
             journalrow::sentOtherBytes),
         hashes},
    }};
    QStringList selects;
    QVariantList values;
    for (const auto &[condition, json] : lookups) {
        selects += u"SELECT found.id FROM json_each(?) clue CROSS JOIN entries found WHERE found.id IN "
                   "(SELECT id FROM entries INDEXED BY %1 AND %2 ORDER BY id DESC LIMIT ?)"_s.arg(condition,
                                                                                                  followedSince());
        values << json << broker << since << mostPerClue;
    }
    return selectWithHash(file, u"WHERE id IN (%1) ORDER BY id"_s.arg(selects.join(" UNION ALL "_L1)), values);
}

} // namespace dlo::followedentries
