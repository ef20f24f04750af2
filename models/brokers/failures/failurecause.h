// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHashFunctions>
#include <QStringList>

#include <cstdint>

namespace dlo {

//! What a failure says about a redrive.
enum class FailureClass : std::uint8_t
{
    Unclassified,
    Outage, //!< a redrive works once it is over
    BadData, //!< the payload has to be fixed
    Bug, //!< the consumer has to be fixed
    Permanent //!< a redrive will probably fail again
};

//! Why a message failed. diagnosis/cause.h finds it.
struct FailureCause
{
    enum class Kind : std::uint8_t
    {
        Silent, //!< no text, or only that the message was rejected, that a listener failed or that retries ran out
        Unrelated, //!< a timeout, an outage, a denial, expiry or a full queue: the payload is not at fault
        Validation, //!< see ErrorReading::violations
        Other
    };

    QString key = {}; //!< equal for the messages of one cause; see diagnosis/cause/causekey.h
    QStringList aliases = {}; //!< its keys before the payload or healthy messages changed the statement
    Kind kind = Kind::Other;
    FailureClass failureClass = FailureClass::Unclassified;
    bool isRule = false; //!< the key states a broken rule, not the error's words

    bool operator==(const FailureCause &) const = default;
    friend size_t qHash(const FailureCause &cause) { return qHashMulti(0, cause.key, cause.aliases); }
};

} // namespace dlo
