// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/transactionproof.h"

#include "brokers/transactionalsender.h"

#include <algorithm>

namespace dlo {

namespace {

using TransactionState = BrokerTransaction::State;

TransactionState stateByDlq(const BrokerTransaction &transaction, const std::vector<JournalEntry> &involved,
                            const Broker &broker, const RecoveryPass::Census &census)
{
    QHash<qint64, qint64> counts;
    QSet<qint64> pendingRemovals;
    bool hasCopyFailedAgain = false;
    for (const JournalEntry &entry : involved) {
        counts[entry.id] = census.counts.value(broker.twinsOf(entry.letter).value_or(Broker::Twins()).content);
        if (isKnownSent(entry))
            pendingRemovals.insert(entry.id);
        hasCopyFailedAgain
            |= transaction.copies.contains(entry.id) && census.transactionIds.contains(entry.newTransactionId);
    }
    const auto isListed = [&](qint64 entry) { return counts.value(entry) > 0; };
    const auto isPending = [&](qint64 entry) { return pendingRemovals.contains(entry); };
    // The control shows that the old connection has ended, and that nothing has emptied the queue from its head.
    if (!isListed(transaction.control) || transaction.witnesses.isEmpty()
        || !std::ranges::all_of(transaction.witnesses, isPending))
        return TransactionState::Unprovable;
    if (std::ranges::none_of(transaction.witnesses, isListed) && std::ranges::all_of(transaction.copies, isListed))
        return TransactionState::Committed;
    // A queue that has lost an earlier acknowledgement may have lost these too.
    if (std::ranges::all_of(transaction.witnesses, isListed) && !isListed(transaction.previousWitness)
        && !hasCopyFailedAgain)
        return TransactionState::RolledBack;
    return TransactionState::Unprovable;
}

QCoro::Task<Result<TransactionState>> examineTransaction(const SendContext *context, RecoveryPass *pass,
                                                         BrokerTransaction transaction, QString dlq)
{
    co_await pass->count(context->broker(), dlq, context->listTimeout);
    const auto census = pass->census(dlq);
    if (!census || !context->journal)
        co_return fail(census.error_or(noJournalError()));
    QList<qint64> ids = transaction.copies + transaction.witnesses;
    ids << transaction.control << transaction.previousWitness;
    const auto involved = co_await context->journal->entries(ids);
    if (!involved || !context->broker())
        co_return fail(involved.error_or(closedError()));
    const TransactionState state = stateByDlq(transaction, *involved, *context->broker(), *census);
    TransactionalSender *sender = context->lease->transactionalSender();
    Result<bool> holds = false;
    if (state != TransactionState::Unprovable)
        holds = co_await sender->hasRunSince(transaction.at);
    if (holds.value_or(false) && state == TransactionState::Committed)
        holds = co_await sender->acceptsAll(transaction.routes, transaction.at);
    if (!holds)
        co_return fail(holds.error());
    const auto proven = *holds ? state : TransactionState::Unprovable;
    co_return co_await brokertransactions::decide(context->journal, transaction.id, proven);
}

} // namespace

QCoro::Task<Result<BrokerTransaction::State>> proveTransaction(const SendContext *context, RecoveryPass *pass,
                                                               const JournalEntry *entry)
{
    if (entry->run == 0 || !context->lease->transactionalSender())
        co_return TransactionState::Unprovable;
    const auto found = co_await brokertransactions::involving(context->journal, entry->id);
    if (!found)
        co_return fail(found.error());
    if (!*found)
        co_return TransactionState::Unprovable;
    const BrokerTransaction &transaction = **found;
    Result<TransactionState> state = transaction.state;
    if (transaction.state == TransactionState::Open) {
        co_await Turns::enter(pass->proofTurns);
        if (!pass->proofs.contains(transaction.id)) {
            state = co_await examineTransaction(context, pass, transaction, entry->letter.queue);
            pass->proofs.insert(transaction.id, state);
        }
        state = pass->proofs.value(transaction.id);
        Turns::leave(pass->proofTurns);
    }
    if (state && !transaction.copies.contains(entry->id))
        co_return TransactionState::Unprovable;
    co_return state;
}

} // namespace dlo
