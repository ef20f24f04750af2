// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "payload/fix/jsonedit.h"
#include "payload/fields/pointerpath.h"

namespace dlo {

/*! JSON Patch (RFC 6902), read once and applied to any number of documents, on any thread. "from" equal to "path" is a
   move to the same place; of other members that an operation has nothing is thought (section 4).

   RFC 6902 cannot test that a member is absent, so there are two more operations. Both refuse with AlreadyExists:
    - "create" adds the member "path" with "value", ahead of the member named by the optional "before", else last;
    - "rename" renames the member "from" to "path", in the same object and position. */
class JsonPatch
{
public:
    static constexpr size_t maxOperations = 10'000;

    enum class Kind : std::uint8_t
    {
        Add,
        Remove,
        Replace,
        Move,
        Copy,
        Test,
        Create,
        Rename
    };
    struct Operation
    {
        Kind kind = Kind::Test;
        pointerpath::Segments path = {};
        pointerpath::Segments from = {};
        JsonIndex value = {}; //!< a text of its own: what it is nested in does not count
        std::optional<QByteArray> before = std::nullopt; //!< of Create: a member's name
        qsizetype offset = 0; //!< bytes into the patch
    };

    [[nodiscard]] static std::expected<JsonPatch, ChangeError> of(const QByteArray &text);

    [[nodiscard]] const std::vector<Operation> &operations() const { return m_operations; }

    //! True for an object with a member "op".
    [[nodiscard]] static bool looksLikeOperation(const JsonIndex &index, JsonIndex::Token value);

    //! Set for a patch that puts a constant in place of a whole payload that it has not tested.
    [[nodiscard]] std::optional<ChangeError> discardsPayloads() const;

    //! Number of operations that changed something. After a refusal \a document is of no use.
    [[nodiscard]] std::expected<int, Refusal> apply(JsonEdit &document) const;

private:
    class Reader;
    class Runner;

    std::vector<Operation> m_operations;
};

} // namespace dlo
