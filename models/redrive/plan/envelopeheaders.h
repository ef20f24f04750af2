// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

namespace dlo {

/*! The headers that a transport has packed into the body, as Celery does on SQS, or into one header. A fix addresses
    them like the broker's, because the consumer reads them there. For a worker. */
class EnvelopeHeaders
{
public:
    //! Nothing if \a letter has no such headers.
    [[nodiscard]] static std::optional<EnvelopeHeaders> of(const DeadLetter &letter);

    //! The broker's headers, then the envelope's.
    [[nodiscard]] std::vector<Header> all() const;
    //! Takes the result of a change of all(), and moves the envelope's share of it into the envelope.
    [[nodiscard]] std::expected<Changed, Refusal> repack(Changed changed) const;

private:
    [[nodiscard]] std::expected<QByteArray, Refusal> patched(const QByteArray &json,
                                                             const std::vector<Header> &rows) const;

    std::vector<Header> m_own;
    std::vector<Header> m_packed;
    QString m_header; //!< that holds the envelope; empty: the body does
    std::vector<DecoderId> m_decoders; //!< from the body to the envelope
    QString m_pointer; //!< to the object with the headers
    bool m_areAttributes = false; //!< of an SNS notification, in which each is {"Type": …, "Value": …}
};

} // namespace dlo
