// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/inflate.h"
#include "payload/decode/decoder.h"

namespace dlo::codec {

//! Several gzip members are read as one. What was inflated before a fault is in the problem's partial.
[[nodiscard]] DecodeResult decodeZlib(QByteArrayView bytes, ZlibForm form, qsizetype limit);
//! With the level that the header of \a original tells, and for gzip its name, comment, time and system.
[[nodiscard]] EncodeResult encodeZlib(QByteArrayView bytes, ZlibForm form, QByteArrayView original);

} // namespace dlo::codec
