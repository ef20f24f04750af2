// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "base/json/jsonindex.h"
#include "base/json/jsonlayout.h"
#include "payload/jsonpath/query.h"
#include "payload/fields/pointerpath.h"
#include "payload/fields/refusal.h"
#include "payload/fix/textreplacement.h"
#include "payload/fields/work.h"

namespace dlo {

/*! Find and replace at places of a JSON text, read once and applied to any number of documents, on any thread. Of
   values that lie within each other the outermost one that fits is replaced. Not the places' parts but the places
   themselves are looked at: to look into all strings is the path $..* */
class Replacement
{
public:
    [[nodiscard]] static std::expected<Replacement, ChangeError> of(const step::Replace &specification);

    //! Set when a value replaces the whole payload, whatever that is.
    [[nodiscard]] std::optional<ChangeError> discardsPayloads() const;

    struct Result
    {
        QByteArray bytes = {};
        int places = 0; //!< that are written with other tokens now
    };
    [[nodiscard]] std::expected<Result, Refusal> apply(const JsonIndex &document, Work &work) const;

private:
    using Token = JsonIndex::Token;
    class Runner;
    [[nodiscard]] std::expected<std::vector<Token>, Refusal> places(const JsonIndex &document, Work &work) const;
    [[nodiscard]] std::expected<Token, Refusal> atPointer(const JsonIndex &document, Work &work) const;

    step::Replace::Find m_find = step::Replace::Find::Anything;
    std::optional<jsonpath::Query> m_query; //!< else
    pointerpath::Segments m_pointer;
    JsonIndex m_what;
    JsonIndex m_with;
    std::optional<TextReplacement> m_text;
};

} // namespace dlo
