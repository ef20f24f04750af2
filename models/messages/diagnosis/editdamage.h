// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"

namespace dlo {

//! What a script has done to a payload by accident.
struct EditDamage
{
    enum class Kind : std::uint8_t
    {
        Shape, //!< the payload is empty, of another type, only a part of itself, or encoded once more
        Number, //!< valuedamage::isRounded()
        Text, //!< by an encoding fault
        Header //!< a header has lost its value
    };
    Kind kind = Kind::Shape;
    QString field = {}; //!< a JSON Pointer with "*" for array indexes; empty for the whole payload. Or "header:NAME"
};

/*! The first damage in \a after, which is to replace \a before, the payload of \a letter. A change that answers the
    error of \a letter is none. Values are compared wherever they are, so that moving one hides nothing. For a worker.
 */
[[nodiscard]] std::optional<EditDamage> damageOfEdit(const QByteArray &before, const QByteArray &after,
                                                     const DeadLetter &letter, const MessageDecoder &decoder);
//! The same for the headers of \a letter.
[[nodiscard]] std::optional<EditDamage> damageOfHeaderEdit(const std::vector<Header> &before,
                                                           const std::vector<Header> &after, const DeadLetter &letter,
                                                           const MessageDecoder &decoder);

} // namespace dlo
