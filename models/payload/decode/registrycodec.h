// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"
#include "payload/decode/decoder.h"

#include <optional>

/*! Payloads written with a schema from a Schema Registry. The schema ID is in a prefix (00, four bytes of ID) or in a
    header (01, sixteen bytes of GUID). For Protobuf, the indexes of the message type follow it. Any thread. */
namespace dlo::registry {

inline constexpr QLatin1StringView valueHeader("__value_schema_id");

//! The ID in the header, or else in the prefix. Nothing without a registry. A prefix is only a hint: any binary payload
//! may begin like one.
[[nodiscard]] std::optional<SchemaId> idOf(QByteArrayView payload, const SchemaContext &context);
//! For explaining why a payload is not JSON where there is no registry: the ID that it most likely names.
[[nodiscard]] std::optional<SchemaId> likelyIdOf(QByteArrayView payload, const SchemaContext &context);
//! Whether idOf() comes from the header, so that the payload has no prefix.
[[nodiscard]] bool isInHeader(const SchemaContext &context);
//! DecodeOptions::schema for DecoderId::Registry. It is self-contained, so a draft opens without the registry.
//! Requires idOf(). Waits for the registry: call it on a worker.
[[nodiscard]] Result<QByteArray> resolve(QByteArrayView payload, const SchemaContext &context);

//! DecodeOptions::schema for DecoderId::LocalSchema. \a messagePath: see ProtobufSchema::toJson().
[[nodiscard]] QByteArray packLocal(const RegisteredSchema &schema, const QList<quint64> &messagePath = {});

//! As DecodedFact::Name::Fingerprint, of a result of packLocal(). Empty unless that is an Avro schema.
[[nodiscard]] QByteArray avroFingerprintOf(const QByteArray &local);

[[nodiscard]] DecodeResult decode(QByteArrayView payload, const DecodeOptions &options);
//! With the prefix of \a original, if it has one.
[[nodiscard]] EncodeResult encode(QByteArrayView json, QByteArrayView original, const QByteArray &schema);

} // namespace dlo::registry
