// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"

namespace dlo {

class DecodedMessage;
class JsonPatch;

/*! Fields are encrypted again by their place. Returns the place, if any, from which \a step would take decrypted data
    of \a message to one that is not encrypted. \a patch: the parsed step, if it is a JSON Patch. */
[[nodiscard]] std::optional<QString> placeLeavingEncryption(const FixStep &step, const JsonPatch *patch,
                                                            const DecodedMessage &message);

} // namespace dlo
