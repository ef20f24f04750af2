// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/returnedmessages.h"

#include "base/core/job.h"
#include "brokers/progress/failurequeues.h"
#include "base/core/errorcode.h"
#include "journal/journalworker.h"
#include "messages/list/statedredrive.h"
#include "redrive/verification/eventid.h"
#include "redrive/selection.h"
#include "redrive/transactionid.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Pairs the messages of a plan with the other dead letters of their DLQs. For a worker.
class ReturnMatcher
{
public:
    ReturnMatcher(std::shared_ptr<const RedrivePlan> plan, MessageDecoder decoder, EpochMs since)
        : m_plan(std::move(plan))
        , m_selection(m_plan->letters)
        , m_decoder(std::move(decoder))
        , m_since(since)
        , m_isListed(m_plan->letters.size())
    { }

    void visit(const DeadLetter &letter);
    //! \a hasSeenAll: a message that was not visited is missing.
    [[nodiscard]] ReturnedMessages match(const Finding::Rows &rows, bool hasSeenAll);

private:
    //! Indexes of m_arrivals, in the order of the list.
    using Index = QHash<size_t, QList<size_t>>;

    void add(const DeadLetter &letter, const std::optional<StatedRedrive> &stated, bool mayBeNew);
    [[nodiscard]] size_t eventOf(const DeadLetter &letter) const;
    [[nodiscard]] std::optional<size_t> take(const Index &index, size_t key, const DeadLetter &planned);
    [[nodiscard]] std::optional<size_t> takeRedriveOf(const DeadLetter &letter);
    [[nodiscard]] std::optional<size_t> takeLatestRedriveOf(const DeadLetter &planned);
    [[nodiscard]] std::optional<size_t> takeAlike(const DeadLetter &planned);
    [[nodiscard]] bool isUnchanged(const DeadLetter &planned, const DeadLetter &arrival) const;

    std::shared_ptr<const RedrivePlan> m_plan;
    Selection m_selection;
    MessageDecoder m_decoder;
    EpochMs m_since;
    std::vector<bool> m_isListed; //!< by row
    std::vector<DeadLetter> m_arrivals;
    QSet<size_t> m_taken;
    Index m_bySource; //!< by what their redrive IDs and headers call the dead letter that was sent
    Index m_byPayload;
    Index m_byEvent;
};

void ReturnMatcher::visit(const DeadLetter &letter)
{
    constexpr EpochMs timeResolution = 1000; // some brokers give whole seconds
    if (const auto row = m_selection.rowOf(letter.key())) {
        m_isListed[*row] = true;
        return;
    }
    const auto stated = StatedRedrive::of(letter);
    auto time = letter.failureTime();
    if (!time && !letter.isLogRecord())
        time = letter.enqueuedAt;
    const bool mayBeNew = time ? m_decoder.clock().toLocal(*time) + timeResolution >= m_since
                               : stated && stated->at.value_or(m_since) >= m_since;
    // A log keeps the dead letters of earlier redrives, which the review has seen.
    if (mayBeNew || (stated && (!letter.isLogRecord() || stated->at >= m_since)))
        add(letter, stated, mayBeNew);
}

void ReturnMatcher::add(const DeadLetter &letter, const std::optional<StatedRedrive> &stated, bool mayBeNew)
{
    const size_t at = m_arrivals.size();
    DeadLetter &kept = m_arrivals.emplace_back(letter);
    if (letter.payload.isPresent()) // a slice would keep its whole page in memory
        kept.payload = Slice::of(letter.payload.view().toByteArray());
    if (stated) {
        const QString &id = stated->id;
        m_bySource[qHash(stated->isByBroker ? id.section(u':', 1) : id.left(id.lastIndexOf(u'-') + 1))] += at;
        if (!stated->from.isEmpty())
            m_bySource[qHash(stated->from)] += at;
    }
    if (!mayBeNew || !letter.payload.isPresent())
        return;
    m_byPayload[qHash(m_decoder.unwrapped(letter).payload.view())] += at;
    if (const size_t event = eventOf(letter); event != 0)
        m_byEvent[event] += at;
}

//! 0 if it has no event ID.
size_t ReturnMatcher::eventOf(const DeadLetter &letter) const
{
    const LetterEntry entry = LetterEntry::of(letter);
    FieldReader reader(entry, m_decoder);
    const QByteArray id = eventIdOf(reader, EventIdFields::Explicit);
    return id.isEmpty() ? 0 : qHash(id);
}

std::optional<size_t> ReturnMatcher::take(const Index &index, size_t key, const DeadLetter &planned)
{
    for (const QList<size_t> found = index.value(key); const size_t at : found) {
        const DeadLetter &arrival = m_arrivals[at];
        if (!m_taken.contains(at) && arrival.address.queue == planned.address.queue
            && arrival.home().queue == planned.home().queue && arrival.failedGroup() == planned.failedGroup()) {
            m_taken.insert(at);
            return at;
        }
    }
    return std::nullopt;
}

std::optional<size_t> ReturnMatcher::takeRedriveOf(const DeadLetter &letter)
{
    const QStringList names{letter.rowId, transactionIdPrefix(letter), letter.address.queue + u'@' + letter.messageId};
    for (const QString &name : names) {
        if (const auto found = name.isEmpty() ? std::nullopt : take(m_bySource, qHash(name), letter))
            return found;
    }
    return std::nullopt;
}

std::optional<size_t> ReturnMatcher::takeLatestRedriveOf(const DeadLetter &planned)
{
    std::optional<size_t> latest;
    for (auto next = takeRedriveOf(planned); next; next = takeRedriveOf(m_arrivals[*next]))
        latest = next;
    return latest;
}

std::optional<size_t> ReturnMatcher::takeAlike(const DeadLetter &planned)
{
    if (!planned.payload.isPresent())
        return std::nullopt;
    return take(m_byPayload, qHash(m_decoder.unwrapped(planned).payload.view()), planned).or_else([&] {
        return take(m_byEvent, eventOf(planned), planned);
    });
}

bool ReturnMatcher::isUnchanged(const DeadLetter &planned, const DeadLetter &arrival) const
{
    if (planned.payload.isPresent() && arrival.payload.isPresent())
        return m_decoder.unwrapped(planned).payload.view() == m_decoder.unwrapped(arrival).payload.view();
    const auto stated = StatedRedrive::of(arrival);
    return stated && stated->isByBroker;
}

ReturnedMessages ReturnMatcher::match(const Finding::Rows &rows, bool hasSeenAll)
{
    ReturnedMessages returned;
    const auto whole = [this](quint32 row) {
        const DeadLetter letter = m_plan->letters[row];
        return m_plan->wholeOf(letter).value_or(letter);
    };
    const auto note = [&](quint32 row, std::optional<size_t> at) {
        if (at)
            returned.insert(row, {m_arrivals[*at], !isUnchanged(whole(row), m_arrivals[*at])});
    };
    // IDs go first, so that a message does not take the dead letter of an equal one.
    for (const quint32 row : rows) {
        if (!m_bySource.isEmpty() && (!m_isListed[row] || m_plan->letters.columns(row).isLogRecord))
            note(row, takeLatestRedriveOf(m_plan->letters[row]));
    }
    for (const quint32 row : rows) {
        if (hasSeenAll && !m_byPayload.isEmpty() && !m_isListed[row] && !returned.contains(row))
            note(row, takeAlike(whole(row)));
    }
    return returned;
}

} // namespace

QCoro::Task<Result<ReturnedMessages>> findReturnedMessages(QPointer<Broker> broker,
                                                           std::shared_ptr<const RedrivePlan> plan, Finding::Rows rows,
                                                           EpochMs since)
{
    QSet<QString> dlqs;
    const auto matcher = co_await onWorker([&, decoder = MessageDecoder::of(broker)] {
        for (const quint32 row : rows)
            dlqs.insert(plan->letters.columns(row).queue);
        return std::make_shared<ReturnMatcher>(plan, decoder, since);
    });
    const auto visit = [matcher](const DeadLetter &letter) { matcher->visit(letter); };
    bool hasSeenAll = true;
    for (const QString &dlq : std::as_const(dlqs)) {
        const auto read = co_await failurequeues::visitQueue(broker, dlq, visit, std::nullopt, StateFilter::Open);
        if (!read && read.error().code != ErrorCode::NotSeen && !isReadRisk(read.error()))
            co_return fail(read.error());
        hasSeenAll = hasSeenAll && read;
    }
    co_return co_await onWorker([&] { return matcher->match(rows, hasSeenAll); });
}

QCoro::Task<Result<void>> noteFailuresMoved(Journal *journal, qint64 run, QHash<LetterKey, LetterKey> moved)
{
    return callJournal<JournalAccess::Write>(journal, [run, all = std::move(moved)](JournalFile &file) {
        Result<void> written;
        for (auto each = all.cbegin(); each != all.cend() && written; ++each) {
            written = file.query(u"UPDATE entries SET died_as=? WHERE run=? AND died_at IS NOT NULL AND died_as=?"_s,
                                 {each.value().toString(), run, each.key().toString()})
                          .result();
        }
        return written;
    });
}

} // namespace dlo
