// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/changeerror.h"
#include "payload/jsonpath/query.h"
#include "payload/fields/pointerpath.h"

namespace dlo {

/*! Names a part of a message: a JSON Pointer ("/customer/id"), a JSONPath ("$.items[*].sku"), the same without its "$."
    ("customer.id"), or "header:NAME". Immutable and cheap to copy; any thread. */
class FieldPath
{
public:
    using Tokens = std::vector<JsonIndex::Token>;
    static constexpr qint64 workForOne = 1'000'000; //!< steps for one message of a list: about ten milliseconds

    FieldPath(); //!< the whole payload
    //! White space around \a text is ignored.
    [[nodiscard]] static std::expected<FieldPath, ChangeError> parse(const QString &text);
    //! For callers that write one field. Empty unless \a text is a JSON Pointer or names with dots.
    [[nodiscard]] static pointerpath::Segments singleField(const QString &text);

    [[nodiscard]] const QString &text() const;
    [[nodiscard]] const QString &header() const; //!< empty for a part of the payload
    [[nodiscard]] const jsonpath::Query *query() const; //!< null unless it is a JSONPath
    [[nodiscard]] QString queryText() const; //!< with its "$"
    [[nodiscard]] const pointerpath::Segments &segments() const; //!< empty for a query or a header

    //! Quick. False if \a json lacks one of the names of this path.
    [[nodiscard]] bool mayBeIn(QByteArrayView json) const;
    /*! The selected values, in the order of the text; a pointer follows every member of a repeated name. Nothing if a
        query is ambiguous or needs more than \a steps. Sets \a isIncomparable if it ordered a string and a number. */
    [[nodiscard]] std::optional<Tokens> select(const JsonIndex &json, qint64 steps = workForOne,
                                               bool *isIncomparable = nullptr) const;

    bool operator==(const FieldPath &other) const { return text() == other.text(); }

private:
    struct Parsed;
    std::shared_ptr<const Parsed> m_parsed;
};

} // namespace dlo
