// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/letterhistory.h"

#include "journal/journalfile.h"
#include "journal/trash/trashquery.h"
#include "journal/entries/journalrow.h"
#include "journal/journalschema.h"
#include "journal/entries/letterrecord.h"

#include <QSet>

#include <algorithm>
#include <deque>

using namespace Qt::StringLiterals;

namespace dlo::letterhistory {

namespace {

struct Found
{
    HistoryEntry entry;
    DeadLetter letter; //!< without its payload
};

//! By its queue and its failure time, \a letter can be the copy that \a sending made.
bool mayHaveBecome(const JournalEntry &sending, const DeadLetter &letter)
{
    const LetterKey key = letter.key();
    return sending.letter != key && repeatmatch::destinationOf(sending) == letter.home().queue
        && repeatmatch::mayBeFailureOf(sending, key.failedAt);
}

class Reader
{
public:
    Reader(JournalFile &file, QString broker, LetterHistory &history)
        : m_file(file)
        , m_broker(std::move(broker))
        , m_history(history)
    { }

    //! Own actions, then both ways along the links.
    Result<void> follow(const DeadLetter &letter)
    {
        auto own = actionsOn(letter.key());
        if (!own)
            return fail(own.error());
        m_keys.insert(letter.key());
        for (const Found &each : *own)
            add(each, Kinship::Own);
        if (auto back = goBack(letter); !back)
            return back;
        return goOn(std::move(*own));
    }

    Result<void> addSameContent(const DeadLetter &letter)
    {
        if (!letter.payload.isPresent())
            return {};
        const QByteArray hash = journalrow::hashOf(letter.payload.view(), m_file.idKey());
        for (const auto &column : {u"letter_hash"_s, u"sent_hash"_s}) {
            const auto isIndexed = column == "sent_hash"_L1 ? journalrow::sentOtherBytes : "letter_hash IS NOT NULL"_L1;
            auto alike = select(u"%1 AND substr(%2,1,8)=? AND %2=? AND +broker=?"_s.arg(isIndexed, column),
                                {hash.first(8), hash, m_broker});
            if (!alike)
                return fail(alike.error());
            for (const Found &each : *alike) {
                if (each.entry.entry.letter.queue == letter.address.queue
                    || repeatmatch::destinationOf(each.entry.entry) == letter.home().queue)
                    add(each, Kinship::SameContent);
            }
        }
        return {};
    }

private:
    Result<std::vector<Found>> select(const QString &where, const QVariantList &values) const
    {
        auto rows = m_file.query(
            u"SELECT %1, payload_kept, letter_hash, sent_hash FROM entries WHERE %2 ORDER BY id DESC LIMIT %3"_s.arg(
                journalrow::columns, where, QString::number(LetterHistory::mostEntries + 1)),
            values);
        std::vector<Found> found;
        while (rows.next()) {
            Found each;
            each.entry.entry = journalrow::entryOf(rows.row());
            if (auto letter = readLetterRecord(rows.value(u"letter"_s).toByteArray()))
                each.letter = std::move(*letter);
            const auto own = rows.value(u"letter_hash"_s).toByteArray();
            const auto sent = rows.value(u"sent_hash"_s).toByteArray();
            each.entry.edited = !own.isEmpty() && !sent.isEmpty() && own != sent;
            each.entry.isKept
                = fateOf(each.entry.entry) && rows.value(u"payload_kept"_s).toInt() != journalrow::Emptied;
            found.push_back(std::move(each));
        }
        return rows.result(std::move(found));
    }

    Result<std::vector<Found>> actionsOn(const LetterKey &letter) const
    {
        return select(u"broker=? AND %1=?"_s.arg(journalrow::messageKey),
                      {m_broker, journalrow::messageKeyOf(letter.toString())});
    }

    void add(const Found &found, Kinship kinship)
    {
        if (m_ids.contains(found.entry.entry.id))
            return;
        if (m_history.entries.size() >= LetterHistory::mostEntries) {
            m_history.isWhole = false;
            return;
        }
        m_ids.insert(found.entry.entry.id);
        m_history.entries.push_back(found.entry);
        m_history.entries.back().kinship = kinship;
    }

    //! The sendings that became \a letter, those that became their letters, and so on.
    Result<void> goBack(const DeadLetter &letter)
    {
        std::deque<DeadLetter> letters{letter};
        const auto addEarlier = [&](const Found &found) {
            add(found, Kinship::Before);
            if (!m_keys.contains(found.letter.key()))
                letters.push_back(found.letter);
            m_keys.insert(found.letter.key());
        };
        for (; !letters.empty() && m_history.isWhole; letters.pop_front()) {
            const DeadLetter &became = letters.front();
            // Also those that no id tells any more.
            auto noted
                = select(u"broker=? AND died_as=? AND died_at IS NOT NULL"_s, {m_broker, became.key().toString()});
            if (!noted)
                return fail(noted.error());
            for (const Found &each : *noted)
                addEarlier(each);
            for (const auto &[column, id] : {std::pair("new_transaction_id"_L1, became.key().transactionId),
                                             std::pair("new_message_id"_L1, became.messageId)}) {
                if (id.isEmpty())
                    continue;
                auto found = select(u"broker=? AND %1=? AND %1<>''"_s.arg(column), {m_broker, id});
                if (!found)
                    return fail(found.error());
                for (const Found &each : *found) {
                    if (mayHaveBecome(each.entry.entry, became))
                        addEarlier(each);
                }
            }
        }
        return {};
    }

    //! What was done to the letters that \a sendings became, and on from there.
    Result<void> goOn(std::vector<Found> sendings)
    {
        std::deque<Found> open(sendings.begin(), sendings.end());
        const auto addLater = [&](const Found &found) {
            if (!m_ids.contains(found.entry.entry.id))
                open.push_back(found);
            add(found, Kinship::After);
        };
        for (; !open.empty() && m_history.isWhole; open.pop_front()) {
            const JournalEntry sending = open.front().entry.entry;
            if (sending.diedAgainAt) {
                auto noted = actionsOn(sending.diedAs);
                if (!noted)
                    return fail(noted.error());
                for (const Found &each : *noted)
                    addLater(each);
            }
            if (sending.newTransactionId.isEmpty())
                continue;
            const QString encoded = LetterKey{.transactionId = sending.newTransactionId}.toString().section(u'/', 3, 3);
            auto found = select(u"broker=? AND %1=?"_s.arg(journalrow::letterTransaction), {m_broker, encoded});
            if (!found)
                return fail(found.error());
            for (const Found &each : *found) {
                if (mayHaveBecome(sending, each.letter))
                    addLater(each);
            }
        }
        return {};
    }

    JournalFile &m_file;
    QString m_broker;
    LetterHistory &m_history;
    QSet<qint64> m_ids;
    QSet<LetterKey> m_keys; //!< already followed
};

} // namespace

Result<LetterHistory> read(JournalFile &file, const QString &broker, const DeadLetter &letter)
{
    if (const auto indexed = journalschema::createBrowsingIndexes(file.database()); !indexed)
        return fail(indexed.error());
    LetterHistory history;
    Reader reader(file, broker, history);
    if (auto followed = reader.follow(letter); !followed)
        return fail(followed.error());
    if (auto alike = reader.addSameContent(letter); !alike)
        return fail(alike.error());
    std::ranges::sort(history.entries, std::ranges::greater(), [](const HistoryEntry &each) { return each.entry.id; });
    const auto seen
        = file.query(u"SELECT at FROM seen WHERE broker=? AND letter_key=?"_s, {broker, letter.key().toString()})
              .number();
    if (!seen)
        return fail(seen.error());
    if (*seen > 0)
        history.seenAt = *seen;
    return history;
}

Result<void> noteSeen(JournalFile &file, const QString &broker, const LetterKey &letter, EpochMs at)
{
    return file
        .query(u"INSERT OR IGNORE INTO seen (broker, letter_key, at) VALUES (?,?,?)"_s, {broker, letter.toString(), at})
        .result();
}

} // namespace dlo::letterhistory
