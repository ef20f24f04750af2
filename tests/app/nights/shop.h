// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "practice/practicebroker.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QUuid>

namespace dlo::test {

using namespace Qt::StringLiterals;

//! The producers and the consumer of the queue "refunds". It keeps its own books, and notes every wrong delivery.
class Shop
{
public:
    enum class Kind : std::uint8_t
    {
        Opened, //!< failed in an outage
        Closed, //!< likewise, with an error that sorts first
        Euros, //!< schema version 1, which needs its amount in cents
        Sandbox, //!< junk
        Cents, //!< schema version 3, with an error like that of Euros
        Paying, //!< with an error like that of Sandbox
    };
    struct Event
    {
        Kind kind = Kind::Opened;
        QJsonObject fields = {};
        QString partition = {};
        int cents = 0;
        bool isPoison = false;
        int deliveries = 0; //!< of copies
        bool isProcessed = false;

        [[nodiscard]] QString id() const { return fields["eventId"_L1].toString(); }
        [[nodiscard]] QString account() const { return fields["accountId"_L1].toString(); }
    };

    Shop(practice::PracticeBroker &broker, QRandomGenerator &random)
        : m_broker(broker)
        , m_random(random)
    { }

    [[nodiscard]] QString newAccount() { return u"C-%1"_s.arg(++m_accounts); }

    //! A new event that goes to the DLQ. \a partition: empty for the default one.
    Event &fail(Kind kind, const QString &account, const QString &tenant, const QString &partition = {})
    {
        const int cents = (m_random.bounded(1, 500) * 100) + m_random.bounded(1, 100);
        const QString id = newId();
        const QJsonObject fields{{"eventId"_L1, id},
                                 {"accountId"_L1, account},
                                 {"type"_L1, typeOf(kind)},
                                 {"tenant"_L1, tenant},
                                 {"schemaVersion"_L1,
                                  kind == Kind::Euros       ? 1
                                      : kind == Kind::Cents ? 3
                                                            : 2},
                                 {"amount"_L1, kind == Kind::Euros ? cents / 100.0 : cents}};
        Event &event = events[id] = {kind, fields, partition.isEmpty() ? u"Default"_s : partition, cents};
        deadLetter(event, id, QJsonDocument(fields).toJson(QJsonDocument::Compact));
        return event;
    }

    //! Works off the copies that have arrived. Every other failure loses its ID and layout on the way to the DLQ.
    void consume()
    {
        const auto arrived = m_broker.messages(queue);
        for (; m_consumed < arrived.size(); ++m_consumed) {
            const auto &copy = arrived[m_consumed];
            const QJsonDocument payload = QJsonDocument::fromJson(copy.payload);
            Event &event = events.at(payload["eventId"_L1].toString());
            judge(event, payload.object());
            ++event.deliveries;
            event.isProcessed = !event.isPoison;
            if (event.isPoison && ++m_failures % 2 == 0)
                deadLetter(event, copy.transactionId, copy.payload);
            else if (event.isPoison)
                deadLetter(event, newId(), payload.toJson(QJsonDocument::Indented));
        }
    }

    [[nodiscard]] QSet<QString> inDlq() const
    {
        QSet<QString> ids;
        for (const QByteArray &payload : m_broker.deadPayloads(queue))
            ids.insert(QJsonDocument::fromJson(payload)["eventId"_L1].toString());
        return ids;
    }

    static inline const QString queue = u"refunds"_s;
    std::map<QString, Event> events;
    QStringList faults;

private:
    static QString typeOf(Kind kind)
    {
        return kind == Kind::Opened ? u"account.opened"_s
            : kind == Kind::Closed  ? u"account.closed"_s
                                    : u"order.paid"_s;
    }

    static QString errorOf(const Event &event)
    {
        if (event.kind == Kind::Opened || event.kind == Kind::Closed)
            return event.kind == Kind::Opened ? u"The registry is unavailable"_s : u"The archive is unavailable"_s;
        if (event.kind == Kind::Euros || event.kind == Kind::Cents)
            return u"Unsupported schema version %1"_s.arg(event.fields["schemaVersion"_L1].toInt());
        return u"No account for tenant '%1'"_s.arg(event.fields["tenant"_L1].toString());
    }

    QString newId()
    {
        return QUuid::createUuidV5({}, QByteArray::number(m_random.generate64())).toString(QUuid::WithoutBraces);
    }

    void deadLetter(const Event &event, const QString &transactionId, const QByteArray &payload)
    {
        m_broker.addDeadLetter(queue, event.partition, u"billing"_s, transactionId, payload, errorOf(event));
    }

    void judge(const Event &event, const QJsonObject &got)
    {
        const auto note = [&](bool isWrong, const QString &what) {
            if (isWrong)
                faults += what + u": "_s + QString::fromUtf8(QJsonDocument(got).toJson(QJsonDocument::Compact));
        };
        QJsonObject right = event.fields;
        right["amount"_L1] = event.cents;
        note(got != right, u"not %1 cents"_s.arg(event.cents));
        note(event.isProcessed, u"processed twice"_s);
        note(event.isPoison && event.deliveries > 0, u"poison sent again"_s);
        const auto isOvertaken = [&event](const auto &other) {
            return other.second.kind == Kind::Opened && other.second.account() == event.account()
                && !other.second.isProcessed;
        };
        note(event.kind == Kind::Closed && std::ranges::any_of(events, isOvertaken), u"out of order"_s);
    }

    practice::PracticeBroker &m_broker;
    QRandomGenerator &m_random;
    int m_accounts = 1000;
    int m_failures = 0;
    size_t m_consumed = 0;
};

} // namespace dlo::test
