// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/encodingdetection.h"

namespace dlo {

//! A payload or header, decoded up to its first JSON object or array, with the documents that its strings hold.
struct MessagePart
{
    DecoderStack stack = {};
    std::optional<JsonIndex> json = std::nullopt;
    JsonIndex::Token place = 0; //!< the string of its parent that holds it
    std::vector<MessagePart> nested = {}; //!< ordered by place; each has json
    bool isComplete = true; //!< false: a limit was reached, so its strings may hold further documents

    //! Pure; any thread.
    [[nodiscard]] static MessagePart of(const QByteArray &bytes);
    [[nodiscard]] const MessagePart *at(JsonIndex::Token string) const;
    //! \a text in the part's encodings, or as it is if they have no way back.
    [[nodiscard]] QByteArray encode(const QByteArray &text) const;
};

} // namespace dlo
