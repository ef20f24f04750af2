// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/readablepayload.h"

namespace dlo {

//! The event type of a message, from whichever layer or header has it.
struct MessageType
{
    enum class Place : std::uint8_t
    {
        Payload, //!< PayloadTypes::named
        Header, //!< eventTypeInHeaders()
        FrameworkHeader,
        Envelope, //!< any other place in the body
    };

    QString name = {}; //!< empty: it has none
    Place place = Place::Payload;

    //! \a payload: readPayload(), which is not needed if the message isStoredAsJson(). For a worker.
    [[nodiscard]] static MessageType of(const LetterEntry &letter, const MessageDecoder &decoder,
                                        const std::optional<ReadablePayload> &payload);
    [[nodiscard]] bool isInBody() const { return place == Place::Payload || place == Place::Envelope; }
};

} // namespace dlo
