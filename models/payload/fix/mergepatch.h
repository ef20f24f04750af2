// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "payload/fix/jsonedit.h"

namespace dlo {

/*! JSON Merge Patch (RFC 7396), read once and applied to any number of documents, on any thread. New members come last,
   in the order of the patch, with their names as they are written there.

   Stricter than the RFC, which replaces an array or a scalar when an object is merged into it: that is refused
   (NotAnObject). Only a member that is null gives way. */
class MergePatch
{
public:
    [[nodiscard]] static std::expected<MergePatch, ChangeError> of(const QByteArray &text);

    //! Set for a patch that is not an object: it would become the payload.
    [[nodiscard]] std::optional<ChangeError> discardsPayloads() const;

    //! Number of values put in, replaced or taken away.
    [[nodiscard]] std::expected<int, Refusal> apply(JsonEdit &document) const;

private:
    class Runner;
    JsonIndex m_patch;
};

} // namespace dlo
