// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/schema/schemafile.h"

namespace dlo {

//! A .proto file with its imports, a descriptor set or an Avro schema with the types that it names.
struct LocalSchema
{
    static constexpr qsizetype maxBytes = qsizetype(8) * 1024 * 1024; //!< of all its files
    static constexpr qsizetype maxFiles = 200;

    QString file = {}; //!< where it was read from
    QString type = {}; //!< the Protobuf message, or the Avro type that the user chose
    QByteArray packed = {}; //!< registry::packLocal()
    QStringList ids = {}; //!< the Schema Registry IDs of this schema, if the user has given them

    void setIds(QString list) { ids = list.replace(u',', u' ').split(u' ', Qt::SkipEmptyParts); }

    //! \a type may lack its package, or be empty if there is only one. Blocks.
    [[nodiscard]] static std::expected<LocalSchema, schemafile::Fault> read(const QString &file, const QString &type);
};

} // namespace dlo
