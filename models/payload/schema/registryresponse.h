// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"

#include <optional>

namespace dlo {

//! A saved response of a Schema Registry, which has the schema in a JSON string.
class RegistryResponse
{
public:
    //! Nothing if \a text is anything else, such as a schema itself.
    [[nodiscard]] static std::optional<RegistryResponse> of(QByteArrayView text);

    [[nodiscard]] RegisteredSchema::Type type() const { return m_type; }
    [[nodiscard]] const QByteArray &schema() const { return m_schema; }
    //! Where byte \a offset of schema() is written in the response.
    [[nodiscard]] qsizetype offsetOf(qsizetype offset) const;

private:
    RegisteredSchema::Type m_type = RegisteredSchema::Type::Avro;
    QByteArray m_schema;
    QByteArray m_token; //!< the string as it is written
    qsizetype m_tokenOffset = 0;
};

} // namespace dlo
