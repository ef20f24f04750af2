// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failureformats.h"

#include "brokers/failures/frameworks/frameworks.h"

using namespace Qt::StringLiterals;

// docs/development/compatibility.md lists what each row was checked against.
namespace dlo::failures {

namespace {

using Decode = Source::Decode;
using Encoding = WrappedMessage::Encoding;

Source firstHeader(const char *name)
{
    return {.header = QString::fromLatin1(name), .pick = Source::Pick::First};
}

//! \a origin chooses among the sets of original-* headers, of which Spring may append one for each failure.
Format springKafka(const QString &prefix, Source::Pick origin)
{
    const auto last = [&prefix](QLatin1StringView name) { return Source{.header = prefix + name}; };
    const auto original = [&](QLatin1StringView name) { return Source{.header = prefix + name, .pick = origin}; };
    return {.name = u"Spring Kafka"_s,
            .oneOf = {last("original-topic"_L1), last("exception-fqcn"_L1), last("exception-message"_L1)},
            // The outer exception is nearly always ListenerExecutionFailedException.
            .error = {{.header = prefix + "exception-message"_L1, .decode = Decode::ListenerCause},
                      {.header = prefix + "exception-stacktrace"_L1, .decode = Decode::TracedListenerCause},
                      last("key-exception-message"_L1),
                      last("exception-cause-fqcn"_L1),
                      last("exception-message"_L1)},
            .type = {last("exception-cause-fqcn"_L1), last("exception-fqcn"_L1), last("key-exception-fqcn"_L1)},
            .stackTrace = {last("exception-stacktrace"_L1), last("key-exception-stacktrace"_L1)},
            // Spring counts the delivery to the dead-letter topic too.
            .attempts = {inHeader("retry_topic-attempts")},
            .topic = {original("original-topic"_L1)},
            .partition = {original("original-partition"_L1)},
            .offset = {original("original-offset"_L1)},
            .timestamp = {original("original-timestamp"_L1)},
            .group = {{.header = u"kafka_dlt-original-consumer-group"_s, .pick = origin}},
            .strip = {u"kafka_dlt-*"_s, u"kafka_original-*"_s, u"kafka_exception-*"_s, u"kafka_key-exception-*"_s,
                      u"retry_topic-*"_s},
            .keepsHeaders = true};
}

//! The Kafka client has already turned binary numbers into decimal text.
std::vector<Format> logFormats()
{
    return {
        springKafka(u"kafka_dlt-"_s, Source::Pick::Last),
        springKafka(u"kafka_"_s, Source::Pick::First), // any later set names a retry topic
        {.name = u"Spring Cloud Stream"_s,
         .required = {inHeader("x-original-topic")},
         .oneOf = {inHeader("x-exception-fqcn"), inHeader("x-exception-message")},
         .error = {inHeader("x-exception-message")},
         .type = {inHeader("x-exception-fqcn")},
         .stackTrace = {inHeader("x-exception-stacktrace")},
         .topic = {inHeader("x-original-topic")},
         .partition = {inHeader("x-original-partition")},
         .offset = {inHeader("x-original-offset")},
         .timestamp = {inHeader("x-original-timestamp")},
         .strip = {u"x-original-topic"_s, u"x-original-partition"_s, u"x-original-offset"_s, u"x-original-timestamp"_s,
                   u"x-original-timestamp-type"_s, u"x-exception-fqcn"_s, u"x-exception-message"_s,
                   u"x-exception-stacktrace"_s},
         .keepsHeaders = true},
        {.name = u"Kafka Connect"_s,
         .oneOf = {inHeader("__connect.errors.topic"), inHeader("__connect.errors.stage")},
         .error = {inHeader("__connect.errors.exception.message")},
         .type = {inHeader("__connect.errors.exception.class.name")},
         .stackTrace = {inHeader("__connect.errors.exception.stacktrace")},
         .topic = {inHeader("__connect.errors.topic")},
         .partition = {inHeader("__connect.errors.partition")},
         .offset = {inHeader("__connect.errors.offset")},
         .group = {inHeader("__connect.errors.connector.name")},
         .strip = {u"__connect.errors.*"_s},
         .copiesTimestamp = true,
         .keepsHeaders = true},
        {.name = u"Kafka Streams"_s,
         .oneOf = {inHeader("__streams.errors.topic"), inHeader("__streams.errors.exception")},
         .error = {inHeader("__streams.errors.message")},
         .type = {inHeader("__streams.errors.exception", Decode::BeforeColon)},
         .stackTrace = {inHeader("__streams.errors.stacktrace")},
         .topic = {inHeader("__streams.errors.topic")},
         .partition = {inHeader("__streams.errors.partition")},
         .offset = {inHeader("__streams.errors.offset")},
         .strip = {u"__streams.errors.*"_s},
         .copiesTimestamp = true,
         .keepsHeaders = true},
        // The headers of earlier failures follow those of the latest.
        {.name = u"SmallRye"_s,
         .required = {inHeader("dead-letter-topic")},
         .oneOf = {inHeader("dead-letter-reason"), inHeader("dead-letter-offset")},
         .error = {firstHeader("dead-letter-reason"), firstHeader("dead-letter-cause")},
         .type = {firstHeader("dead-letter-exception-class-name")},
         .topic = {firstHeader("dead-letter-topic")},
         .partition = {firstHeader("dead-letter-partition")},
         .offset = {firstHeader("dead-letter-offset")},
         .strip = {u"dead-letter-reason"_s, u"dead-letter-cause"_s, u"dead-letter-cause-class-name"_s,
                   u"dead-letter-exception-class-name"_s, u"dead-letter-topic"_s, u"dead-letter-partition"_s,
                   u"dead-letter-offset"_s},
         .prependsHeaders = true,
         .keepsHeaders = true},
        // Only the earliest set names the topic that the application reads.
        {.name = u"SmallRye"_s,
         .required = {inHeader("delayed-retry-topic")},
         .error = {firstHeader("delayed-retry-reason"), firstHeader("delayed-retry-cause")},
         .type = {firstHeader("delayed-retry-exception-class-name")},
         .topic = {inHeader("delayed-retry-topic")},
         .partition = {inHeader("delayed-retry-partition")},
         .offset = {inHeader("delayed-retry-offset")},
         .strip = {u"delayed-retry-*"_s},
         .prependsHeaders = true,
         .keepsHeaders = true},
        {.name = u"Kafka share group"_s,
         .required = {inHeader("__dlq.errors.topic")},
         .error = {inHeader("__dlq.errors.message")},
         .attempts = {inHeader("__dlq.errors.delivery.count")},
         .topic = {inHeader("__dlq.errors.topic")},
         .partition = {inHeader("__dlq.errors.partition")},
         .offset = {inHeader("__dlq.errors.offset")},
         .group = {inHeader("__dlq.errors.group")},
         .strip = {u"__dlq.errors.*"_s}},
    };
}

Format eventBridge(const QString &name, const char *arnHeader)
{
    return {.name = name,
            .required = {inHeader(arnHeader), inHeader("ERROR_CODE")},
            .error = {inHeader("ERROR_MESSAGE")},
            .type = {inHeader("ERROR_CODE")},
            .attempts = {inHeader("RETRY_ATTEMPTS", Decode::Retries)},
            .origin = {inHeader(arnHeader)},
            .strip = {u"ERROR_CODE"_s, u"ERROR_MESSAGE"_s, u"EXHAUSTED_RETRY_CONDITION"_s, u"RETRY_ATTEMPTS"_s}};
}

std::vector<Format> awsFormats()
{
    return {
        {.name = u"Lambda or SNS"_s,
         .required = {inHeader("ErrorMessage"), inHeader("ErrorCode")},
         .error = {inHeader("ErrorMessage")},
         .type = {inHeader("ErrorCode", Decode::NotNumber)}, // Lambda's is an HTTP status, 200 for a function error
         .strip = {u"ErrorCode"_s, u"ErrorMessage"_s}},
        eventBridge(u"EventBridge rule"_s, "RULE_ARN"),
        eventBridge(u"EventBridge Scheduler"_s, "SCHEDULE_ARN"),
        // A record from a stream's event source mapping has neither payload, only the position of the batch.
        {.name = u"Lambda destination"_s,
         .marker = "\"functionArn\"",
         .required = {inBody("/requestContext/functionArn"), inBody("/requestContext/condition", Decode::NotSuccess)},
         .error = {inBody("/responsePayload/errorMessage"), inBody("/requestContext/condition")},
         .type = {inBody("/responsePayload/errorType")},
         .stackTrace = {inBody("/responsePayload/stackTrace"), inBody("/responsePayload/trace")},
         .time = {inBody("/timestamp")},
         .attempts = {inBody("/requestContext/approximateInvokeCount")},
         .origin = {inBody("/requestContext/functionArn")},
         .wrapping = Wrapping{.pointer = u"/requestPayload"_s,
                              .encoding = Encoding::Json,
                              .redrive = WrappedMessage::Redrive::Original}},
        {.name = u"EventBridge Pipes"_s,
         .marker = "\"partnerResourceArn\"",
         .required = {inBody("/context/partnerResourceArn"), inBody("/context/condition")},
         .error = {inBody("/context/condition")},
         .time = {inBody("/timestamp")},
         .origin = {inBody("/context/partnerResourceArn")}},
    };
}

std::vector<Format> amqpFormats()
{
    return {
        // Spring Cloud Stream writes the same headers. The sender needs the x-original ones, and removes them itself.
        {.name = u"Spring AMQP"_s,
         .required = {inHeader("x-original-routingKey")},
         .error = {inHeader("x-exception-message"), inHeader("x-exception-stacktrace", Decode::DumpMessage)},
         .type = {inHeader("x-exception-stacktrace", Decode::DumpType)},
         .stackTrace = {inHeader("x-exception-stacktrace")},
         .attempts = {inHeader("retry-count", Decode::Retries)},
         .exchange = {inHeader("x-original-exchange")},
         .routingKey = {inHeader("x-original-routingKey")},
         .strip = {u"x-exception-message"_s, u"x-exception-stacktrace"_s, u"retry-count"_s},
         .keepsHeaders = true},
        easyNetQ(),
        // Celery records no error; the broker's x-death has the reason. Except with AMQP, Kombu sends an envelope.
        {.name = u"Celery"_s,
         .required = {inHeader("task"), inHeader("id"), inHeader("lang")},
         .attempts = {inHeader("retries", Decode::Retries)},
         .task = {inHeader("task")},
         .taskId = {inHeader("id")},
         .notBefore = {inHeader("eta")},
         .discardedAfter = {inHeader("expires")},
         .resets = {{inHeader("retries")}},
         .packings = {{.marker = "\"delivery_info\"", .object = inBody("/headers")}},
         .retriesByReceivedRoute = true,
         .keepsHeaders = true},
        // Version 1 of its protocol.
        {.name = u"Celery"_s,
         .marker = "\"kwargs\"",
         .required = {inBody("/task"), inBody("/id"), inBody("/retries")},
         .task = {inBody("/task")},
         .taskId = {inBody("/id")}},
        {.name = u"Dramatiq"_s,
         .marker = "\"actor_name\"",
         .required = {inBody("/actor_name"), inBody("/queue_name"), inBody("/message_timestamp")},
         .error = {inBody("/options/traceback", Decode::TracebackMessage)},
         .type = {inBody("/options/traceback", Decode::TracebackType)},
         .stackTrace = {inBody("/options/traceback")},
         .attempts = {inBody("/options/retries")},
         .task = {inBody("/actor_name")},
         .taskId = {inBody("/message_id")},
         .sentAt = {inBody("/message_timestamp")},
         .maxAgeMs = {inBody("/options/max_age")},
         .resets = {{inBody("/options/retries")}},
         .rejects = true},
        // "recovery" has the attempts, and a flag that makes Rascal reject the message without calling the handler.
        {.name = u"Rascal"_s,
         .required = {inHeader("rascal")},
         .error = {inJsonHeader("rascal", "/error/message")},
         .type = {inJsonHeader("rascal", "/error/code", Decode::NotNumber)},
         .resets = {{inJsonHeader("rascal", "/recovery"), "{}"}, {inJsonHeader("rascal", "/error"), "{}"}},
         .rejects = true,
         .keepsHeaders = true},
    };
}

std::vector<Format> frameworkFormats()
{
    return {
        {.name = u"MassTransit"_s,
         .required = {inHeader("MT-Reason")},
         .error = {inHeader("MT-Fault-Message"), inHeader("MT-Reason")},
         .type = {inHeader("MT-Fault-ExceptionType")},
         .stackTrace = {inHeader("MT-Fault-StackTrace")},
         .time = {inHeader("MT-Fault-Timestamp")},
         .attempts = {inHeader("MT-Fault-RetryCount", Decode::Retries)},
         .origin = {inHeader("MT-Fault-InputAddress")},
         .sourceQueue = {inHeader("MT-Fault-InputAddress", Decode::LastSegment)},
         .strip = {u"MT-Reason"_s, u"MT-Fault-*"_s, u"MT-Redelivery-Count"_s},
         .keepsHeaders = true},
        // A consumer reads this count from the envelope, whatever the transport.
        {.name = u"MassTransit"_s,
         .marker = "\"MT-Redelivery-Count\"",
         .required = {inBody("/messageType"), inBody("/headers/MT-Redelivery-Count")},
         .resets = {{inBody("/headers/MT-Redelivery-Count")}},
         .keepsHeaders = true},
        {.name = u"NServiceBus"_s,
         .required = {inHeader("NServiceBus.FailedQ")},
         .error = {inHeader("NServiceBus.ExceptionInfo.Message")},
         .type = {inHeader("NServiceBus.ExceptionInfo.ExceptionType")},
         .stackTrace = {inHeader("NServiceBus.ExceptionInfo.StackTrace")},
         .time = {inHeader("NServiceBus.TimeOfFailure")},
         .origin = {inHeader("NServiceBus.FailedQ")},
         .sourceQueue = {inHeader("NServiceBus.FailedQ")},
         .strip = {u"NServiceBus.ExceptionInfo.*"_s, u"NServiceBus.FailedQ"_s, u"NServiceBus.TimeOfFailure"_s,
                   u"NServiceBus.Retries*"_s},
         .packings
         = {{.header = u"NServiceBus.AmazonSQS.Headers"_s, .object = inHeader("NServiceBus.AmazonSQS.Headers")}},
         .keepsHeaders = true},
        {.name = u"NServiceBus"_s,
         .marker = "\"NServiceBus.MessageId\"",
         .required = {inBody("/Headers/NServiceBus.MessageId")},
         .wrapping = Wrapping{.pointer = u"/Body"_s, .encoding = Encoding::Base64, .headers = u"/Headers"_s},
         .packings = {{.marker = "\"NServiceBus.MessageId\"", .object = inBody("/Headers")}}},
        {.name = u"Rebus"_s,
         .required = {inHeader("rbs2-error-details")},
         .error = {inHeader("rbs2-error-details", Decode::DumpMessage)},
         .type = {inHeader("rbs2-error-details", Decode::DumpType)},
         .stackTrace = {inHeader("rbs2-error-details")},
         .attempts = {inHeader("rbs2-delivery-count")},
         .origin = {inHeader("rbs2-source-queue")},
         .sourceQueue = {inHeader("rbs2-source-queue")},
         .strip = {u"rbs2-error-details"_s, u"rbs2-source-queue"_s, u"rbs2-delivery-count"_s},
         .keepsHeaders = true},
        {.name = u"Rebus"_s,
         .marker = "\"rbs2-msg-id\"",
         .required = {inBody("/headers/rbs2-msg-id")},
         .wrapping = Wrapping{.pointer = u"/body"_s, .encoding = Encoding::Base64, .headers = u"/headers"_s},
         .packings = {{.marker = "\"rbs2-msg-id\"", .object = inBody("/headers")}}},
        wolverine(),
        {.name = u"Brighter"_s,
         .required = {inHeader("rejectionTimestamp"), inHeader("originalTopic")},
         .error = {inHeader("rejectionMessage")},
         .type = {inHeader("rejectionReason")},
         .time = {inHeader("rejectionTimestamp")},
         .origin = {inHeader("originalTopic")},
         .strip = {u"rejectionMessage"_s, u"rejectionReason"_s, u"rejectionTimestamp"_s},
         .packings = {{.header = u"bag"_s, .object = inHeader("bag")}}},
        {.name = u"Watermill"_s,
         .required = {inHeader("reason_poisoned")},
         .error = {inHeader("reason_poisoned")},
         .topic = {inHeader("topic_poisoned")},
         .strip = {u"reason_poisoned"_s, u"topic_poisoned"_s, u"handler_poisoned"_s, u"subscriber_poisoned"_s}},
        // These hold the bytes that could not be read, which the next failure would put in place of the repaired ones.
        {.name = u"Deserializer"_s,
         .oneOf = {inHeader("deserialization-failure-reason"), inHeader("deserialization-failure-deserializer"),
                   inHeader("deserialization-failure-data"), inHeader("springDeserializerExceptionValue"),
                   inHeader("springDeserializerExceptionKey")},
         .strip = {u"deserialization-failure-*"_s, u"springDeserializerException*"_s}},
        // Hand-written consumers borrow these names, with error headers of their own or none.
        {.name = u"x-original-topic"_s,
         .required = {inHeader("x-original-topic")},
         .topic = {inHeader("x-original-topic")},
         .partition = {inHeader("x-original-partition")},
         .offset = {inHeader("x-original-offset")},
         .strip = {u"x-original-topic"_s, u"x-original-partition"_s, u"x-original-offset"_s}},
        // Arroyo records no topic, but applications often add one under this name.
        {.name = u"Arroyo"_s,
         .required = {inHeader("original_partition"), inHeader("original_offset")},
         .sourceQueue = {inHeader("original_topic")},
         .partition = {inHeader("original_partition")},
         .offset = {inHeader("original_offset")},
         .strip = {u"original_topic"_s, u"original_partition"_s, u"original_offset"_s}},
        // Ours, for a message that was parked in a DLQ or restored to one.
        {.name = keptSourceHeader,
         .required = {inHeader(keptSourceHeader.data())},
         .sourceQueue = {inHeader(keptSourceHeader.data())},
         .strip = {keptSourceHeader}},
        {.name = keptErrorHeader,
         .required = {inHeader(keptErrorHeader.data())},
         .error = {inHeader(keptErrorHeader.data())},
         .strip = {keptErrorHeader}},
        // On its own this may be the application's header, so it is not stripped.
        {.name = u"ErrorMessage"_s, .required = {inHeader("ErrorMessage")}, .error = {inHeader("ErrorMessage")}},
    };
}

//! These state no reason of their own.
std::vector<Format> envelopeFormats()
{
    return {
        {.name = u"SNS notification"_s,
         .marker = "\"TopicArn\"",
         .required = {inBody("/Type"), inBody("/TopicArn"), inBody("/MessageId")},
         .origin = {inBody("/TopicArn")},
         .wrapping = Wrapping{.pointer = u"/Message"_s, .encoding = Encoding::String},
         .packings = {{.marker = "\"TopicArn\"", .object = inBody("/MessageAttributes"), .valuePointer = u"/Value"_s}}},
    };
}

} // namespace

const std::vector<Format> &builtInFormats()
{
    static const auto all = [] {
        std::vector<Format> formats;
        for (const auto &rows : {logFormats(), karafka(), awsFormats(), amqpFormats(), symfonyMessenger(), laravel(),
                                 frameworkFormats(), envelopeFormats()})
            formats.insert(formats.end(), rows.begin(), rows.end());
        return formats;
    }();
    return all;
}

const std::vector<Packing> &builtInPackings()
{
    static const auto all = [] {
        std::vector<Packing> packings;
        for (const Format &format : builtInFormats())
            packings.insert(packings.end(), format.packings.begin(), format.packings.end());
        return packings;
    }();
    return all;
}

} // namespace dlo::failures
