// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

namespace dlo {

struct MergedTokens
{
    QByteArray bytes = {};
    qsizetype takenOver = 0; //!< bytes that are the original's
};

/*! Carries the difference between \a shown and \a edited over to \a original, of which \a shown is another way to write
   the same tokens, one for one. Part of EditableText. Any thread. */
[[nodiscard]] MergedTokens mergeTokens(const JsonIndex &original, const JsonIndex &shown, const JsonIndex &edited);

} // namespace dlo
