// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

//! The rows of the table in order: how each begins, and the constants of its figures as "file:name,name" in models/.
const QList<std::pair<QString, QString>> limitRows{
    {u"Patch or replacement value"_s, u"payload/fix/change.h:maxSpecification,maxSpecificationDepth"_s},
    {u"Fix"_s, u"payload/fix/change.h:maxSteps"_s},
    {u"JSON Patch"_s, u"payload/fix/jsonpatch.h:maxOperations"_s},
    {u"JSONPath"_s, u"payload/jsonpath/parser.h:maxQuery,maxNesting"_s},
    {u"Find and replace"_s, u"payload/fix/textreplacement.h:maxExpression,maxWith"_s},
    {u"Payload in a bulk change"_s, u"payload/fix/change.h:maxPayload base/json/jsontext.h:maxDepth"_s},
    {u"Payload that replaces others"_s, u"payload/fix/change.h:maxEditedPayload"_s},
    {u"Payload in the"_s, u"../views/editor/payload/payloadviews.h:maxInEditor,maxLineInEditor"_s},
    {u"Draft on disk"_s, u"journal/drafts/draftrecord.h:maxBytes"_s},
    {u"JSON Schema"_s,
     u"payload/schema/jsonschemacheck.h:maxSchema,maxSchemaTokens,maxSchemaDepth payload/schema/schemaguard.h:maxPattern"_s},
    {u"Payload in schema validation"_s, u"payload/schema/jsonschemacheck.h:maxPayload,maxPayloadDepth,maxViolations"_s},
    {u"Sample file to infer a schem"_s, u"payload/schema/schemafile.h:maxSamples"_s},
    {u"Avro schema"_s, u"payload/decode/avroschemafault.h:maxSize,maxDepth,maxName"_s},
    {u"Schema from a registry"_s, u"brokers/schemaregistry.h:maxSchemaBytes,maxReferences"_s},
    {u"Protobuf schema"_s, u"payload/decode/protobufschema.h:maxDeclarationDepth,maxMessageTypes"_s},
    {u"Protobuf message"_s, u"payload/decode/decoder.h:defaultLimit payload/decode/protobufschema.h:maxMessageDepth"_s},
    {u"Decoder output"_s, u"payload/decode/decoder.h:defaultLimit payload/decode/decoderstack.h:maxTotal"_s},
    {u"Decoder depth"_s, u"payload/decode/decoderstack.h:maxLayers payload/decode/decoder.h:maxNesting"_s},
    {u"Filter"_s, u"messages/search/lettersearch.h:maxText,maxNesting"_s},
    {u"List of values"_s, u"messages/search/valuelist.h:maxValues,maxText"_s},
    {u"Stored filter"_s,
     u"messages/search/lettersearch.h:maxText messages/search/searchmemory.h:maxSavedLine triage/sharing/deeplink.h:longest"_s},
    {u"Search results"_s,
     u"triage/find/hitlimit.h:maxExactMatches triage/find/messagefinder.h:maxPartialMatches triage/find/hitlimit.h:maxNearMatches"_s},
    {u"Message list in memory"_s, u"messages/list/letterloader.h:usualMemoryLimit"_s},
    {u"Messages in a plan or an imp"_s, u"redrive/plan/savedplan.h:mostLetters,mostHeld"_s},
    {u"Decoded and repaired payloads"_s, u"base/core/memostore.h:defaultCapacity"_s},
    {u"Line of a plan or an export;"_s, u"messages/exchange/lettersfile.h:longestLine"_s},
    {u"First line"_s, u"redrive/plan/savedplan.h:longestHead messages/exchange/lettersfile.h:longestHead"_s},
    {u"Fields of such a line"_s,
     u"messages/exchange/jsonobject.h:mostMembers messages/exchange/jsonobject.cpp:deepest"_s},
    {u"CSV cell"_s, u"messages/exchange/csvrow.h:longestCell"_s},
    {u"Background read"_s, u"monitoring/dlq/dlqreader.h:maxMessages,maxAuditedMessages,maxBytes"_s},
    {u"Stored index"_s, u"monitoring/dlq/dlqtimeline.h:maxSaved monitoring/dlq/indexfile.h:usualMaxBytes"_s},
    {u"Causes in the history"_s, u"monitoring/depth/failurehistory.h:maxCauses"_s},
    {u"Journal entries searched"_s, u"journal/entries/removalcursor.h:maxEntries"_s},
    {u"Messages read by"_s, u"monitoring/dlq/arrivalcount.h:maxMessages,maxAuditedMessages"_s},
    {u"Connections and other settin"_s, u"base/storage/lockedfile.h:largestSettings"_s},
    {u"Alert rules"_s, u"monitoring/alerts/alertrule.h:mostRules monitoring/alerts/alertrulestore.h:largestFile"_s},
    {u"AWS config or credentials fi"_s, u"brokers/sqs/awsfile.h:largest"_s},
    {u"Output of an AWS `credential"_s, u"brokers/signin/secretprocess.h:longestOutput"_s},
    {u"Kafka client properties file"_s, u"brokers/clientconfig.cpp:mostBytes"_s},
    {u"CA"_s, u"base/core/tlsfiles.cpp:largestTlsFile"_s},
    {u"Secret on standard input"_s, u"../app/command/connectionedits.cpp:longestSecret"_s},
    {u"HTTP response"_s,
     u"base/core/httpmessage.h:maxBody brokers/sqs/sqslink.cpp:longestAnswer brokers/ezgh/ezghlink.cpp:longestPage"_s},
    {u"Response to a write on Queen"_s, u"brokers/queen/queenlink.cpp:longestResponse"_s},
    {u"Response with credentials"_s,
     u"brokers/sqs/awscredentials.cpp:longestCredentials brokers/kafka/oauthtokens.cpp:maxBody"_s},
    {u"RabbitMQ message"_s,
     u"brokers/rabbitmq/amqpconnection.cpp:largestBody brokers/rabbitmq/amqperrors.h:maxIncomingFrameBytes"_s},
};

QString projectFile(const QString &path)
{
    QFile file(QStringLiteral(DLO_SOURCE_DIR "/") + path);
    return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

//! The cells of the table, without its headings.
QList<std::pair<QString, QString>> documentedLimits()
{
    QList<std::pair<QString, QString>> rows;
    const QString section = projectFile(u"docs/reference/limits.md"_s).section(u"## Size limits"_s, 1);
    for (const QString &line : section.split(u'\n')) {
        const QStringList cells = line.split(u'|');
        if (cells.size() == 4 && cells[2].contains(QRegularExpression(u"\\d"_s)))
            rows.emplaceBack(cells[1].trimmed(), cells[2]);
    }
    return rows;
}

QList<qint64> figuresIn(const QString &cell)
{
    QList<qint64> figures;
    for (const auto &match : QRegularExpression(uR"((\d+(?:,\d{3})*)(?: ([KMG])iB)?)"_s).globalMatch(cell)) {
        const auto power = match.hasCaptured(2) ? u"KMG"_s.indexOf(match.captured(2)) + 1 : 0;
        figures.append(match.captured(1).remove(u',').toLongLong() << (10 * power));
    }
    return figures;
}

//! Read from the source, because many limits are private to their file. -1 unless it is a product of numbers.
qint64 constantIn(const QString &file, const QString &name)
{
    const auto match = QRegularExpression(u"\\b%1 = ([^;]+);"_s.arg(name)).match(projectFile(u"models/"_s + file));
    qint64 value = 1;
    for (const QString &factor : match.captured(1).remove(QRegularExpression(uR"(\w+\(|[)' ])"_s)).split(u'*')) {
        bool isNumber = false;
        value *= factor.toLongLong(&isNumber);
        if (!isNumber)
            return -1;
    }
    return value;
}

} // namespace

class LimitsTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theTableEqualsTheConstants()
    {
        const auto documented = documentedLimits();
        QCOMPARE(documented.size(), limitRows.size());
        for (qsizetype row = 0; row < limitRows.size(); ++row) {
            const auto &[item, limit] = documented[row];
            QVERIFY2(item.startsWith(limitRows[row].first), qPrintable(item));
            QList<qint64> constants;
            for (const QString &place : limitRows[row].second.split(u' ')) {
                for (const QString &name : place.section(u':', 1).split(u','))
                    constants.append(constantIn(place.section(u':', 0, 0), name));
            }
            QVERIFY2(figuresIn(limit) == constants,
                     qPrintable(item + u": the code has "_s + QDebug::toString(constants)));
        }
    }
};

QTEST_GUILESS_MAIN(LimitsTest)
#include "tst_limits.moc"
