// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/deliverybudget.h"

#include <QDateTime>

#include <algorithm>
#include <tuple>

namespace dlo {

DeliveryBudget::DeliveryBudget(QString queue)
    : m_queue(std::move(queue))
{ }

QCoro::Task<Result<void>> DeliveryBudget::load(std::shared_ptr<DeliveryStore> store, Evidence evidence)
{
    m_store = std::move(store);
    if (m_store) {
        const auto record = co_await m_store->load(m_queue);
        if (!record)
            co_return fail(record.error());
        m_record = *record;
    }
    const std::chrono::milliseconds age(QDateTime::currentMSecsSinceEpoch() - m_record.savedAt);
    // Statistics that have never shown the messages may simply be older than they are.
    const bool areGone = evidence.state == Evidence::State::Gone && (m_record.isInStatistics || age >= evidence.lag);
    const bool haveExpired = evidence.retention && age > *evidence.retention;
    if (m_record.deliveries > 0 && (areGone || haveExpired)) {
        m_record = {};
        std::ignore = co_await save();
    }
    m_record.isInStatistics = evidence.state == Evidence::State::Present;
    co_return {};
}

int DeliveryBudget::left(int limit) const
{
    return std::max(0, limit - m_record.deliveries);
}

bool DeliveryBudget::allows(ReceivePurpose purpose, int limit) const
{
    const int reserve = purpose == ReceivePurpose::Read ? std::clamp(limit / 2, 2, 10) : 0;
    return left(limit) > reserve;
}

QCoro::Task<Result<void>> DeliveryBudget::save()
{
    m_record.savedAt = QDateTime::currentMSecsSinceEpoch();
    if (!m_store)
        co_return {};
    co_return co_await m_store->save(m_queue, m_record);
}

QCoro::Task<> DeliveryBudget::observe(int deliveries)
{
    if (deliveries <= m_record.deliveries)
        co_return;
    m_record.deliveries = deliveries;
    std::ignore = co_await save(); // a lasting failure stops the next read
}

} // namespace dlo
