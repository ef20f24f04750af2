// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"
#include "payload/decode/codec.h"
#include "base/core/userfile.h"

#include <QCoreApplication>

#include <memory>
#include <span>

namespace dlo::codec {

/*! A Protobuf file with its imports, and its messages as JSON. Unlike the canonical JSON mapping, this one loses
    nothing: fields have their .proto names, 64-bit integers are numbers, well-known types are plain messages, the
    value of an Any is its message if the schema declares that, and the fields that the schema lacks are kept under
   "$unknown". Cheap to copy; any thread. */
class ProtobufSchema
{
    Q_DECLARE_TR_FUNCTIONS(ProtobufSchema)

public:
    //! libprotobuf recurses through nested declarations and through the types that a message uses.
    static constexpr int maxDeclarationDepth = 30;
    static constexpr int maxMessageTypes = 3000;
    //! The limit of libprotobuf's parser.
    static constexpr int maxMessageDepth = 100;

    //! An import that is neither a reference nor well-known is tolerated: its messages have only unknown fields.
    //! The error is None for an invalid schema.
    [[nodiscard]] static std::expected<ProtobufSchema, DecodeLimit> parse(const RegisteredSchema &schema);

    [[nodiscard]] static QString describe(DecodeLimit error); //!< of parse(), as a sentence

    //! \a path: the index of a message in the file, then of those nested in it.
    [[nodiscard]] DecodeResult toJson(QByteArrayView data, std::span<const quint64> path, qsizetype limit) const;
    [[nodiscard]] EncodeResult fromJson(QByteArrayView text, std::span<const quint64> path,
                                        QByteArrayView original) const;

    struct Outline
    {
        QByteArrayList imports = {}; //!< without the well-known ones
        QMap<QString, QList<quint64>> messages = {}; //!< paths, by full name
    };
    //! Of one RegisteredSchema::text. The error has no file name.
    [[nodiscard]] static std::expected<Outline, FileFault> outline(const QByteArray &text);
    //! The files of a FileDescriptorSet. Empty: \a bytes are none.
    [[nodiscard]] static std::vector<RegisteredSchema::Reference> filesOfSet(const QByteArray &bytes);

    struct Types;

private:
    std::shared_ptr<Types> m_types;
};

} // namespace dlo::codec
