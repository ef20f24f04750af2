// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failure.h"
#include "base/core/needle.h"

#include <QByteArrayView>

#include <vector>

namespace dlo {
struct FindingType;
}

namespace dlo::jsonread {
class JsonValue;
}

namespace dlo::failures {

//! Bytes that are looked for in every body. An empty one is in all.
struct Marker : Needle
{
    Marker(QByteArrayView bytes = {})
        : Needle(bytes, Case::Exact)
    { }
    Marker(const char *bytes)
        : Needle(bytes, Case::Exact)
    { }
};

class MessageFields;

//! Where a message keeps one value.
struct Source
{
    enum class Decode : std::uint8_t
    {
        Text,
        NotNumber, //!< a number counts as absent
        NotSuccess, //!< "Success" counts as absent
        BeforeColon,
        Retries, //!< a count that leaves out the first attempt
        LastSegment, //!< of a URI's path
        DumpType, //!< of a printed exception: "Type: message", then the stack
        DumpMessage,
        ListenerCause, //!< a message without the text of Spring Kafka's wrapper exceptions
        TracedListenerCause, //!< the same message, from the wrapper's stack trace
        TracebackType, //!< of the last exception in a Python traceback
        TracebackMessage,
    };
    enum class Pick : std::uint8_t
    {
        Last,
        First,
    };

    QString header = {}; //!< empty: the body
    QString pointer = {}; //!< JSON Pointer into the header's value or the body; "-" is an array's last element
    Decode decode = Decode::Text;
    Pick pick = Pick::Last; //!< among headers of the same name
};
//! The first that has a value counts.
using Sources = std::vector<Source>;

struct Wrapping
{
    QString pointer = {};
    //! Empty: String for a JSON string, otherwise Json.
    std::optional<WrappedMessage::Encoding> encoding = std::nullopt;
    WrappedMessage::Redrive redrive = WrappedMessage::Redrive::Wrapper;
    QString headers = {}; //!< pointer to an object with the original's own headers
    //! Instead of \c headers. Nothing: they cannot be read, so there is no original.
    std::optional<std::vector<Header>> (*unpackHeaders)(const jsonread::JsonValue &body) = nullptr;
    QString key = {}; //!< pointer to the original's key
    std::optional<WrappedMessage::Encoding> keyEncoding = std::nullopt;
    std::optional<WrappedMessage::Encoding> headerEncoding = std::nullopt;
    bool isMapped = false;
};

//! Retry state that a framework needs to find, so a redrive replaces it instead of removing it.
struct Reset
{
    Source source = {};
    QByteArray value = "0";
};

//! Headers that a transport packs into one header or into the body. Formats find them like any other header.
struct Packing
{
    using Unpack = std::vector<Header> (*)(QByteArrayView body);

    QString header = {}; //!< must be present
    Marker marker = {}; //!< as in Format
    Source object = {}; //!< a JSON object with one member for each header, unless \c unpack is set
    QString valuePointer = {}; //!< into each member
    Unpack unpack = nullptr;
};

//! They keep what a broker or a wrapper has said about a message, when it is put into a DLQ.
inline constexpr QLatin1StringView keptSourceHeader("x-dlo-source-queue");
inline constexpr QLatin1StringView keptErrorHeader("x-dlo-error");

//! A harm that a redrive of the format's messages can cause.
struct Caution
{
    const FindingType *type = nullptr;
    bool (*holds)(MessageFields &fields) = nullptr; //!< null: for every message
};

//! All that the program knows about the messages of one service or framework. A user's mapping is one too.
struct Format
{
    QString name = {};
    Marker marker = {}; //!< bytes that the body must contain, checked before it is parsed
    Sources required = {}; //!< all of them
    Sources oneOf = {}; //!< headers, of which at least one must be present
    Sources error = {};
    Sources type = {};
    Sources stackTrace = {};
    Sources time = {};
    Sources attempts = {};
    Sources origin = {};
    Sources sourceQueue = {};
    Sources exchange = {}; //!< of Failure::route; no value is the default exchange
    Sources routingKey = {};
    Sources topic = {}; //!< of Failure::position, like the next four
    Sources partition = {};
    Sources offset = {};
    Sources timestamp = {};
    Sources group = {};
    Sources key = {}; //!< a header with the original's key, if the dead letter has another
    Sources task = {};
    Sources taskId = {};
    Sources notBefore = {};
    Sources discardedAfter = {};
    Sources sentAt = {};
    Sources maxAgeMs = {}; //!< from \c sentAt
    QStringList strip = {}; //!< header names; a trailing '*' matches any rest
    std::optional<Wrapping> wrapping = std::nullopt;
    std::vector<Reset> resets = {};
    //! For retry state in a body that is not JSON. Returns the names of what it has removed. Called for every body.
    QStringList (*resetBody)(QByteArray &body, const std::vector<Header> &headers) = nullptr;
    //! Whether the framework discards this body after another failure. Called for every body.
    bool (*dropsSecondFailure)(QByteArrayView body) = nullptr;
    //! On RabbitMQ: names of which the first that is a queue is the source.
    QStringList (*guessSources)(const std::vector<Header> &headers) = nullptr;
    std::vector<Packing> packings = {}; //!< unpacked before any format is matched
    std::vector<Caution> cautions = {};
    bool prependsHeaders = false; //!< so their position does not show which failure is the latest
    bool copiesTimestamp = false; //!< OriginPosition::isTimestampCopied
    bool rejects = false; //!< the broker dead-letters for it, so x-death has the time
    bool retriesByReceivedRoute = false; //!< its consumer publishes a retry with the exchange and key that it received
    bool polls = false; //!< its workers do not subscribe, so RabbitMQ counts no consumer
    bool keepsHeaders = false; //!< a message keeps its own headers through the retries and into the DLQ
};

//! In order of precedence. The first ones have a Format::topic, and need nothing but plain headers.
[[nodiscard]] const std::vector<Format> &builtInFormats();
[[nodiscard]] const std::vector<Packing> &builtInPackings();

} // namespace dlo::failures
