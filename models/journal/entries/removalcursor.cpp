// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/removalcursor.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalfile.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::optional<DlqChange::Kind> dlqChangeOf(const JournalEntry &entry)
{
    using enum DlqChange::Kind;
    const bool isDone = entry.step == Step::Done;
    if (isOfAll(entry.action))
        return isDone || isOpen(entry.step) ? std::optional(Cleared) : std::nullopt;
    if (entry.action == RedriveAction::Push)
        return isDone && entry.to.queue == entry.letter.queue ? std::optional(Restored) : std::nullopt;
    return (isDone && entry.removesOriginal) || wasTakenAlong(entry) ? Removed : Attempted;
}

} // namespace

std::vector<LetterEntry> takeLetters(std::vector<DlqChange> &changes, const FailureRules &rules)
{
    std::vector<DeadLetter> letters;
    letters.reserve(changes.size());
    for (DlqChange &change : changes)
        restoreStatedFailure(letters.emplace_back(std::move(change.letter)), rules);
    return LetterEntry::ofAll(std::move(letters));
}

RemovalCursor::RemovalCursor(QString broker, EpochMs since)
    : m_broker(std::move(broker))
    , m_since(since)
{ }

Result<std::vector<DlqChange>> RemovalCursor::next(JournalFile &file)
{
    constexpr qint64 piece = 250;
    if (atEnd())
        return beginPass(file);
    const qint64 above = std::max(m_above, m_below - piece - 1);
    auto changes = select(file, u"id>? AND id<?"_s, {above, m_below});
    const auto hasOlder
        = file.query(u"SELECT max(changed_at)>=? FROM (SELECT changed_at FROM entries WHERE id<=? AND id>? "
                     "ORDER BY id DESC LIMIT ?)"_s,
                     {m_since, above, m_above, piece})
              .number();
    if (!changes || !hasOlder)
        return fail(changes ? hasOlder.error() : changes.error());
    m_isTruncated = *hasOlder != 0 && m_newest - above >= maxEntries;
    m_below = *hasOlder == 0 || m_isTruncated ? 0 : above + 1;
    return changes;
}

Result<std::vector<DlqChange>> RemovalCursor::beginPass(JournalFile &file)
{
    const auto newest = file.query(u"SELECT max(id) FROM entries"_s).number();
    if (!newest)
        return fail(newest.error());
    m_above = std::exchange(m_newest, *newest);
    m_below = m_newest > m_above ? m_newest + 1 : 0;
    return select(file, u"id IN (SELECT value FROM json_each(?))"_s,
                  {u"[%1]"_s.arg(std::exchange(m_unfinished, {}).join(u','))});
}

Result<std::vector<DlqChange>> RemovalCursor::select(JournalFile &file, const QString &condition,
                                                     const QVariantList &values)
{
    constexpr int largestPayload = 256 * 1024;
    auto rows = file.query(u"SELECT %1, CASE WHEN length(payload)<=? THEN payload END AS small_payload FROM entries "
                           "WHERE +broker=? AND +changed_at>=? AND %2"_s.arg(journalrow::columns, condition),
                           QVariantList{largestPayload, m_broker, m_since} + values);
    std::vector<DlqChange> changes;
    while (rows.next()) {
        const JournalEntry entry = journalrow::entryOf(rows.row());
        if (isOpen(entry.step))
            m_unfinished += QString::number(entry.id);
        const auto kind = dlqChangeOf(entry);
        auto letter = readLetterRecord(rows.value(u"letter"_s).toByteArray());
        if (!kind || !letter)
            continue;
        if (const QVariant payload = rows.value(u"small_payload"_s); !payload.isNull())
            letter->payload = Slice::of(payload.toByteArray());
        changes.push_back({*kind, entry.changedAt, *std::move(letter)});
    }
    return rows.result(std::move(changes));
}

} // namespace dlo
