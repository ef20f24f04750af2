// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failure.h"

#include <QByteArrayList>

// What a payload holds between its stored bytes and its decoded text. These functions decode, so they are for a worker.
namespace dlo {

class DecodedMessage;

//! A body as it is stored, or with some of its encodings and envelopes taken off.
struct BodyLayer
{
    QByteArray text = {};
    bool isEnvelope = false; //!< JSON that has the next layer in a string
    //! The JSON Pointer of \c headers, if they take the place of the broker's, as with Celery on SQS.
    QString headersAt = {};
    std::vector<Header> headers = {}; //!< of the envelope; also the attributes of an SNS notification

    //! Encoded data contains short words by chance, so a search leaves it out.
    [[nodiscard]] QByteArray withoutBody() const;
    //! withoutBody(), and without the headers too. It is not valid JSON.
    [[nodiscard]] QByteArray frame() const;
};

//! The outermost first, as far as they can be decoded without keys, codecs or schemas.
[[nodiscard]] std::vector<BodyLayer> layersOf(QByteArrayView payload);
//! The outermost first. The last one is DecodedMessage::text().
[[nodiscard]] std::vector<BodyLayer> layersOf(const DecodedMessage &message);

//! What the outermost layer that describes a task says. Failure::task is empty if none does.
[[nodiscard]] Failure taskIn(const std::vector<Header> &headers, QByteArrayView payload);

//! The documents in the strings of a JSON text, as documentopener.h finds them.
struct EmbeddedDocuments
{
    QByteArrayList texts = {};
    bool isComplete = true; //!< false: there may be more, behind a syntax error or a limit

    [[nodiscard]] static EmbeddedDocuments in(const QByteArray &json);
};

} // namespace dlo
