// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkadump.h"

#include "brokers/jsonread.h"
#include "brokers/kafka/kafkaletter.h"
#include "base/json/jsonstring.h"

#include <QCoreApplication>

#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

/*! One line of `kcat -J`. kcat copies bytes above 0x7F into its strings as they are, so the line is exact but need not
   be valid UTF-8. A tool that reads it as JSON replaces those bytes with U+FFFD. */
class KcatRecord
{
    Q_DECLARE_TR_FUNCTIONS(KcatRecord)
public:
    static bool recognises(QByteArrayView record)
    {
        const jsonread::JsonMembers members{jsonread::JsonValue(record)};
        return members.has("topic") && members.has("partition") && members.has("offset") && members.has("payload")
            && members.has("key") && (members.has("ts") || members.has("broker"));
    }

    static std::vector<DumpedMessage> read(QByteArrayView record) { return {{.letter = KcatRecord(record).letter()}}; }

private:
    explicit KcatRecord(QByteArrayView text)
        : m_text(text)
        , m_ascii(withoutRawBytes(text))
    { }

    std::expected<DeadLetter, QString> letter()
    {
        jsonread::JsonMembers members{jsonread::JsonValue(m_ascii)};
        const auto topic = members.text("topic");
        const auto partition = members.integer("partition");
        const auto offset = members.integer("offset");
        const auto time = members.integer("ts").value_or(-1);
        if (!topic || !partition || *partition < 0 || *partition > std::numeric_limits<int>::max() || !offset
            || !members.has("payload"))
            return std::unexpected(tr("A kcat record needs “topic”, “partition”, “offset” and “payload”."));
        Record record{.partition = int(*partition),
                      .offset = *offset,
                      .timestamp = time >= 0 ? std::optional(time) : std::nullopt,
                      .key = bytesOf(members.find("key")),
                      .value = bytesOf(members.find("payload")),
                      .headers = headersOf(members.find("headers"))};
        for (const char *name : {"key_schema_id", "value_schema_id", "key_error", "payload_error"})
            m_isDecoded = m_isDecoded || members.has(name);
        if (m_isDecoded)
            return std::unexpected(tr("The key, the payload and each header must be a string or null. Run kcat "
                                      "without -s, and do not convert the values."));
        if (m_hasReplacement && !m_hasRawBytes)
            return std::unexpected(tr("The record contains U+FFFD, which jq and editors put in place of binary data. "
                                      "Import the output of kcat unchanged, or export the topic with this program."));
        DeadLetter result = toLetter(std::move(record), {.topic = {.name = *topic}});
        // The same position exists in other topics and clusters.
        result.rowId = u"%1@%2:%3"_s.arg(*topic, result.messageId, QString::number(time));
        return result;
    }

    std::optional<QByteArray> bytesOf(const jsonread::JsonValue *value)
    {
        if (!value || !value->isString()) {
            m_isDecoded = m_isDecoded || (value && !value->isNull());
            return std::nullopt;
        }
        const auto token = m_text.sliced(value->raw().data() - m_ascii.constData(), value->raw().size());
        auto bytes = jsonstring::unescape(token, jsonstring::LoneSurrogate::Replace);
        m_hasReplacement = m_hasReplacement || bytes.contains("\xef\xbf\xbd");
        m_hasRawBytes = m_hasRawBytes || !token.isValidUtf8();
        return bytes;
    }

    //! Names and values in turn.
    std::vector<RecordHeader> headersOf(const jsonread::JsonValue *list)
    {
        std::vector<RecordHeader> headers;
        if (!list || list->isNull())
            return headers;
        const auto values = list->elements();
        m_isDecoded = m_isDecoded || !list->isArray() || values.size() % 2 != 0;
        for (size_t at = 0; at + 1 < values.size(); at += 2)
            headers.push_back({bytesOf(&values[at]).value_or(QByteArray()), bytesOf(&values[at + 1])});
        return headers;
    }

    QByteArrayView m_text;
    QByteArray m_ascii;
    bool m_isDecoded = false;
    bool m_hasReplacement = false;
    bool m_hasRawBytes = false; //!< then no tool has replaced any
};

} // namespace

DumpFormat dumpFormat()
{
    return {.id = u"kcat"_s,
            .name = u"kcat -J"_s,
            .deliveryType = rowtype::origin,
            .hasRawBytes = true,
            .recognises = KcatRecord::recognises,
            .read = KcatRecord::read};
}

} // namespace dlo::kafka
