// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redrive/preflight/earlierchanges.h"

#include "base/core/job.h"
#include "base/core/messagememo.h"
#include "payload/fields/changedpaths.h"
#include "payload/fields/headerchanges.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! None between two encodings of the same message, which changedPaths() takes for a change of the whole.
QByteArrayList differences(const QByteArray &one, const QByteArray &other, const SchemaContext &context)
{
    const bool isSame = decodedText(one, context).value_or(one) == decodedText(other, context).value_or(other);
    return isSame ? QByteArrayList() : changedPaths(one, other, context);
}

//! \a changedThen: by an earlier redrive. \a unlike: between what that sent and what the plan would have sent.
EarlierChanges::Change changeAtPaths(const QByteArrayList &paths, const QByteArrayList &changedThen,
                                     const QByteArrayList &changedSince, const QByteArrayList &unlike)
{
    using enum EarlierChanges::Change;
    EarlierChanges::Change change = None;
    for (const QByteArray &path : paths) {
        if (touchesPath(changedThen, path) && touchesPath(changedSince, path))
            change = std::max(change, touchesPath(unlike, path) ? Other : Same);
    }
    return change;
}

} // namespace

struct EarlierChanges::Redrive
{
    qint64 entry = 0;
    QString letter = {}; //!< LetterKey::toString()
    QStringList copy = {}; //!< its IDs, and the key of the dead letter that it became
    bool isChanged = false;
    bool hasHeaders = false; //!< it sent some, and they matter
    QByteArray sentHeaders = {};
    // Only if it is changed, or has headers:
    QByteArray record = {};
    QByteArray payload = {};
    QByteArray sent = {};
};

EarlierChanges::EarlierChanges(std::shared_ptr<const RedrivePlan> plan, RepublishRules rules,
                               std::vector<Message> messages)
    : m_plan(std::move(plan))
    , m_rules(std::move(rules))
    , m_messages(std::move(messages))
{ }

//! The newest first.
Result<std::vector<EarlierChanges::Redrive>> EarlierChanges::readPage(JournalFile &file, const QString &broker,
                                                                      qint64 before, bool withHeaders)
{
    constexpr qsizetype mostBytes = 8 << 20;
    const QString hasHeaders = withHeaders ? u"sent_headers_kept<>%1"_s.arg(int(journalrow::NoPayload)) : u"0"_s;
    const QString sql
        = u"SELECT id, letter_key, new_transaction_id, new_message_id, died_as, %1, iif(%1 OR %2, letter, NULL), "
          "iif(%1 OR %2, payload, NULL), iif(%1, sent_payload, NULL), %2, iif(%2, sent_headers, NULL) "
          "FROM entries WHERE id<? AND +broker=? AND "
          "action<>'remove' AND (may_have_been_sent OR step IN ('sending','sent','removing','done','unknown')) "
          "ORDER BY id DESC LIMIT 1000"_s.arg(journalrow::sentOtherBytes, hasHeaders);
    auto rows = file.query(sql, {before, broker});
    std::vector<Redrive> page;
    for (qsizetype bytes = 0; bytes < mostBytes && rows.next();) {
        page.push_back({.entry = rows.value(0).toLongLong(),
                        .letter = rows.value(1).toString(),
                        .copy = {rows.value(2).toString(), rows.value(3).toString(), rows.value(4).toString()},
                        .isChanged = rows.value(5).toBool(),
                        .hasHeaders = rows.value(9).toBool(),
                        .sentHeaders = rows.value(10).toByteArray(),
                        .record = rows.value(6).toByteArray(),
                        .payload = rows.value(7).toByteArray(),
                        .sent = rows.value(8).toByteArray()});
        bytes += page.back().payload.size() + page.back().sent.size() + page.back().sentHeaders.size();
    }
    return rows.result(std::move(page));
}

QCoro::Task<Result<void>> EarlierChanges::trace(QPointer<Journal> journal, QString broker)
{
    co_await onWorker([this] {
        for (size_t at = 0; at < m_messages.size(); ++at) {
            follow(m_plan->letters.key(m_messages[at].row), at);
            m_concernsHeaders = m_concernsHeaders || std::ranges::any_of(m_messages[at].paths, isHeaderPlace);
            for (const size_t trait : {m_messages[at].traits.producerId, m_messages[at].traits.content}) {
                if (trait != 0)
                    m_wanted.insert(trait, at);
            }
        }
    });
    for (qint64 before = std::numeric_limits<qint64>::max();;) {
        const auto page = co_await callJournal(journal, readPage, broker, before, m_concernsHeaders);
        if (!page || page->empty())
            co_return page.transform([](const auto &) { });
        before = page->back().entry;
        co_await onWorker([&] {
            for (const Redrive &redrive : *page)
                visit(redrive);
        });
    }
}

//! \a letter is \a message, or has become it. Where a broker gives a copy a new message ID, that is its row ID.
void EarlierChanges::follow(const LetterKey &letter, size_t message)
{
    m_messages[message].isFromForeignCopy = letter.transactionId.startsWith("fix-"_L1);
    for (const QString &id : {letter.transactionId, letter.rowId, letter.toString()}) {
        if (!id.isEmpty() && !m_wanted.contains(qHash(id), message))
            m_wanted.insert(qHash(id), message);
    }
}

void EarlierChanges::visit(const Redrive &redrive)
{
    QList<size_t> copies;
    for (const QString &id : redrive.copy)
        copies += id.isEmpty() ? QList<size_t>() : m_wanted.values(qHash(id));
    for (const size_t at : std::as_const(copies))
        follow(readLetterKey(redrive.letter).value_or(LetterKey()), at);
    if (!redrive.isChanged && !redrive.hasHeaders)
        return;
    const MessageMemo memo;
    DeadLetter original = readLetterRecord(redrive.record).value_or(DeadLetter());
    original.payload = Slice::of(redrive.payload);
    const auto traits = ChangeTraces::Traits::of(original, redrive.isChanged ? redrive.sent : redrive.payload, m_rules);
    copies += m_wanted.values(traits.producerId) + m_wanted.values(traits.content);
    for (const size_t at : QSet(copies.cbegin(), copies.cend())) {
        Message &message = m_messages[at];
        if (message.change != Change::Same && redrive.isChanged && !std::ranges::all_of(message.paths, isHeaderPlace))
            message.change = std::max(message.change, changeBy(original, redrive.sent, message));
        if (message.change != Change::Same && redrive.hasHeaders && std::ranges::any_of(message.paths, isHeaderPlace))
            message.change
                = std::max(message.change, headerChangeBy(original, readHeadersRecord(redrive.sentHeaders), message));
    }
}

EarlierChanges::Change EarlierChanges::changeBy(const DeadLetter &original, const QByteArray &sent,
                                                const Message &message) const
{
    const DeadLetter planned = m_plan->letters[message.row];
    const DeadLetter now = m_plan->wholeOf(planned).value_or(planned);
    if (sent.isEmpty() || original.payload.size() == 0 || !now.payload.isPresent())
        return Change::Unknown;
    // A plan may choose the change by the message's key.
    DeadLetter earlier = now;
    earlier.payload = original.payload;
    earlier.headers = original.headers;
    const MessageDecoder &decoder = m_rules.decoder();
    const SchemaContext context = decoder.contextOf(now);
    const QByteArray before = decoder.unwrapped(earlier).payload.bytes();
    const QByteArrayList changedThen = changedPaths(before, sent, context);
    const QByteArray current = decoder.unwrapped(now).payload.bytes();
    // Other bytes with the same text count only if that is all the earlier redrive changed.
    const bool wasOnlyEncoded = current != before && differences(before, sent, context).isEmpty();
    const QByteArrayList changedSince
        = wasOnlyEncoded ? changedPaths(before, current, context) : differences(before, current, context);
    const auto request = m_plan->requestFor(earlier, m_rules);
    const QByteArrayList unlike = request ? differences(request->payload, sent, context) : changedThen;
    return changeAtPaths(message.paths, changedThen, changedSince, unlike);
}

EarlierChanges::Change EarlierChanges::headerChangeBy(const DeadLetter &original,
                                                      const std::optional<std::vector<Header>> &sent,
                                                      const Message &message) const
{
    const DeadLetter planned = m_plan->letters[message.row];
    const DeadLetter now = m_plan->wholeOf(planned).value_or(planned);
    if (!sent)
        return Change::Unknown;
    DeadLetter earlier = now;
    if (original.payload.size() > 0)
        earlier.payload = original.payload;
    earlier.headers = original.headers;
    const std::vector<Header> before = m_rules.decoder().unwrapped(earlier).headers;
    const auto request = m_plan->requestFor(earlier, m_rules);
    return changeAtPaths(message.paths, changedHeaderPaths(before, *sent),
                         changedHeaderPaths(before, m_rules.decoder().unwrapped(now).headers),
                         changedHeaderPaths(request ? request->headers.value_or(before) : before, *sent));
}

} // namespace dlo
