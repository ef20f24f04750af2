// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"
#include "brokers/headerrules.h"
#include "brokers/kafka/kafkavalues.h"
#include "base/core/result.h"
#include "brokers/blocks/letterblock.h"

#include <map>

// Between records and dead letters. Pure, any thread.
namespace dlo::kafka {

inline constexpr QLatin1StringView redriveIdHeader("x-dlo-redrive-id");
inline constexpr QLatin1StringView redriveCountHeader("x-dlo-redrives"); //!< decimal text

//! Values of Header::type. The binary numbers of known frameworks are decimal text in rows of type int8, int32, int64
//! and bigint, which toRecord() encodes again.
namespace rowtype {
inline constexpr QLatin1StringView bytes("bytes"); //!< an ordinary header
inline constexpr QLatin1StringView record("record"); //!< not a header: keyRow, nullValueRow, keepTimestampRow
inline constexpr QLatin1StringView origin("origin"); //!< not a header, and read-only: timestampRow, SourceRows
} // namespace rowtype

inline constexpr QLatin1StringView keyRow = recordKeyRow; //!< absent or null: the key is null
//! Always null. With an empty payload, the record's value is null; a payload that is not empty overrides it.
inline constexpr QLatin1StringView nullValueRow = nullPayloadRow;
//! Milliseconds: the original record's timestamp if a header has it, otherwise this record's.
inline constexpr QLatin1StringView timestampRow("record.timestamp");
//! "true" or "false". The user adds it to send the copy with timestampRow instead of the current time.
inline constexpr QLatin1StringView keepTimestampRow("record.keep-timestamp");

//! DeadLetter::rowId: "<partition>:<offset>:<topic ID>", or "<partition>:<offset>" if the broker has no topic IDs.
struct RowId
{
    int partition = 0;
    qint64 offset = 0;
    QString topicId = {};

    bool operator==(const RowId &) const = default;
    [[nodiscard]] QString toString() const;
    [[nodiscard]] static std::optional<RowId> parse(QStringView text);
};

//! For Capabilities::headers.
[[nodiscard]] HeaderRules kafkaHeaderRules();

//! By the partition and offset of a dead letter: what compareWithSources() has found.
using SourceRows = std::map<std::pair<int, qint64>, std::vector<Header>>;

struct LetterContext
{
    TopicRef topic = {}; //!< the dead-letter topic
    std::optional<qint64> retentionMs = std::nullopt; //!< empty: unlimited or unknown
    FailureRules rules = {};
    bool hasAppendTimes = false; //!< see usesAppendTime()
    SourceRows sourceRows = {};
};

/*! With the failure already read, which may parse the value: call it on a worker. Much faster than toLetter() for each.
    The rows are the headers in order, then keyRow, nullValueRow, the source rows and timestampRow. */
[[nodiscard]] std::shared_ptr<const LetterBlock> toBlock(std::vector<Record> records, const LetterContext &context,
                                                         std::vector<Handling> states = {});
[[nodiscard]] DeadLetter toLetter(Record record, const LetterContext &context);
//! \a letter, whose body was not kept, with the key, value and headers of the record that it refers to.
[[nodiscard]] DeadLetter withOriginal(DeadLetter letter, Record original);

/*! The key, value and headers that \a payload and \a rows stand for; adds and strips nothing. Record::timestamp is set
    only if keepTimestampRow asks for it. Rejected, with a code of HeaderProblem, if a row cannot be encoded. */
[[nodiscard]] Result<Record> toRecord(QByteArray payload, const std::vector<Header> &rows);

//! The partition and offset of the record that failed, if \a letter names both.
[[nodiscard]] std::optional<std::pair<int, qint64>> sourcePositionOf(const DeadLetter &letter);
//! False for the rows that stand for the key, the null value and the timestamp.
[[nodiscard]] bool isHeaderRow(const Header &row);
//! The last header of that name. Null: there is none.
[[nodiscard]] const Header *findHeader(const std::vector<Header> &rows, QLatin1StringView name);
//! keyRow, nullValueRow, timestampRow or keepTimestampRow. Null: there is none.
[[nodiscard]] const Header *findRecordRow(const std::vector<Header> &rows, QLatin1StringView name);
//! The value of timestampRow.
[[nodiscard]] std::optional<EpochMs> originalTimestamp(const std::vector<Header> &rows);
//! The value of redriveCountHeader; 0 if it is absent or invalid.
[[nodiscard]] int redriveCount(const std::vector<Header> &rows);

} // namespace dlo::kafka
