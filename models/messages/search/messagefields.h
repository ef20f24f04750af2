// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"

#include <functional>
#include <span>

namespace dlo {

//! One value of a message. It is valid only during the call that receives it.
struct MessageField
{
    enum class Part : std::uint8_t
    {
        Json, //!< a string or a number
        Word, //!< of a payload that is not JSON, or of a document inside a string
        Header, //!< a record's key is one
        Id,
        Trace,
        Partition,
    };
    Part part = Part::Json;
    QByteArrayView value = {}; //!< without quotes and escapes
    QByteArrayView label = {}; //!< the name of the nearest member or of the header, or the word before ":", "=" or ">"
    const JsonIndex *json = nullptr;
    std::span<const JsonIndex::Token> path = {}; //!< a member's name for each object, and the bracket of each array

    //! As a filter writes it before "in": "/order/id", "$.items[*].sku", "header:tenant", "payload:orderId" or "id:".
    [[nodiscard]] QString name() const;
    [[nodiscard]] bool isInPayload() const { return part == Part::Json || part == Part::Word; }
};

using FieldVisitor = std::function<void(const MessageField &)>;

//! Visits the decoded payload, the documents in it, and then its envelopes. For a worker.
void visitPayloadFields(FieldReader &message, const FieldVisitor &visit);
void visitHeaderFields(const std::vector<Header> &headers, const FieldVisitor &visit);
//! Visits the headers, the IDs and the partition's name.
void visitMetadataFields(const LetterEntry &letter, const FieldVisitor &visit);
//! False if visitPayloadFields() may have missed a value.
[[nodiscard]] bool isPayloadReadable(FieldReader &message);
//! The field of \a message that has the fieldSubject() of a column's header. Empty if there is none.
[[nodiscard]] QString fieldWithSubject(FieldReader &message, const QString &subject);
//! Whether \a value is unlikely to stand in an unrelated field by chance, as a short number does.
[[nodiscard]] bool isDistinctive(QStringView value);

} // namespace dlo
