// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/fieldreader.h"

namespace dlo {

/*! The ID that the producer gave the event in \a message: a payload field such as eventId, or else a header such as
    message_id. Empty if it has none. For a worker. */
[[nodiscard]] QByteArray eventIdOf(FieldReader &message);

} // namespace dlo
