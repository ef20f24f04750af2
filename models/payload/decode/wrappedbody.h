// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/decode/decoder.h"

/*! The message that a JSON envelope carries in a string member: "Message" of an SNS notification, "Body" beside
    "Headers" (NServiceBus), "body" beside "headers" (Rebus), "data_base64" of a CloudEvent and "v" of a RecordEnvelope.
   The last four hold base64, which is a layer of its own. */
namespace dlo::codec {

[[nodiscard]] DecodeResult decodeWrappedBody(QByteArrayView envelope, qsizetype limit);
//! Changes only the edited part of the string.
[[nodiscard]] EncodeResult encodeWrappedBody(QByteArrayView text, QByteArrayView envelope);

} // namespace dlo::codec
