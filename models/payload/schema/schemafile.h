// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/userfile.h"
#include "payload/decode/avroschemafault.h"
#include "payload/schema/jsonschemacheck.h"

#include <variant>

//! Schemas from files that a user chose. These functions block: call them on a worker.
namespace dlo::schemafile {

inline constexpr qsizetype maxSamples = qsizetype(64) * 1024 * 1024; //!< bytes of a file to infer a schema from

enum class NoAvro : std::uint8_t
{
    OtherFormat, //!< a Schema Registry response with a JSON or Protobuf schema
    BrokenContainer //!< the header is damaged, or larger than a schema may be
};

struct Fault
{
    FileFault place = {}; //!< complete if there is no cause; otherwise it lacks its sentence
    std::variant<std::monostate, JsonSchemaCheck::Trouble, AvroSchemaFault, NoAvro> cause = {};
};

//! A text that JsonSchemaCheck::compile() accepts and that checks something.
[[nodiscard]] std::expected<QByteArray, Fault> readJsonSchema(const QString &file);
//! For DecodeOptions::schema, from a schema file, a Schema Registry response or a container file of any size.
[[nodiscard]] std::expected<QByteArray, Fault> readAvroSchema(const QString &file);

} // namespace dlo::schemafile
