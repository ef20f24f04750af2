// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/passcontext.h"
#include "brokers/rabbitmq/passrules.h"
#include "brokers/readreport.h"

namespace dlo::rabbitmq {

//! A delivery at or near the delivery limit.
struct Rescue
{
    std::shared_ptr<const Delivery> delivery = {};
    std::optional<qint64> savedAs = std::nullopt; //!< its open entry in the RescueLog
    bool wasSaved = false;
    bool copied = false; //!< a fresh copy is in the queue
    bool removed = false; //!< the original is acknowledged
};
using Rescues = std::vector<std::shared_ptr<Rescue>>;

//! Saves and renews the endangered messages of one pass. The caller keeps it alive during a call.
class Rescuer
{
public:
    Rescuer(std::shared_ptr<PassContext> context, LetterContext letters);

    QCoro::Task<> save(Rescues rescues);
    //! Publishes a copy of each, and acknowledges the original once the copy is confirmed.
    QCoro::Task<> renew(Rescues rescues, std::shared_ptr<Holder> holder);
    //! At the end of the pass. Only messages that may not survive it stay in the log.
    QCoro::Task<> conclude(Rescues rescues);

    void noteError(const Error &error); //!< why a message was not renewed
    [[nodiscard]] const RenewalReport &report() const { return m_report; }

private:
    QCoro::Task<> renewOne(std::shared_ptr<Rescue> rescue, std::shared_ptr<Holder> holder);
    QCoro::Task<> finish(std::shared_ptr<Rescue> rescue, RescueLog::Outcome outcome);
    [[nodiscard]] bool isLast(const Rescue &rescue) const;

    std::shared_ptr<PassContext> m_context;
    std::shared_ptr<RescueLog> m_log;
    std::shared_ptr<DeliveryStore> m_store; //!< may be null
    LetterContext m_letters;
    RenewalReport m_report;
};

} // namespace dlo::rabbitmq
