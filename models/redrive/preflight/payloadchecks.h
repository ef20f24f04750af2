// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/observation.h"
#include "base/core/registeredschema.h"
#include "payload/schema/jsonschemacheck.h"

#include <QHash>
#include <QMutex>

#include <functional>

// What a preview checks in the content of the payloads. These parse: call them on a worker.
namespace dlo {

class Expectations;

//! The JSON Schemas that are attached to queues. Thread-safe.
class AttachedSchemas
{
public:
    //! Where a queue's schemas would be. The files need not exist.
    using Files = std::function<QStringList(const QString &queue)>;

    struct Finding
    {
        Observed isViolated = Observed::No; //!< Unknown: a schema is unusable, or the payload unreadable
        QString example = {}; //!< the keyword and its place
    };

    explicit AttachedSchemas(Files files)
        : m_files(std::move(files))
    { }

    [[nodiscard]] Finding check(const QStringList &queues, const QByteArray &payload, const SchemaContext &registry);

    [[nodiscard]] bool rejectsType(const QStringList &queues, const QByteArray &json, const QString &pointer);
    [[nodiscard]] bool hasAny(const QStringList &queues);

private:
    using Schemas = QList<std::optional<JsonSchemaCheck>>; //!< nothing: unusable

    [[nodiscard]] Schemas schemasOf(const QString &queue);

    Files m_files;
    QMutex m_mutex;
    QHash<QString, Schemas> m_schemas;
};

//! A JSON envelope was changed outside its headers, but not the message inside it, which is what filters see.
[[nodiscard]] bool changesOnlyEnvelope(const QByteArray &before, const QByteArray &after);

using FilledField = std::pair<QString, size_t>; //!< JSON Pointer, and a hash of the value

//! The fields to which \a after gives one of a change's \a constants, where that is an ID or another individual value.
[[nodiscard]] QList<FilledField> filledFields(const QByteArray &before, const QByteArray &after,
                                              const SchemaContext &registry, const QSet<QByteArray> &constants,
                                              const Expectations &expectations);

} // namespace dlo
