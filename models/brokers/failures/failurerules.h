// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failure.h"

#include <QMap>

#include <memory>

namespace dlo {

namespace failures {
struct Format;
}

/*! Entry of BrokerEndpoint::options: the user's mapping, as "field = source" lines. docs/reference/failure-reasons.md
   lists the fields. A source is a header name, a JSON Pointer into the body, or "header#/pointer" for a header that
   holds JSON. */
inline constexpr QLatin1StringView failureMappingOption("failureMapping");
//! Entry of BrokerEndpoint::options. "yes": a redrive neither strips failure headers nor unwraps the original.
inline constexpr QLatin1StringView keepFailureDataOption("keepFailureData");

//! Reads failures out of messages: the user's mapping first, then the built-in formats. Cheap to copy; any thread.
class FailureRules
{
public:
    FailureRules() = default; //!< the built-in formats only
    [[nodiscard]] static FailureRules fromOptions(const QMap<QString, QString> &options);
    //! What is wrong with a value of failureMappingOption, with its line. Empty: nothing.
    [[nodiscard]] static QString mappingProblem(const QString &mapping);

    //! May parse the whole payload, so call it on a worker. The name of the \a dlq can tell which failure is the
    //! latest.
    [[nodiscard]] Failure read(const std::vector<Header> &headers, QByteArrayView payload,
                               const QString &dlq = {}) const;
    [[nodiscard]] QString mappingDigest() const; //!< empty without a custom mapping
    [[nodiscard]] QString mappingText() const;
    [[nodiscard]] const failures::Format *mapping() const; //!< null without one
    //! The key that the headers record for the original. Empty for an original without a key.
    [[nodiscard]] std::optional<QByteArray> originalKey(const std::vector<Header> &headers) const;
    //! DeadLetter::origin() with its route. On a worker, like read().
    [[nodiscard]] MessageOrigin originOf(const DeadLetter &letter) const;
    //! False if read() certainly finds no wrapper. Does not parse the payload.
    [[nodiscard]] bool mayBeWrapped(const DeadLetter &letter) const;
    /*! For lists. Error, exception type, attempts, source queue and the position are as in read();
        the rest may be missing. Several times faster for the formats of partitioned logs. */
    [[nodiscard]] Failure summary(const DeadLetter &letter) const;
    //! Failure::strippedHeaders without reading a payload. Empty with keepFailureDataOption. Fast.
    [[nodiscard]] QStringList strippedHeaders(const std::vector<Header> &headers) const;
    //! The headers and JSON Pointers at which the mapping finds an error, its time or a retry count. In a copy, they
    //! can hide its next failure.
    [[nodiscard]] QStringList mappedState(const std::vector<Header> &headers, QByteArrayView payload) const;
    [[nodiscard]] bool keepsFailureData() const;
    //! False if the broker has supplied the error and the failure time. The message is then not read at all.
    [[nodiscard]] static bool needsAnnotation(const DeadLetter &letter)
    {
        return letter.error.isEmpty() || !letter.failureTime();
    }
    //! False if annotate() would certainly do nothing. Searches the payload for markers but does not parse it.
    [[nodiscard]] bool mayAnnotate(const DeadLetter &letter) const;
    /*! Fills in what the broker left empty. Never changes DeadLetter::key(). On a worker, like read().

        Returns Failure::sourceQueue instead of setting it, because only a broker can tell whether that is one of its
        queues (withFailureReasons()). */
    QString annotate(DeadLetter &letter) const;
    //! The second half of annotate(), for a caller that has called read() itself.
    static void fillIn(DeadLetter &letter, const Failure &failure);

private:
    struct Mapping;
    std::shared_ptr<const Mapping> m_mapping;
};

} // namespace dlo
