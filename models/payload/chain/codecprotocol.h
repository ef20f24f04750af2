// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"

#include <expected>

namespace dlo {

//! The JSON lines that a codec reads and writes; see docs/reference/payloads.md.
struct CodecRequest
{
    QByteArrayView payload = {};
    HeaderValues headers = {};
    std::optional<QByteArrayView> original = std::nullopt; //!< set to encode

    [[nodiscard]] QByteArray toLine(qint64 id) const;
};

struct CodecAnswer
{
    QByteArray payload = {};
    HeaderValues headers = {};
    std::optional<QString> error = std::nullopt; //!< in the codec's words

    //! Nothing: \a line is no answer to the request \a id.
    [[nodiscard]] static std::optional<CodecAnswer> ofLine(QByteArrayView line, qint64 id);
};

} // namespace dlo
