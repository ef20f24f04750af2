// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>

#include <QHash>
#include <cstdint>
#include <memory>

namespace dlo {

class JsonIndex;
class PayloadProfile;

//! What the consumer of a queue accepts. Kept in memory only. Immutable and cheap to copy; any thread.
class Expectations
{
public:
    enum class Source : std::uint8_t
    {
        None,
        Processed, //!< read from the broker
        File,
        HeldCopies, //!< redriven messages that did not fail again
        Schema,
        DeadLetters //!< no evidence; for generalising an edit, and for signatures
    };
    static constexpr qsizetype fewestSamples = 10; //!< with fewer, a comparison misses many faults
    static constexpr qsizetype mostSamples = 200; //!< of more, an even selection is used

    Expectations() = default;
    //! \a samples are decoded payloads; those that are not JSON are ignored. \a schema is a JSON Schema, which is used
    //! for payloads that no healthy samples resemble. For a worker.
    [[nodiscard]] static Expectations of(Source source, const QByteArrayList &samples, const QByteArray &schema = {});

    //! The same for a DLQ whose source queues have their own. \a others are for a source that is not among them.
    [[nodiscard]] Expectations withSources(QHash<QString, Expectations> bySource, Expectations others) const;
    //! What applies to a message that failed in \a sourceQueue, which may be empty.
    [[nodiscard]] Expectations forSource(const QString &sourceQueue) const;

    [[nodiscard]] bool isEmpty() const { return !m_data && !m_sources; }
    [[nodiscard]] Source source() const; //!< of the samples
    [[nodiscard]] qsizetype sampleCount() const;
    [[nodiscard]] bool hasEventType(const QString &type) const; //!< PayloadTypes::named of a sample
    //! Of the samples that have the event type of \a document, or else of the schema. May be null.
    [[nodiscard]] const PayloadProfile *profileFor(const JsonIndex &document) const;
    // The two that it chooses from:
    [[nodiscard]] const PayloadProfile *sampledFor(const JsonIndex &document) const;
    [[nodiscard]] const PayloadProfile *declaredFor(const JsonIndex &document) const;

private:
    struct Data;
    struct Sources;
    std::shared_ptr<const Data> m_data;
    std::shared_ptr<const Sources> m_sources;
};

} // namespace dlo
