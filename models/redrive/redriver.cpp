// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriver.h"

#include "core/offload.h"
#include "redrive/letterlook.h"
#include "redrive/redrivesteps.h"
#include "redrive/sendfacts.h"
#include "redrive/preconditions.h"
#include "redrive/removalguard.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Verdict refused(Verdict verdict, VerdictCode code)
{
    verdict.outcome = Outcome::Refused;
    verdict.code = code;
    return verdict;
}

} // namespace

Redriver::Redriver(Origin origin, Journal &journal, QObject *parent)
    : QObject(parent)
    , m_origin(std::move(origin))
    , m_journal(journal)
    , m_unwritten(std::make_shared<QHash<qint64, Message>>())
    , m_look(std::make_shared<LetterLook>())
    , m_guard(std::make_shared<RemovalGuard>())
{ }

Redriver::~Redriver() = default;

void Redriver::setBroker(Broker *broker)
{
    m_broker = broker;
}

std::optional<std::vector<Header>> Redriver::changedHeaders(const HeaderRules &rules, const DeadLetter &letter,
                                                            const std::optional<std::vector<Header>> &edited)
{
    if (!edited)
        return std::nullopt;
    auto sent = headerrules::toSend(rules, *edited);
    return sent == headerrules::toSend(rules, letter.headers) ? std::nullopt : std::optional(std::move(sent));
}

bool Redriver::isBusy(const LetterKey &key) const
{
    return m_busy.contains(key) || std::ranges::any_of(m_busy, [&key](const LetterKey &other) {
               return isPurge(other) && other.queue == key.queue;
           });
}

void Redriver::enter(const LetterKey &key)
{
    m_busy.insert(key);
    Q_EMIT busyChanged();
}

void Redriver::leave(const Verdict &verdict)
{
    const QPointer<Redriver> self(this);
    m_busy.remove(verdict.letter);
    Q_EMIT busyChanged();
    if (self)
        Q_EMIT finished(verdict);
}

Redriver::Steps Redriver::steps(const RedriveCourse &course)
{
    return {this, &m_journal, m_broker.data(), course};
}

Verdict Redriver::blank(RedriveAction action, const LetterKey &key, const Destination &to) const
{
    Verdict verdict;
    verdict.action = action;
    verdict.letter = key;
    verdict.to = to;
    return verdict;
}

std::optional<Verdict> Redriver::refusal(Verdict verdict, std::initializer_list<Ability> needed) const
{
    if (isBusy(verdict.letter))
        return refused(std::move(verdict), VerdictCode::Busy);
    if (!m_broker)
        return refused(std::move(verdict), VerdictCode::NotConnected);
    if (isLocked())
        return refused(std::move(verdict), VerdictCode::ReadOnly);
    for (const Ability ability : needed) {
        if (!m_broker->info().capabilities.can(ability))
            return refused(std::move(verdict), VerdictCode::NotPermitted);
    }
    return std::nullopt;
}

std::optional<Verdict> Redriver::requestRefusal(const Verdict &verdict, const RedriveRequest &request) const
{
    if (auto no = refusal(verdict, {}))
        return no;
    const VerdictCode code = preconditions::refusal(request, *m_broker);
    return code == VerdictCode::None ? std::nullopt : std::optional(refused(verdict, code));
}

VerdictCode Redriver::foreign(const JournalEntry &entry) const
{
    if (entry.broker != m_origin.broker)
        return VerdictCode::OtherBroker;
    const bool otherAccount = m_broker && !entry.account.isEmpty() && entry.account != m_broker->info().account;
    return otherAccount ? VerdictCode::OtherAccount : VerdictCode::None;
}

JournalEntry Redriver::entryFor(const Verdict &verdict) const
{
    return m_origin.stamp(
        {.account = m_broker->info().account, .action = verdict.action, .letter = verdict.letter, .to = verdict.to});
}

JournalEntry Redriver::Origin::stamp(JournalEntry entry) const
{
    entry.broker = broker;
    entry.connection = connection;
    entry.connectionName = connectionName;
    return entry;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Verdict> Redriver::execute(RedriveRequest request, RedriveCourse course)
{
    const QPointer<Redriver> self(this);
    Verdict verdict = request.verdict();
    if (const auto no = requestRefusal(verdict, request))
        co_return *no;
    const Capabilities can = m_broker->info().capabilities;
    const auto check = m_broker->payloadCheck();
    enter(verdict.letter);

    SendFacts facts;
    if (request.pushes()) {
        const auto ready = m_journal.idKey().isEmpty() ? co_await m_journal.ready() : Result<void>();
        if (!self)
            co_return refused(verdict, VerdictCode::NotConnected);
        if (!ready) {
            verdict = notBegun(verdict, ready.error());
            leave(verdict);
            co_return verdict;
        }
        facts = co_await offload(request.payload, [request, can, check, key = m_journal.idKey()](const QByteArray &) {
            return sendFacts(request, can, check, key);
        });
        if (!self)
            co_return refused(verdict, VerdictCode::NotConnected);
        verdict.newTransactionId = facts.transactionId;
    }
    m_busy.remove(verdict.letter); // meanwhile the connection may have gone or been locked
    auto no = requestRefusal(verdict, request);
    if (!no && !facts.refusal.isEmpty()) {
        no = refused(verdict, VerdictCode::BrokerRule);
        no->detail = facts.refusal;
    }
    if (no) {
        Q_EMIT busyChanged();
        co_return *no;
    }
    m_busy.insert(verdict.letter);

    JournalEntry entry = m_origin.stamp(preconditions::claim(request, m_broker->info()));
    entry.run = course.run;
    entry.newTransactionId = facts.transactionId;
    entry.otherTransactionIds = facts.otherTransactionIds;
    Message message;
    if (request.pushes()) {
        message = {request.payload, headerrules::toSend(can.headers, request.headers.value_or(request.letter.headers))};
        entry.payload = message.payload;
        if (can.headers.carried)
            entry.headers = message.headers;
    }
    verdict = co_await Steps::execute(steps(course), std::move(entry), std::move(request), std::move(message), verdict);
    if (self)
        leave(verdict);
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::resolve(JournalEntry entry)
{
    const QPointer<Redriver> self(this);
    Verdict verdict = blank(entry.action, entry.letter, entry.to);
    verdict.newTransactionId = entry.newTransactionId;
    if (const auto no = refusal(verdict, {}))
        co_return *no;
    if (const auto code = foreign(entry); code != VerdictCode::None)
        co_return refused(verdict, code);
    enter(verdict.letter);
    const Steps steps = this->steps();
    const auto taken = co_await m_journal.takeOver(entry.id);
    if (taken)
        verdict = co_await Steps::resolve(steps, *taken, verdict);
    else
        verdict = notBegun(verdict, taken.error());
    if (self) {
        if (taken && verdict.outcome != Outcome::Unknown)
            m_unwritten->remove(entry.id);
        leave(verdict);
    }
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::settle(JournalEntry entry, bool happened)
{
    const QPointer<Redriver> self(this);
    Verdict verdict = blank(entry.action, entry.letter, entry.to);
    verdict.newTransactionId = entry.newTransactionId;
    if (m_busy.contains(entry.letter))
        co_return refused(verdict, VerdictCode::Busy);
    if (const auto code = foreign(entry); code != VerdictCode::None)
        co_return refused(verdict, code);
    enter(verdict.letter);
    const Steps steps = this->steps();
    const auto taken = co_await m_journal.takeOver(entry.id);
    if (taken) {
        verdict.code = VerdictCode::SettledByHand;
        const bool sent = taken->step == Step::Sent || taken->step == Step::Removing;
        if (sent && taken->action != RedriveAction::Remove)
            verdict.outcome = Outcome::Done; // it was sent for certain; the person says that the rest is seen to
        else if (!happened)
            verdict.outcome = Outcome::Failed;
        else
            verdict.outcome = taken->action == RedriveAction::Republish && taken->removesOriginal
                ? Outcome::SentNotRemoved
                : Outcome::Done;
        verdict = co_await Steps::conclude(steps, entry.id, verdict);
    } else {
        verdict = notBegun(verdict, taken.error());
    }
    if (self)
        leave(verdict);
    co_return verdict;
}

} // namespace dlo
