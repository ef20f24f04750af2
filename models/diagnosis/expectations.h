// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>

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
        HeldRepairs,
        Schema,
        DeadLetters //!< they only tell types apart, and never lead to a suggestion
    };
    static constexpr qsizetype mostSamples = 200; //!< of more, an even selection is used

    Expectations() = default;
    //! \a samples are decoded payloads; those that are not JSON are ignored. \a schema is a JSON Schema, which is used
    //! for payloads that no healthy samples resemble. For a worker.
    [[nodiscard]] static Expectations of(Source source, const QByteArrayList &samples, const QByteArray &schema = {});

    [[nodiscard]] bool isEmpty() const { return !m_data; }
    [[nodiscard]] Source source() const; //!< of the samples
    [[nodiscard]] qsizetype sampleCount() const;
    //! Of the samples that have the event type of \a document, or else of the schema. May be null.
    [[nodiscard]] const PayloadProfile *profileFor(const JsonIndex &document) const;

private:
    struct Data;
    std::shared_ptr<const Data> m_data;
};

} // namespace dlo
