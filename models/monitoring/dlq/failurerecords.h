// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "brokers/logposition.h"
#include "payload/fields/messagedecoder.h"
#include "monitoring/depth/messagekind.h"

#include <QDataStream>
#include <QHash>

#include <map>
#include <functional>

namespace dlo {

//! What the index has of one dead letter.
struct FailureRecord
{
    enum class Time : std::uint8_t
    {
        None,
        Copied, //!< the timestamp of its source record, which may be much older than the failure
        Sent, //!< it failed then or later, and the broker has no other time
        Stated, //!< the failure time according to the message
        Broker,
    };

    quint64 id = 0;
    EpochMs time = 0;
    EpochMs expiresAt = 0; //!< 0: unknown
    EpochMs leftAt = 0; //!< 0: it is in the DLQ
    EpochMs checkedAt = 0; //!< DlqRead::startedAt of the last read that found it, or found it missing
    EpochMs foundAt = 0; //!< DlqRead::startedAt of the first read that found it; 0: none has
    //! In a log, its offset. Of a dead letter that belongs to a consumer group, addressOf() its message.
    quint64 address = 0;
    qint32 partition = -1; //!< in a log
    quint32 cause = 0; //!< index into FailureRecords::causes()
    quint16 group = 0; //!< index into FailureRecords::groups()
    quint16 source = 0; //!< index into FailureRecords::sources()
    quint16 kind = 0; //!< index into FailureRecords::kinds()
    Time timeKind = Time::None;
    quint8 padding = 0; //!< it is stored as bytes

    [[nodiscard]] static quint64 idOf(const LetterEntry &letter); //!< it may differ with another version of Qt
    [[nodiscard]] static quint32 keyHashIn(quint64 id) { return quint32(id >> 32U); } //!< LetterBlock::hashOf()
    [[nodiscard]] static quint64 addressOf(const QString &partitionId, const QString &transactionId);
    [[nodiscard]] bool isPresent() const { return leftAt == 0; }
    [[nodiscard]] bool hasArrivalTime() const { return timeKind >= Time::Sent; }
    [[nodiscard]] bool hasFailureTime() const { return timeKind >= Time::Stated; }
};

//! The cause or its signature may change when the healthy samples of its queue change.
[[nodiscard]] bool dependsOnSamples(const FailureCause &cause);

//! The cause has words that the broker's own error text lacks, or the error text may come from the payload.
[[nodiscard]] bool mayQuotePayload(const LetterEntry &letter, const QString &cause, const MessageDecoder &decoder);

//! A question that a decision asks of the messages of its cause.
struct KindTest
{
    QString id = {};
    QString queue = {};
    QString cause = {}; //!< CauseKey::untyped()
    std::function<bool(const LetterEntry &)> passes = {}; //!< called on workers
};
using KindTests = std::vector<KindTest>;
//! May decode, so it belongs on a worker.
[[nodiscard]] MessageKind kindOf(const LetterEntry &letter, const MessageDecoder &decoder, const KindTests &tests);

//! A cause, with the other names of some of its messages. Signatures are too slow to find for all of them.
struct RecordedCause
{
    QString key = {};
    bool dependsOnSamples = false;
    QStringList otherNames = {};
    QStringList signatures = {}; //!< those among \c otherNames that release 0.3.0 showed
    QString maskedText = {}; //!< empty: none of its messages was read under the present masking rules
    FailureClass failureClass = FailureClass::Unclassified;
    qint64 added = 0;
    bool isOfDecrypted = false; //!< its other names may have decrypted values
    bool hasDecryptedValues = false; //!< its key may too
};

//! Dead letters of one DLQ, without their payloads. A value; any thread.
class FailureRecords
{
public:
    std::vector<FailureRecord> rows;

    FailureRecord &add(const LetterEntry &letter, const MessageDecoder &decoder); //!< for a worker
    void addWithKind(const LetterEntry &letter, const MessageDecoder &decoder, const KindTests &tests);
    FailureRecord &addWithoutCause(const LetterEntry &letter);
    void setMaskedTexts(const QHash<QString, QString> &texts); //!< by cause
    void forgetMaskedTexts();
    void append(const FailureRecords &other);
    void sort(); //!< by ID
    [[nodiscard]] const FailureRecord *find(quint64 id) const; //!< after sort(); null: none

    [[nodiscard]] const std::vector<RecordedCause> &causes() const { return m_causes; }
    [[nodiscard]] const QStringList &groups() const { return m_groups; } //!< the first is empty
    [[nodiscard]] const QStringList &sources() const { return m_sources; } //!< the same
    [[nodiscard]] const QStringList &kinds() const { return m_kinds; } //!< the same; MessageKind::text()
    [[nodiscard]] bool needsSamples() const;

    //! False if a cause may show decrypted values.
    [[nodiscard]] bool maySave() const;
    static constexpr int layout = 2; //!< of what save() writes
    void save(QDataStream &stream) const;
    [[nodiscard]] static std::optional<FailureRecords> load(QDataStream &stream);

private:
    [[nodiscard]] quint32 indexOfCause(const RecordedCause &cause);
    FailureRecord &addRow(const LetterEntry &letter, quint32 cause);

    std::vector<RecordedCause> m_causes;
    QHash<QString, quint32> m_causeIndexes;
    QStringList m_groups{QString()};
    QStringList m_sources{QString()};
    QStringList m_kinds{QString()};
};

//! One observation of a DLQ.
struct DlqRead
{
    enum class Extent : std::uint8_t
    {
        Whole,
        Newest, //!< everything that has arrived since the last read
        Part,
        Handled, //!< only messages that have left
    };

    QString queue = {};
    QString group = {}; //!< not empty: it covers only this consumer group
    Extent extent = Extent::Part;
    EpochMs startedAt = 0; //!< by the system clock, like the times in the journal
    EpochMs readAt = 0; //!< by the clock of the DepthSampler
    std::optional<qint64> depth = std::nullopt; //!< with Extent::Part: no more messages than this are left
    std::optional<qint64> coveredDepth = std::nullopt; //!< the last depth before it began
    std::shared_ptr<const LogPosition> position = nullptr;
    bool isOfOtherLog = false; //!< the log was created again since the last read
    FailureRecords records = {};
};

//! What the journal has on one DLQ.
struct JournalRemovals
{
    FailureRecords removed = {};
    QHash<quint64, int> restores = {}; //!< by FailureRecord::id
};
using RemovalsByQueue = std::map<QString, JournalRemovals>;

} // namespace dlo
