// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

// What the tools print: the AWS CLI, RabbitMQ 4.0 and kcat 1.7.
namespace dlo::test {

inline const QByteArray sqsDump = R"({
    "Messages": [
        {
            "MessageId": "m-1",
            "ReceiptHandle": "h-1",
            "MD5OfBody": "5d41402abc4b2a76b9719d911017c592",
            "Body": "hello",
            "Attributes": {
                "MessageGroupId": "g-7",
                "DeadLetterQueueSourceArn": "arn:aws:sqs:eu-west-1:123456789012:orders.fifo"
            },
            "MessageAttributes": {
                "tenant": {"StringValue": "acme", "DataType": "String"},
                "blob": {"BinaryValue": "/wE=", "DataType": "Binary"}
            }
        }
    ]
}
)";

inline const QByteArray rabbitDump
    = R"([{"payload_bytes":11,"redelivered":false,"exchange":"","routing_key":"orders.dlq","message_count":1,)"
      R"("properties":{"message_id":"m-1","headers":{"b":"Not UTF-8, base64 is: /wE=","x-death":[{"count":1,)"
      R"("exchange":"","queue":"orders","reason":"rejected","routing-keys":["orders"],"time":1798296804}]}},)"
      R"("payload":"{\"a\": 1.10}","payload_encoding":"string"},)"
      R"({"payload_bytes":2,"redelivered":false,"exchange":"","routing_key":"orders.dlq","message_count":0,)"
      R"("properties":[],"payload":"/wA=","payload_encoding":"base64"}])";

inline const QByteArray kcatDump
    = R"({"topic":"pay.DLT","partition":0,"offset":0,"tstype":"create","ts":1798296826499,"broker":1,"headers":[)"
      R"("kafka_dlt-original-topic","pay","kafka_dlt-original-partition","\u0000\u0000\u0000\u0002","n",null],)"
      "\"key\":\"k\",\"payload\":\"\xff\\u0000\xc3\"}\n"
      R"({"topic":"pay.DLT","partition":0,"offset":1,"tstype":"create","ts":1798296826500,"broker":1,)"
      R"("key":null,"payload":null})"
      "\n";

} // namespace dlo::test
