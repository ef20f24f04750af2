// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashfile.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::trashfile {

namespace {

//! Ids that one statement looks at: where hardly any is wanted it comes back all the same.
constexpr qint64 window = 2000;

//! What letterOf() reads.
QString trashColumns()
{
    return u"%1, payload_kept, key_id, ifnull(length(payload), length(encrypted_payload)-%2) AS payload_bytes"_s.arg(
        journalrow::columns, QString::number(TrashKey::overhead));
}

struct Statement
{
    QString sql;
    QVariantList values;
};

Statement statement(const TrashQuery &query, bool withPayload)
{
    Statement made{.sql = u"SELECT %1%2 FROM entries WHERE id<? AND id>=? AND %3"_s.arg(
                       trashColumns(),
                       withPayload ? ", payload, letter_key, encrypted_payload"_L1 : QLatin1StringView(),
                       conditionOf(query.scope)),
                   .values = {}};
    const auto add = [&made](QLatin1StringView condition, const QVariant &value) {
        made.sql += condition;
        made.values.append(value);
    };
    if (query.broker)
        add(" AND +broker=?"_L1, *query.broker);
    if (query.connection)
        add(" AND connection=?"_L1, *query.connection);
    if (query.from)
        add(" AND +at>=?"_L1, *query.from);
    made.sql += " ORDER BY id DESC"_L1;
    return made;
}

TrashedLetter letterOf(const QSqlQuery &row, TrashKeyring &keyring)
{
    TrashedLetter found;
    found.entry = journalrow::entryOf(row);
    found.fate = fateOf(found.entry).value_or(TrashFate::MayBeRemoved);
    if (auto letter = readLetterRecord(row.value(u"letter"_s).toByteArray()))
        found.letter = std::move(*letter);
    const int kept = row.value(u"payload_kept"_s).toInt();
    found.kept
        = keptOf(kept, kept == journalrow::Encrypted && !keyring.find(row.value(u"key_id"_s).toString()).isNull());
    found.payloadBytes = row.value(u"payload_bytes"_s).toLongLong();
    return found;
}

} // namespace

QString conditionOf(HistoryScope scope)
{
    switch (scope) {
    case HistoryScope::All:
        return u"1"_s;
    case HistoryScope::Redrives:
        return u"action NOT IN ('remove','purge')"_s;
    case HistoryScope::Deletes:
        return u"action IN ('remove','purge')"_s;
    case HistoryScope::Unfinished:
        return "step IN "_L1 + journalrow::openSteps;
    case HistoryScope::FailedAgain:
        return u"died_at IS NOT NULL"_s;
    case HistoryScope::Trash:
        break;
    }
    return "origin IS NULL AND "_L1 + journalrow::isTrash;
}

TrashKept keptOf(int kept, bool hasKey)
{
    switch (kept) {
    case journalrow::Kept:
        return TrashKept::Whole;
    case journalrow::LeftOut:
        return TrashKept::LeftOut;
    case journalrow::Emptied:
        return TrashKept::Emptied;
    case journalrow::Encrypted:
        return hasKey ? TrashKept::Whole : TrashKept::Locked;
    default:
        return TrashKept::NoPayload;
    }
}

Result<TrashPage> page(JournalFile &file, TrashKeyring &keyring, const TrashQuery &query, bool withPayloads,
                       std::optional<qint64> below, qsizetype most, const QDeadlineTimer &until)
{
    if (!below) {
        const auto newest = file.query(u"SELECT max(id) FROM entries"_s).number();
        if (!newest)
            return fail(newest.error());
        below = *newest + 1;
    }
    TrashPage page;
    const Statement wanted = statement(query, withPayloads);
    qint64 bytes = 0;
    while (*below > 1) {
        const qint64 floor = std::max<qint64>(1, *below - window);
        auto rows = file.query(wanted.sql, QVariantList{*below, floor} + wanted.values);
        while (rows.next()) {
            below = rows.value(0).toLongLong();
            page.reached = rows.value(1).toLongLong();
            auto found = letterOf(rows.row(), keyring);
            if (withPayloads && found.kept == TrashKept::Whole) {
                const auto payload = rows.value(u"payload_kept"_s).toInt() == journalrow::Encrypted
                    ? journalrow::decrypted(rows.row(), keyring, TrashValue::Payload)
                    : rows.value(u"payload"_s).toByteArray();
                found.letter.payload = payload ? Slice::of(*payload) : Slice();
                bytes += found.payloadBytes;
            }
            if (query.scope != HistoryScope::Trash || fateOf(found.entry))
                page.letters.push_back(std::move(found));
            if (qsizetype(page.letters.size()) >= most || bytes >= maxPageBytes || until.hasExpired()) {
                page.next = below;
                return page;
            }
        }
        if (const auto read = rows.result(); !read)
            return fail(read.error());
        below = floor;
        if (until.hasExpired())
            break;
    }
    if (*below > 1)
        page.next = below;
    return page;
}

Result<TrashedLetter> entry(JournalFile &file, TrashKeyring &keyring, qint64 id)
{
    auto row = file.query(u"SELECT %1 FROM entries WHERE id=?"_s.arg(trashColumns()), {id});
    if (!row.next())
        return fail(row.result().error_or(
            Error{.kind = ErrorKind::NotFound, .code = u"no-entry"_s, .component = Component::Journal}));
    return letterOf(row.row(), keyring);
}

Result<Place> count(JournalFile &file, Place place, TrashSurvey &survey, const QDeadlineTimer &until)
{
    constexpr int atOnce = 500;
    while (!place.isEnd && !until.hasExpired()) {
        auto rows = file.query(u"SELECT at, id, %1, %2, step IN %3 FROM entries WHERE %4 AND action<>'purge' AND "
                               "(at, id)>(?, ?) ORDER BY at, id LIMIT %5"_s.arg(
                                   journalrow::keptBytes, journalrow::isTrash, journalrow::openSteps,
                                   journalrow::isKept, QString::number(atOnce)),
                               {place.at, place.id});
        int seen = 0;
        for (; rows.next(); ++seen) {
            place = {.at = rows.value(0).toLongLong(), .id = rows.value(1).toLongLong()};
            ++(rows.value(3).toBool() ? survey.letters : survey.others);
            survey.bytes += rows.value(2).toLongLong();
            if (rows.value(4).toBool())
                ++survey.open;
        }
        if (const auto read = rows.result(); !read)
            return fail(read.error());
        place.isEnd = seen < atOnce;
    }
    return place;
}

} // namespace dlo::trashfile
