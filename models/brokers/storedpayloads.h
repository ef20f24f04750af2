// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

namespace dlo {

class Broker;

//! The bytes that a broker has stored, where its list has only a reprint of them (FateReason::BrokerReprints). GUI
//! thread.
class StoredPayloads
{
public:
    //! Empty: the broker no longer has the message, or this credential cannot get it.
    using Payload = Result<std::optional<QByteArray>>;

    virtual ~StoredPayloads() = default;
    //! Null if \a broker has none. It lives as long as the broker.
    [[nodiscard]] static StoredPayloads *of(Broker *broker);

    //! Undoes what interrupted calls of readStored() have left, as far as other requests have shown it. Only where
    //! the connection may write.
    static QCoro::Task<> removeLeftovers(Broker *broker);

    //! False if the credential is known not to suffice. Makes no request.
    [[nodiscard]] virtual bool mayReadStored() const = 0;
    //! Whether the broker still has the message that \a letter was made from. Changes nothing.
    virtual QCoro::Task<Result<bool>> isStored(DeadLetter letter) = 0;
    /*! One payload for each of \a letters. It may be of another message with the same transaction ID.

        Only for an action that the user has started: it makes temporary changes at the broker, and undoes those that
        an interrupted call has left, even without \a letters. */
    virtual QCoro::Task<std::vector<Payload>> readStored(std::vector<DeadLetter> letters) = 0;
};

} // namespace dlo
