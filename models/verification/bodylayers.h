// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failure.h"

namespace dlo {

//! A body as it is stored, or with some of its encodings and envelopes taken off.
struct BodyLayer
{
    QByteArray text = {};
    bool isEnvelope = false; //!< it holds a body and headers of its own, as with Celery on SQS
    std::vector<Header> headers = {}; //!< of the envelope
};

//! The outermost first, as far as they can be decoded without keys, codecs or schemas. For a worker.
[[nodiscard]] std::vector<BodyLayer> layersOf(QByteArrayView payload);

} // namespace dlo
