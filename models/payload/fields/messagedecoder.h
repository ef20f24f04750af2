// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "brokers/broker.h"
#include "payload/fields/decodedmessage.h"

namespace dlo {

class QueueDecoders;

/*! How one connection decodes its dead letters: it unwraps a failure record, applies the queue's decoders and the
    registry's schema, and detects the remaining encodings. Cheap to copy; any thread. Decoding may wait, so it belongs
    on a worker unless isQuick(). */
class MessageDecoder
{
public:
    struct Settings
    {
        std::optional<FailureRules> failures = std::nullopt; //!< nothing: no message is unwrapped
        std::shared_ptr<const QueueDecoders> decoders = nullptr;
        SchemaSource schemas = {};
        DeadLetterMarks marks = {};
        std::vector<HeaderType> headerTypes = {};
        bool numbersPartitions = false;
        std::shared_ptr<const QueueExpectations> expectations = nullptr; //!< for diagnose()
        BrokerClock clock = {};
    };

    MessageDecoder() = default; //!< only detects encodings
    explicit MessageDecoder(Settings settings);
    [[nodiscard]] static MessageDecoder of(const Broker *broker); //!< \a broker may be null
    [[nodiscard]] const Settings &settings() const;
    [[nodiscard]] const BrokerClock &clock() const { return settings().clock; } //!< of the messages' times

    [[nodiscard]] DecodedMessage::Outcome decode(const DeadLetter &letter) const;
    //! The result refers to the bytes of \a letter, and must not outlive it. \a hasChain: of the same letter.
    [[nodiscard]] DecodedMessage::Outcome decode(const LetterEntry &letter, bool hasChain) const;
    //! Decoding neither waits nor decompresses.
    [[nodiscard]] bool isQuick(const LetterEntry &letter) const;
    //! The text of a payload that needs the queue's decoders, unless it is decrypted and was not asked for.
    [[nodiscard]] std::optional<QByteArray> forExport(const DeadLetter &letter, bool withDecrypted) const;

    //! \a letter without the layers that need this computer's keys, codecs or registry. It must never be sent.
    [[nodiscard]] DeadLetter portable(const DeadLetter &letter) const;
    [[nodiscard]] MessageDecoder forPortable() const; //!< reads the results of portable()

    [[nodiscard]] bool mayUnwrap() const { return settings().failures.has_value(); }
    //! Failure::wrapped is set only if it is sent in place of \a letter.
    [[nodiscard]] Failure wrapperOf(const DeadLetter &letter) const;
    //! The message that is sent in place of \a letter, if its body only reports a failure.
    [[nodiscard]] std::optional<WrappedMessage> originalOf(const DeadLetter &letter) const;
    //! What edits and changes apply to: \a letter with the payload and headers of its original, if it has one.
    [[nodiscard]] DeadLetter unwrapped(const DeadLetter &letter) const;

    //! For DecodedMessage. \a destination stands in for a source that \a letter does not name.
    [[nodiscard]] SchemaContext contextOf(const DeadLetter &letter, const QString &destination = {}) const;
    [[nodiscard]] std::shared_ptr<const DecoderChain> chainOf(const DeadLetter &letter) const; //!< may be null
    //! Its queue has decoders, or it is encrypted, so the stored bytes say nothing.
    [[nodiscard]] bool hasChain(const LetterEntry &letter) const;
    [[nodiscard]] bool hasDecrypted() const; //!< QueueDecoders::hasDecrypted()
    //! Notes how \a letter spells Base64, for the repairs in its queue.
    void learnSpelling(const DeadLetter &letter) const;

private:
    [[nodiscard]] std::vector<Header> mappedHeaders(const WrappedMessage &original,
                                                    const std::vector<Header> &own) const;

    std::shared_ptr<const Settings> m_settings;
};

//! \a letter with the payload of \a original, and with its headers if it has them.
[[nodiscard]] DeadLetter withOriginal(DeadLetter letter, const std::optional<WrappedMessage> &original);

} // namespace dlo
