// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/fulfilmentorders.h"

#include "practice/ids.h"
#include "practice/jsonout.h"

#include <algorithm>
#include <array>

namespace dlo::practice::fulfilment {

namespace {

enum class OrderFault : std::uint8_t
{
    None,
    DateFormat,
    QuotedQuantity,
    TotalInEuros,
    NoCustomer,
    Timeout
};

struct Channel
{
    const char *partition;
    OrderFault fault;
    int percent; //!< of the dead letters; the first channel also gets the remainder
    int minutes; //!< since the fault began
};

constexpr int trafficMinutes = 150;
constexpr int processedPerChannel = 80;
constexpr std::array channels{
    Channel{"web", OrderFault::DateFormat, 60, 40},
    Channel{"app", OrderFault::QuotedQuantity, 15, trafficMinutes},
    Channel{"marketplace", OrderFault::TotalInEuros, 12, trafficMinutes},
    Channel{"phone", OrderFault::NoCustomer, 8, trafficMinutes},
    Channel{"store", OrderFault::Timeout, 5, trafficMinutes},
};

QByteArray orderPayload(const QByteArray &id, OrderFault fault, qint64 placedUs, QRandomGenerator &random)
{
    ArrayWriter items;
    int cents = 0;
    for (int left = random.bounded(1, 3); left > 0; --left) {
        const int article = random.bounded(100, 180);
        const int quantity = random.bounded(1, 4);
        cents += quantity * ((article - 90) * 100 - 1);
        const QByteArray digits = QByteArray::number(quantity);
        items.add(ObjectWriter(false)
                      .text("sku", "SKU-" + QByteArray::number(article))
                      .raw("quantity", fault == OrderFault::QuotedQuantity ? quoted(digits) : digits));
    }
    QByteArray time = isoMillis(placedUs).first(19) + 'Z';
    if (fault == OrderFault::DateFormat)
        time.replace('T', ' ').replace('Z', " UTC");
    QByteArray total = QByteArray::number(cents);
    if (fault == OrderFault::TotalInEuros)
        total.insert(total.size() - 2, '.');

    ObjectWriter order(false);
    order.text("orderId", id);
    if (fault != OrderFault::NoCustomer)
        order.text("customerId", "CUS-" + QByteArray::number(random.bounded(100'000, 1'000'000)));
    order.text("status", random.bounded(4) == 0 ? "INVOICED" : "PAID").text("placedAt", time);
    order.raw("totalCents", total).raw("items", items.take());
    if (random.bounded(5) == 0)
        order.flag("giftWrap", true);
    return order.take();
}

} // namespace

std::vector<Order> orders(int failed, qint64 us, QRandomGenerator &random)
{
    struct Placed
    {
        qint64 us;
        const char *partition;
        OrderFault fault;
    };
    std::vector<Placed> placed;
    const auto place = [&](int count, const char *partition, OrderFault fault, int minutes) {
        for (int i = 0; i < count; ++i)
            placed.push_back({us - qint64(random.bounded(90'000, minutes * 60'000)) * 1000, partition, fault});
    };
    for (const Channel &channel : channels)
        place(failed * channel.percent / 100, channel.partition, channel.fault, channel.minutes);
    place(failed - int(placed.size()), channels[0].partition, channels[0].fault, channels[0].minutes);
    for (const Channel &channel : channels)
        place(processedPerChannel, channel.partition, OrderFault::None, trafficMinutes);
    std::ranges::stable_sort(placed, {}, &Placed::us);

    std::vector<Order> all;
    all.reserve(placed.size());
    for (int number = 31'000; const Placed &one : placed) {
        const QByteArray id = "ORD-" + QByteArray::number(++number);
        all.push_back({{.queue = queue,
                        .partition = one.partition,
                        .groups = one.fault == OrderFault::None ? QByteArrayList() : QByteArrayList{group},
                        .transactionId = one.fault == OrderFault::Timeout ? QByteArray() : id,
                        .payload = orderPayload(id, one.fault, one.us, random),
                        .error = one.fault == OrderFault::Timeout ? "httpx.ReadTimeout: timed out" : ""},
                       one.us});
    }
    return all;
}

} // namespace dlo::practice::fulfilment
