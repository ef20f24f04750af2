// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "payload/masking/maskedvalues.h"
#include "payload/masking/maskrules.h"

namespace dlo {

/*! Whether \a fix may hold a value that \a rules hide, or one of \a values. A fix cannot be masked, because it would
    then send the marker. \a originals: see MaskScan::originalPointer(). */
[[nodiscard]] bool mayRevealMaskedValue(const Change &fix, const MaskRules &rules, const MaskedValues &values,
                                        const QSet<QString> &originals);

} // namespace dlo
