// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/base64style.h"
#include "base/core/result.h"

#include <QByteArray>
#include <QMap>

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>
#include <optional>

namespace dlo {

//! Names a schema in a Schema Registry.
struct SchemaId
{
    quint32 number = 0;
    QByteArray guid = {}; //!< 16 bytes; if set, it is used instead of the number
    QString subject = {}; //!< selects the registry context, since each context has its own numbers
    bool wantsSource = false; //!< the text of a Protobuf schema, and not its descriptor

    //! The number in decimal, or the GUID with hyphens.
    [[nodiscard]] QByteArray toText() const
    {
        if (guid.isEmpty()) {
            return QByteArray::number(number);
        }
        return guid.toHex().insert(20, '-').insert(16, '-').insert(12, '-').insert(8, '-');
    }
    bool operator==(const SchemaId &) const = default;
};

//! A schema as the registry returns it, with every schema that it refers to. A value; any thread.
struct RegisteredSchema
{
    enum class Type : std::uint8_t
    {
        Avro,
        Protobuf,
        Json
    };
    struct Reference
    {
        QByteArray name = {}; //!< an Avro full name, a .proto import path or a JSON Schema URL
        QByteArray text = {};
    };
    Type type = Type::Avro;
    QByteArray text = {}; //!< for Protobuf, a base64 FileDescriptorProto or .proto source
    std::vector<Reference> references = {}; //!< each after those that it refers to
};

using SchemaLookup = Result<std::shared_ptr<const RegisteredSchema>>;
//! Waits for the registry unless the schema is cached, so call it on a worker. It may outlive its connection.
using SchemaSource = std::function<SchemaLookup(const SchemaId &id)>;

class DecoderChain;

using HeaderValues = QMap<QString, QByteArray>;

//! What it takes to decode and change one message, apart from its payload.
struct SchemaContext
{
    SchemaSource source = {}; //!< empty: the connection has no registry
    QByteArray header = {}; //!< value of the message's schema ID header, if it has one
    QString subject = {};
    std::shared_ptr<const DecoderChain> chain = nullptr; //!< its queue's, or the one for payloads that look encrypted
    HeaderValues headers = {}; //!< only with a chain
    //! A header by name; the message's key for an empty name. Only for changes.
    std::function<std::optional<QByteArray>(const QString &name)> headerValue = {};
    //! Whether the queue's JSON Schema rejects the type of a value. Only for changes.
    std::function<bool(const QByteArray &json, const QString &pointer)> rejectsType = {};
    Spelling spelling = {}; //!< of its queue
    QString message = {}; //!< its queue, consumer group and ID. Only for changes.
};

} // namespace dlo
