// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/bodylayers.h"
#include "payload/fields/fieldreader.h"

namespace dlo {

enum class EventIdFields : std::uint8_t
{
    Any,
    Explicit, //!< not a plain "id", which several events of one entity may share
};

/*! The ID that the producer gave the event in \a message: a payload field such as eventId, or else a header such as
    message_id. Empty if it has none. For a worker. */
[[nodiscard]] QByteArray eventIdOf(FieldReader &message, EventIdFields fields = EventIdFields::Any);
//! The explicit one in the innermost of \a layers that has one, or else in \a headers.
[[nodiscard]] QByteArray eventIdOf(const std::vector<Header> &headers, const std::vector<BodyLayer> &layers);

} // namespace dlo
