// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/decode/decoderstack.h"
#include "payload/schema/localschema.h"

#include <QCoreApplication>
#include <QMutex>
#include <QSet>

namespace dlo {

//! Keeps a queue's schema file from reading a payload that names another schema. Thread-safe.
class SchemaMatch
{
    Q_DECLARE_TR_FUNCTIONS(SchemaMatch)

public:
    explicit SchemaMatch(LocalSchema schema);

    [[nodiscard]] bool isAvro();
    //! Why the file must not decode the top of \a stack. Empty: it may.
    [[nodiscard]] QString objection(const DecoderStack &stack, const SchemaContext &message);
    //! Avro payloads have named several schema IDs, and the settings do not say which is the file's. Empty: not so.
    [[nodiscard]] QString conflict();

private:
    LocalSchema m_schema;
    std::optional<QByteArray> m_fingerprint; //!< of an Avro schema
    QMutex m_mutex;
    QSet<QString> m_seenIds;
};

} // namespace dlo
