// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkalease.h"

#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/ledgererrors.h"

namespace dlo::kafka {

namespace {

Result<RecordRef> recordOfKey(const LetterKey &letter, QByteArrayView value = {})
{
    const auto row = RowId::parse(letter.rowId);
    if (!row)
        return fail({.kind = ErrorKind::Rejected, .code = ledgererror::notARecord, .serverText = letter.queue});
    return RecordRef{.topic = {.name = letter.queue, .id = row->topicId},
                     .partition = row->partition,
                     .offset = row->offset,
                     .stamp = stampOf(letter.failedAt, value)};
}

Result<RecordRef> recordOfLetter(const DeadLetter &letter)
{
    const bool hasOwnValue = letter.protection == Protection::Plain && !letter.bodyNotKept;
    return recordOfKey(letter.key(), hasOwnValue ? letter.payload.view() : QByteArrayView());
}

class LedgerLease final : public Lease
{
public:
    explicit LedgerLease(std::shared_ptr<Ledger> ledger)
        : m_ledger(std::move(ledger))
    { }

    QCoro::Task<Result<Reservation>> reserve(DeadLetter letter) override
    {
        const auto record = recordOfLetter(letter);
        if (!record)
            co_return fail(record.error());
        auto isOpen = co_await m_ledger->isOpen(*record);
        if (isOpen)
            co_return *isOpen ? Reservation::Held : Reservation::Gone;
        isOpen.error().mayHaveHappened = false; // of the ledger's own writes: the record is untouched
        co_return fail(isOpen.error());
    }

    void release([[maybe_unused]] const DeadLetter &letter) override { }

    QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) override { return settleAs(std::move(letter), {}); }

    QCoro::Task<Result<RemoveReceipt>> settleAs(DeadLetter letter, Handling handling) override
    {
        const auto record = recordOfLetter(letter);
        if (!record)
            co_return fail(record.error());
        const auto isNew = co_await m_ledger->mark(*record, std::move(handling));
        if (!isNew)
            co_return fail(isNew.error());
        co_return RemoveReceipt{.status = *isNew ? RemoveStatus::Removed : RemoveStatus::Gone};
    }

    QCoro::Task<Result<Handling>> markOf(LetterKey letter) override
    {
        const auto record = recordOfKey(letter);
        if (!record)
            co_return fail(record.error());
        co_return co_await m_ledger->markOf(*record);
    }

private:
    std::shared_ptr<Ledger> m_ledger;
};

} // namespace

std::shared_ptr<Lease> makeLedgerLease(std::shared_ptr<Ledger> ledger)
{
    return std::make_shared<LedgerLease>(std::move(ledger));
}

QCoro::Task<Result<bool>> reopenRecord(std::shared_ptr<Ledger> ledger, LetterKey letter)
{
    const auto record = recordOfKey(letter);
    if (!record)
        co_return fail(record.error());
    co_return co_await ledger->reopen(*record, letter);
}

} // namespace dlo::kafka
