// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/ezgh/ezghseeding.h"

#include "practice/jsonout.h"

namespace dlo::practice {

namespace {

constexpr qint64 minute = qint64(60) * 1000;
constexpr qint64 day = minute * 60 * 24;
constexpr qint64 sourceDays = 4;
constexpr qint64 deadDays = 14;
// Every nth message in the standard dead-letter queue is one of these.
constexpr int nthInFlight = 17; //!< a consumer works on it: a redrive leaves it behind
constexpr int nthOrphan = 23; //!< its source queue was deleted: so too
constexpr int nthTooOld = 11; //!< older than the retention of its source: gone on arrival

bool isNth(int i, int every)
{
    return i % every == every - 1;
}

//! Payloads as consumers choke on them; some are no JSON at all.
QByteArray bodyOf(int i, int payloadBytes)
{
    switch (i % 6) {
    case 0:
        return "version=7;order=" + QByteArray::number(i);
    case 1:
        return "<order id=\"" + QByteArray::number(i) + "\"><note>not JSON &amp; never was</note></order>";
    case 2:
        return "{\n  \"orderId\": " + QByteArray::number(i)
            + ",\n  \"total\": 1.10,\n  \"note\": \"caf\u00e9 \\u2603 \U0001F4E6\"\n}";
    default:
        break;
    }
    ObjectWriter out(false);
    out.number("orderId", i).number("version", 7).text("customer", "customer-" + QByteArray::number(i % 40));
    if (payloadBytes > 64)
        out.text("filler", QByteArray(payloadBytes - 64, 'x'));
    return out.take();
}

EzghMessage::Attributes attributesOf(int i)
{
    EzghMessage::Attributes attributes{{"content-type", i % 6 == 1 ? "application/xml" : "application/json"}};
    if (i % 3 == 0)
        attributes.emplace_back("traceparent", "00-" + QByteArray::number(i, 16).rightJustified(32, '0') + "-01");
    return attributes;
}

void seedStandard(EzghWorld &world, EzghQueue &dead, int i, int payloadBytes)
{
    const qint64 now = world.now();
    const QByteArray gone = "0198f3b1-0000-7000-8000-00000000dead";
    const QByteArray source = isNth(i, nthOrphan) ? gone
        : i % 2 == 0                              ? world.named(ezghnames::orders)->id
                                                  : world.named(ezghnames::emails)->id;
    const qint64 age = isNth(i, nthTooOld) ? (sourceDays + 1) * day : (i + 1) * minute;
    const QByteArray id = world.addDeadLetter(
        dead, source, {.body = bodyOf(i, payloadBytes), .attributes = attributesOf(i), .sentMs = now - age},
        now - age + minute / 2);
    if (isNth(i, nthInFlight))
        world.hide(dead, id, now + day);
}

} // namespace

void seedEzgh(EzghWorld &world, int letters, int payloadBytes)
{
    const qint64 seconds = day / 1000;
    const QByteArray orders = world.addQueue(ezghnames::orders, false, sourceDays * seconds);
    const QByteArray emails = world.addQueue(ezghnames::emails, false, sourceDays * seconds);
    const QByteArray dead = world.addQueue(ezghnames::dead, false, deadDays * seconds);
    const QByteArray payments = world.addQueue(ezghnames::payments, true, sourceDays * seconds);
    const QByteArray paymentsDead = world.addQueue(ezghnames::paymentsDead, true, deadDays * seconds);
    const bool set = world.setPolicy(orders, EzghPolicy{dead, 5}) && world.setPolicy(emails, EzghPolicy{dead, 3})
        && world.setPolicy(payments, EzghPolicy{paymentsDead, 3});
    Q_ASSERT(set);
    Q_UNUSED(set);
    // The oldest first, so that the numbers of a group go up with the time.
    for (int i = letters - 1; i >= 0; --i) {
        if (i % 5 != 4) {
            seedStandard(world, *world.queue(dead), i, payloadBytes);
            continue;
        }
        const qint64 sent = world.now() - (i + 1) * minute;
        world.addDeadLetter(*world.queue(paymentsDead), payments,
                            {.body = bodyOf(i, payloadBytes),
                             .attributes = attributesOf(i),
                             .group = "customer-" + QByteArray::number(i % 4),
                             .sentMs = sent},
                            sent + minute / 2);
    }
}

} // namespace dlo::practice
