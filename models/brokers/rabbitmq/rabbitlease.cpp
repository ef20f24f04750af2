// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitlease.h"

#include "brokers/markhandled.h"
#include "brokers/rabbitmq/passerrors.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbittransactions.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

class RabbitLease final : public Lease
{
public:
    explicit RabbitLease(std::shared_ptr<QueueAccesses> queues)
        : m_queues(std::move(queues))
        , m_context(m_queues->context())
        , m_transactions(makeTransactionalSender(m_queues, m_claimant))
    { }
    Q_DISABLE_COPY_MOVE(RabbitLease)

    ~RabbitLease() override
    {
        for (const auto &access : m_queues->all())
            access->releaseAll(m_claimant.get());
    }

    QCoro::Task<Result<Reservation>> reserve(DeadLetter letter) override
    {
        const auto self = shared_from_this();
        const auto id = usableId(letter);
        if (!id)
            co_return fail(id.error());
        auto work = id->streamOffset ? marking().reserve(letter)
                                     : m_queues->of(letter.address.queue)->reserve(m_claimant, *id);
        co_return co_await PassContext::untilClosed(m_context, std::move(work));
    }

    void release(const DeadLetter &letter) override
    {
        m_queues->of(letter.address.queue)->release(m_claimant.get(), letter.rowId);
    }

    QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) override
    {
        const auto self = shared_from_this();
        const auto id = usableId(letter);
        if (!id)
            co_return fail(id.error());
        if (id->streamOffset)
            co_return co_await marking().settle(letter);
        // Not through untilClosed(): only the holder knows whether a cancelled acknowledgement may have happened.
        const auto reservation = co_await reserve(letter);
        if (!reservation)
            co_return fail(reservation.error());
        if (*reservation == Reservation::Gone)
            co_return RemoveReceipt{.status = RemoveStatus::Gone};
        co_return co_await m_queues->of(letter.address.queue)->settle(m_claimant, *id);
    }

    TransactionalSender *transactionalSender() override
    {
        // The first copy goes alone, on the publisher's connection. That opens while its original is received.
        if (m_transactions && !std::exchange(m_hasConnectedAhead, true))
            m_context->services().connection()->publisher->connectAhead();
        return m_transactions.get();
    }

private:
    [[nodiscard]] Result<RowId> usableId(const DeadLetter &letter) const
    {
        if (m_context->isClosed())
            return fail(closedError());
        const auto id = RowId::parse(letter.rowId);
        if (!id)
            return fail({.kind = ErrorKind::Rejected, .code = ErrorCode::CannotBeAddressed});
        if (id->streamOffset && !m_context->services().marks())
            return fail({.kind = ErrorKind::Rejected, .code = passerror::noMarks});
        if (const auto error = m_context->services().amqpError(); error && !id->streamOffset)
            return fail(*error);
        return *id;
    }

    Lease &marking()
    {
        if (!m_marking) {
            const auto isClosed = [context = m_context] { return context->isClosed(); };
            m_marking = makeMarkingLease(m_context->owner(), isClosed, m_context->services().marks());
        }
        return *m_marking;
    }

    std::shared_ptr<QueueAccesses> m_queues;
    std::shared_ptr<PassContext> m_context;
    std::shared_ptr<Claimant> m_claimant = std::make_shared<Claimant>();
    std::shared_ptr<Lease> m_marking;
    std::unique_ptr<TransactionalSender> m_transactions;
    bool m_hasConnectedAhead = false;
};

} // namespace

std::shared_ptr<Lease> makeRabbitLease(std::shared_ptr<QueueAccesses> queues)
{
    return std::make_shared<RabbitLease>(std::move(queues));
}

} // namespace dlo::rabbitmq
