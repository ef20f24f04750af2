// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/actionpreview.h"
#include "redrive/preparedmessage.h"
#include "journal/redriveresult.h"

#include <QMap>
#include <QStringList>

#include <set>
#include <vector>
#include <QObject>

namespace dlo {

//! The enumerators give the stored and printed codes, so they must not be renamed.
inline namespace previewcodes {
Q_NAMESPACE

//! What an action does besides the obvious, or what could not be checked. In the order in which they are shown. How the
//! copy differs from the dead letter is said by fidelityOf().
enum class Effect : std::uint8_t
{
    LiveQueue, //!< no queue is known to send dead letters to the one that is acted on
    Irreversible, //!< PreflightReport::irreversible
    SideEffects, //!< PreflightReport::alsoRemoved
    OtherMessages, //!< PreflightReport::otherMessages
    RemovalDeferred, //!< and the plan does not complete it
    LiveMessage, //!< the stored message itself is removed, also for groups that have not read it
    NewQueue, //!< PreflightReport::newQueues
    UnknownFields, //!< PreflightReport::unknownFields
    NumbersMayBeRounded, //!< PreflightReport::mayBeRounded
    ViolatesSchema, //!< PreflightReport::schemaViolations
    FillsOneValue, //!< PreflightReport::filledFields
    AlreadyConsumed, //!< PreflightReport::passedBy
    StillOccurring, //!< PreflightReport::stillOccurring
    Unordered, //!< messages of one partition may arrive in another order
    Overtakes, //!< see OvertakeCheck
    MayOvertake, //!< the DLQ has rows that cannot be read
    OrderAfterRedrive, //!< a message that has failed again has lost its place among the others
    MappingFindsNothing, //!< PreflightReport::emptyMappedFields
    DestinationIsOtherDlq,
    DestinationRoleUnchecked,
    KeepsRetryState, //!< PreflightReport::keptRetryState
    PlainText, //!< was encrypted at rest; the destination queue decides whether it is again
    SentDecrypted, //!< CopyOptions::sendsPlainText
    MixedEncryption, //!< the changed messages differ in OutgoingMessage::encryptedPlaces
    MovesEnvelope, //!< the broker has not decrypted it, so a replay moves the envelope itself (queen-http.md section 9)
    SideEffectsUnchecked, //!< the queue has unreadable rows, and the action is forced
    OrderUnchecked, //!< messages of one source have no positions that could be compared
    DestinationUnchecked, //!< the list of queues could not be read
    DestinationUnreadable, //!< the credentials may send to it, but not read its attributes
    SchemaUnchecked, //!< PreflightReport::schemaUnchecked
    ServerRedriveUnchecked,
    AccountUnchecked, //!< the plan does not say which account it was made for
    AllGroups, //!< every consumer group of the destination receives it, also those that had succeeded
    JsonReprinted, //!< FateReason::BrokerReprints
    EncryptedAgain,
    Unwrapped, //!< PreflightReport::unwrapped
    StripsHeaders, //!< PreflightReport::strippedHeaders
    ResetsRetryState, //!< PreflightReport::resetRetryState
    DefaultDestination, //!< PreflightReport::defaultDestinations
    MayDuplicate, //!< repeating after a lost response may make a second copy
    PresenceUnchecked, //!< the queue was not read, so some letters may be gone
    PermissionUnchecked, //!< the broker has no request that tests the permission to send
    ReceivesOthers, //!< a removal needs a receipt, and gets others of the queue on its way
    NotAtomic, //!< push, then delete: two steps
    OtherDestination,
};
Q_ENUM_NS(Effect)

} // namespace previewcodes

//! Particular to this action and possibly harmful, unlike what every such action does.
[[nodiscard]] constexpr bool isWarning(Effect effect)
{
    return effect < Effect::AllGroups;
}
//! The warnings, and the risks that every such action has.
[[nodiscard]] constexpr bool mayHarm(Effect effect)
{
    return isWarning(effect) || effect == Effect::AllGroups || effect == Effect::MayDuplicate;
}
//! In kebab-case, for the commands.
[[nodiscard]] QString codeName(Effect effect);
//! Those that follow from the request and the kind of broker alone. Any thread; a long payload takes its time.
[[nodiscard]] std::set<Effect> effectsOf(const RedriveRequest &request, const Capabilities &can);

//! What carrying out a plan would do, over all of its letters. Dialogs and commands render this and decide nothing.
struct PreflightReport
{
    struct Sample
    {
        LetterKey letter = {};
        bool isEncrypted = false; //!< then the payloads are left out
        QByteArray before = {};
        QByteArray after = {};
        SchemaContext schemas = {}; //!< a dry run ends by decoding both with it
    };
    static constexpr std::size_t mostSamples = 3;

    RedriveCounts counts = {}; //!< Done: would be done
    RedriveCounts withOthers = {}; //!< those of them that are Gone or Duplicate only through another dead letter
    QMap<LetterRefusal, qsizetype> refusals = {}; //!< why letters would be refused or skipped
    QMap<LetterRefusal, Error> errors = {}; //!< of those that are the broker's words: an example
    QMap<LetterRefusal, qsizetype> offsets = {}; //!< Verdict::offset of a BrokerRule; negative if the letters differ
    //! Messages that would be sent, by queue and, where the plan names one, partition.
    QMap<std::pair<QString, QString>, qsizetype> destinations = {};
    QStringList newQueues = {}; //!< destinations that sending would create
    std::optional<bool> destinationEncrypts = std::nullopt; //!< empty: not known of all
    qsizetype changed = 0; //!< payloads that would be sent with other bytes
    std::vector<Sample> samples = {}; //!< the first of those

    qsizetype removed = 0; //!< selected dead letters that would be gone afterwards
    qsizetype withSideEffects = 0; //!< selected letters whose removal takes unselected ones along
    QMap<QString, qsizetype> alsoRemoved = {}; //!< those unselected dead letters, by consumer group
    qsizetype otherMessages = 0; //!< of them: different messages with the same transaction id
    qsizetype irreversible = 0; //!< removed payloads that would be neither sent nor in the trash
    qsizetype withUnknownFields = 0; //!< letters whose rows have fields that a republish cannot carry
    QStringList unknownFields = {};
    qsizetype mayBeRounded = 0; //!< messages with numbers that the broker may have rounded when it printed them
    bool replayKeepsNumbers = false;
    qsizetype stillOccurring = 0; //!< messages that would be sent back unchanged, although their cause is recent
    EpochMs lastOccurredAt = 0; //!< the latest failure with one of those causes
    qsizetype unwrapped = 0; //!< failure records of which only the original message would be sent
    QMap<QString, qsizetype> strippedHeaders = {}; //!< messages that would be sent without it, by header name
    QMap<QString, qsizetype> defaultDestinations = {}; //!< messages without a source, by the queue that they go to
    std::set<Effect> effects = {};
    std::vector<ActionNote> notes = {}; //!< the broker's own, the most serious first
    Settlement settlement = Settlement::Delete; //!< of the letters
    QMap<QString, qsizetype> resetRetryState = {}; //!< messages, by header name or JSON Pointer
    QMap<QString, qsizetype> keptRetryState = {};
    bool resetsPayloads = false;
    bool mayDecrypt = false; //!< CopyOptions::sendsPlainText would make a difference
    std::map<Trait, CopyRules::Rule> differences = {}; //!< ActionPreview::differences()
    std::optional<PreparedMessage> prepared = std::nullopt; //!< of a plan with one letter
    QStringList emptyMappedFields = {}; //!< in every unwrapped message
    qsizetype schemaViolations = 0; //!< payloads that a queue's attached JSON Schema rejects
    QString schemaExample = {};
    qsizetype schemaUnchecked = 0;
    QStringList filledFields = {}; //!< missing in several messages, which all get the same value
    //! Groups that consume the DLQ itself. ConsumerGroup::deadLetters: how many of the selected records each has
    //! passed.
    std::vector<ConsumerGroup> passedBy = {};
    QByteArrayList pushed = {}; //!< of a Push: the first payloads that are not encrypted

    [[nodiscard]] qsizetype warnings() const;

    //! Counts what RepublishRules did to a message for \a queue.
    void count(const OutgoingMessage &message, const QString &queue);
    //! The texts of the notes that the user must agree to.
    [[nodiscard]] QStringList toConfirm() const;
    //! Letters that SideEffectPolicy::Force would carry out.
    [[nodiscard]] qsizetype forceable(RedriveAction action) const;
};

} // namespace dlo
