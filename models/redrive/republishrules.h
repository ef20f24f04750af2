// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/endpointoptions.h"
#include "brokers/failures/mappingproposal.h"
#include "payload/fields/messagedecoder.h"
#include "base/core/registeredschema.h"
#include "redrive/redriverequest.h"
#include "brokers/headerrules.h"
#include "redrive/send/idempotencykeys.h"
#include <QSet>

namespace dlo {

class AttachedSchemas;

//! The message that a request publishes.
struct OutgoingMessage
{
    QByteArray payload = {};
    QByteArray unedited = {}; //!< what \c payload would be without an edit or a change
    std::vector<Header> headers = {}; //!< before headerrules::toSend()
    std::vector<Header> ownHeaders = {}; //!< before they were edited or stripped
    QStringList stripped = {}; //!< names of the failure headers that are left out
    bool isUnwrapped = false;
    bool usesDefaultDestination = false;
    bool restoresKey = false; //!< from a header
    bool lacksOriginal = false; //!< \c payload is a wrapper, and must not be sent
    // A framework's retry state, by header name or JSON Pointer:
    QStringList resetInHeaders = {};
    QStringList resetInPayload = {};
    QStringList notReset = {};
    QStringList emptyMappedFields = {}; //!< "key", "headers": the mapping names it, but finds nothing
    // Set by prepareMessage():
    std::optional<QByteArray> plainText = std::nullopt; //!< of an encrypted payload that is edited or sent decrypted
    bool isSentDecrypted = false;
    bool losesFailureData = false; //!< one of those is needed, but there is no room for it
    QSet<QString> encryptedPlaces = {}; //!< JSON Pointers without array indexes; an empty one for the whole payload
};

/*! How a connection's failure rules and DLQ marks shape a republish: the original replaces a failure record, failure
    headers are left out, and a message without a source goes to its DLQ's default destination. The editor, previews,
    runs and commands all ask this class. Cheap to copy; any thread. Functions that take a payload may parse it. */
class RepublishRules
{
public:
    RepublishRules() = default; //!< changes nothing
    /*! Changes nothing without a \a broker, and for plans of release 0.1.0, whose changes address the whole body. On a
        broker that stores dead letters as they were delivered (no Capabilities::deadLetterQueues), it only resets
        retry state. */
    [[nodiscard]] static RepublishRules of(const Broker *broker, IdScheme ids = IdScheme::Shared);

    [[nodiscard]] bool numbersPartitions() const { return m_numbersPartitions; } //!< Capabilities::numbersPartitions
    [[nodiscard]] const FailureRules &reading() const { return m_reading; }
    [[nodiscard]] const MessageDecoder &decoder() const { return m_decoder; }
    [[nodiscard]] const IdempotencyKeys &keys() const { return m_keys; }
    void setKeys(IdempotencyKeys keys) { m_keys = std::move(keys); } //!< with their windows
    [[nodiscard]] QString mappingDigest() const { return m_failures ? m_failures->mappingDigest() : QString(); }
    //! \a headers without the failure headers of \a own, and with its retry counts reset. One that the user edited or
    //! added stays.
    [[nodiscard]] std::vector<Header> withoutFailureHeaders(std::vector<Header> headers,
                                                            const std::vector<Header> &own) const;
    //! Empty if \a letter names its source or its DLQ has none.
    [[nodiscard]] QString defaultDestination(const DeadLetter &letter) const;
    //! Gives a request that publishes and names no destination the default one.
    void address(RedriveRequest &request) const;
    [[nodiscard]] OutgoingMessage messageOf(const RedriveRequest &request) const;
    //! The retry state in \a payload that a republish resets and a replay keeps.
    [[nodiscard]] QStringList retryStateIn(QByteArrayView payload) const;
    [[nodiscard]] MappingProposal proposeMapping(const std::vector<DeadLetter> &sample) const;
    [[nodiscard]] MessageOrigin originOf(const DeadLetter &letter) const { return m_reading.originOf(letter); }
    //! MessageDecoder::contextOf(), with what Change::apply() needs besides.
    [[nodiscard]] SchemaContext changeContextOf(const DeadLetter &letter, const QString &destination = {}) const;
    //! The digest of the failure mapping, or "-" for none. Empty where no mapping applies.
    [[nodiscard]] QString trashMapping() const;
    [[nodiscard]] bool lacksMappingOf(const DeadLetter &trashed) const;

private:
    [[nodiscard]] bool wasReadWithOtherMapping(const RedriveRequest &request, const Failure &wrapper) const;
    void resetPayload(OutgoingMessage &message, const RedriveRequest &request) const;

    FailureRules m_reading; //!< also where failure data is kept
    MessageDecoder m_decoder;
    IdempotencyKeys m_keys;
    std::shared_ptr<AttachedSchemas> m_attached;
    std::optional<FailureRules> m_failures;
    bool m_numbersPartitions = false;
    bool m_resetsPayloads = false;
};

} // namespace dlo
