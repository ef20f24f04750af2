<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>DecisionTexts</name>
    <message numerus="yes">
        <source>held %1 of %Ln time(s)</source>
        <translation>
            <numerusform>held %1 of %Ln time</numerusform>
            <numerusform>held %1 of %Ln times</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EditCheck</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln payload(s) are empty, incomplete, encoded twice or of another type.</source>
        <translation>
            <numerusform>%Ln payload is empty, incomplete, encoded twice or of another type.</numerusform>
            <numerusform>%Ln payloads are empty, incomplete, encoded twice or of another type.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EventCheck</name>
    <message numerus="yes">
        <source>For example, the same event for %1 is selected %Ln time(s).</source>
        <translation>
            <numerusform>For example, the same event for %1 is selected %Ln time.</numerusform>
            <numerusform>For example, the same event for %1 is selected %Ln times.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Finding</name>
    <message numerus="yes">
        <source>The original order of %Ln message(s) is unknown: messages that failed again after a redrive have lost their place in the DLQ.</source>
        <translation>
            <numerusform>The original order of %Ln message is unknown: messages that failed again after a redrive have lost their place in the DLQ.</numerusform>
            <numerusform>The original order of %Ln messages is unknown: messages that failed again after a redrive have lost their place in the DLQ.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The queue&apos;s JSON Schema rejects %Ln payload(s).</source>
        <translation>
            <numerusform>The queue&apos;s JSON Schema rejects %Ln payload.</numerusform>
            <numerusform>The queue&apos;s JSON Schema rejects %Ln payloads.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Not checked: %Ln payload(s) against the queue&apos;s JSON Schema. The payload or the schema cannot be read as JSON.</source>
        <translation>
            <numerusform>Not checked: %Ln payload against the queue&apos;s JSON Schema. The payload or the schema cannot be read as JSON.</numerusform>
            <numerusform>Not checked: %Ln payloads against the queue&apos;s JSON Schema. The payload or the schema cannot be read as JSON.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Republishing drops fields of %Ln message(s) that this version does not recognise: %1.</source>
        <translation>
            <numerusform>Republishing drops fields of %Ln message that this version does not recognise: %1.</numerusform>
            <numerusform>Republishing drops fields of %Ln messages that this version does not recognise: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unwraps %Ln failure record(s): only the original message is sent.</source>
        <translation>
            <numerusform>Unwraps %Ln failure record: only the original message is sent.</numerusform>
            <numerusform>Unwraps %Ln failure records: only the original messages are sent.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) already failed after three or more redrives.</source>
        <translation>
            <numerusform>%Ln message already failed after three or more redrives.</numerusform>
            <numerusform>%Ln messages already failed after three or more redrives.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The change has no effect on %Ln message(s).</source>
        <translation>
            <numerusform>The change has no effect on %Ln message.</numerusform>
            <numerusform>The change has no effect on %Ln messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Consumer group “%1” conflates: it receives only the newest message of a partition. %Ln redriven message(s) can hide a newer message, or each other.</source>
        <translation>
            <numerusform>Consumer group “%1” conflates: it receives only the newest message of a partition. %Ln redriven message can hide a newer message.</numerusform>
            <numerusform>Consumer group “%1” conflates: it receives only the newest message of a partition. %Ln redriven messages can hide a newer message, or each other.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Consumer group “%1”, in which %Ln message(s) failed, no longer reads “%2”. If it subscribes again to new messages only, it never receives the copies.</source>
        <translation>
            <numerusform>Consumer group “%1”, in which %Ln message failed, no longer reads “%2”. If it subscribes again to new messages only, it never receives the copy.</numerusform>
            <numerusform>Consumer group “%1”, in which %Ln messages failed, no longer reads “%2”. If it subscribes again to new messages only, it never receives the copies.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) will be lost on arrival: older than the destination&apos;s retention period.</source>
        <translation>
            <numerusform>%Ln message will be lost on arrival: older than the destination&apos;s retention period.</numerusform>
            <numerusform>%Ln messages will be lost on arrival: older than the destination&apos;s retention period.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Expiry could not be checked for %Ln message(s).</source>
        <translation>
            <numerusform>Expiry could not be checked for %Ln message.</numerusform>
            <numerusform>Expiry could not be checked for %Ln messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sends %Ln record(s) without a key to any partition of “%1”.</source>
        <translation>
            <numerusform>Sends %Ln record without a key to any partition of “%1”.</numerusform>
            <numerusform>Sends %Ln records without a key to any partition of “%1”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Kafka headers have no types. The typed headers and properties of %Ln message(s) become plain headers.</source>
        <translation>
            <numerusform>Kafka headers have no types. The typed headers and properties of %Ln message become plain headers.</numerusform>
            <numerusform>Kafka headers have no types. The typed headers and properties of %Ln messages become plain headers.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Compresses %Ln record(s) to fit the size limit of “%1”.</source>
        <translation>
            <numerusform>Compresses %Ln record to fit the size limit of “%1”.</numerusform>
            <numerusform>Compresses %Ln records to fit the size limit of “%1”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skips %Ln message(s) handled since the list was read.</source>
        <translation>
            <numerusform>Skips %Ln message handled since the list was read.</numerusform>
            <numerusform>Skips %Ln messages handled since the list was read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln payload(s) may be JSON that the broker could not parse and listed as a string. Republishing sends the string.</source>
        <translation>
            <numerusform>%Ln payload may be JSON that the broker could not parse and listed as a string. Republishing sends the string.</numerusform>
            <numerusform>%Ln payloads may be JSON that the broker could not parse and listed as a string. Republishing sends the string.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>“%1” has room for %2 of %Ln message(s). Publishing stops when it is full.</source>
        <translation>
            <numerusform>“%1” has room for %2 of %Ln message. Publishing stops when it is full.</numerusform>
            <numerusform>“%1” has room for %2 of %Ln messages. Publishing stops when it is full.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Moves the user_id of %Ln message(s) to the header x-dlo-user-id, because RabbitMQ refuses another user&apos;s ID.</source>
        <translation>
            <numerusform>Moves the user_id of %Ln message to the header x-dlo-user-id, because RabbitMQ refuses another user&apos;s ID.</numerusform>
            <numerusform>Moves the user_id of %Ln messages to the header x-dlo-user-id, because RabbitMQ refuses another user&apos;s ID.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The rate limit or canary makes this about %Ln pass(es) over “%1”. Each pause adds one.</source>
        <translation>
            <numerusform>The rate limit or canary makes this about %Ln pass over “%1”. Each pause adds one.</numerusform>
            <numerusform>The rate limit or canary makes this about %Ln passes over “%1”. Each pause adds one.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) have failure data that this mapping would read: %1.</source>
        <translation>
            <numerusform>%Ln message has failure data that this mapping would read: %1.</numerusform>
            <numerusform>%Ln messages have failure data that this mapping would read: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sends %Ln message(s) with the original key, which is in a header.</source>
        <translation>
            <numerusform>Sends %Ln message with the original key, which is in a header.</numerusform>
            <numerusform>Sends %Ln messages with the original key, which is in a header.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The framework replaced the key of %Ln message(s) with their partition number.</source>
        <translation>
            <numerusform>The framework replaced the key of %Ln message with its partition number.</numerusform>
            <numerusform>The framework replaced the key of %Ln messages with their partition number.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Laravel also keeps %Ln job(s) in failed_jobs, from where queue:retry would run them again.</source>
        <translation>
            <numerusform>Laravel also keeps %Ln job in failed_jobs, from where queue:retry would run it again.</numerusform>
            <numerusform>Laravel also keeps %Ln jobs in failed_jobs, from where queue:retry would run them again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The queue&apos;s messages do not confirm the Base64 padding or alphabet of %Ln edited message(s).</source>
        <translation>
            <numerusform>The queue&apos;s messages do not confirm the Base64 padding or alphabet of %Ln edited message.</numerusform>
            <numerusform>The queue&apos;s messages do not confirm the Base64 padding or alphabet of %Ln edited messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Someone else has redriven %Ln message(s) to “%1” at %2.</source>
        <translation>
            <numerusform>Someone else has redriven %Ln message to “%1” at %2.</numerusform>
            <numerusform>Someone else has redriven %Ln messages to “%1” at %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged message(s) already failed again after a redrive, within the last hour.</source>
        <translation>
            <numerusform>%Ln unchanged message already failed again after a redrive, within the last hour.</numerusform>
            <numerusform>%Ln unchanged messages already failed again after a redrive, within the last hour.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A redriven message with the same cause as %Ln unchanged message(s) failed again within the last hour.</source>
        <translation>
            <numerusform>A redriven message with the same cause as %Ln unchanged message failed again within the last hour.</numerusform>
            <numerusform>A redriven message with the same cause as %Ln unchanged messages failed again within the last hour.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Consumer group “%1” is blocked in partition “%2”. %Ln redriven message(s) will wait behind the blocking message.</source>
        <translation>
            <numerusform>Consumer group “%1” is blocked in partition “%2”. %Ln redriven message will wait behind the blocking message.</numerusform>
            <numerusform>Consumer group “%1” is blocked in partition “%2”. %Ln redriven messages will wait behind the blocking message.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln changed payload(s) would still break the rule that they failed on.</source>
        <translation>
            <numerusform>%Ln changed payload would still break the rule that it failed on.</numerusform>
            <numerusform>%Ln changed payloads would still break the rule that they failed on.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) may be out of date: a newer event for the same %2 was processed or is waiting in “%1”.</source>
        <translation>
            <numerusform>%Ln message may be out of date: a newer event for the same %2 was processed or is waiting in “%1”.</numerusform>
            <numerusform>%Ln messages may be out of date: a newer event for the same %2 was processed or is waiting in “%1”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) repeat an event that is selected too, or that was already processed.</source>
        <translation>
            <numerusform>%Ln message repeats an event that is selected too, or that was already processed.</numerusform>
            <numerusform>%Ln messages repeat an event that is selected too, or that was already processed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) already got this change in an earlier redrive, and would get it twice.</source>
        <translation>
            <numerusform>%Ln message already got this change in an earlier redrive, and would get it twice.</numerusform>
            <numerusform>%Ln messages already got this change in an earlier redrive, and would get it twice.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) would reach “%1” before an older event for the same %2, which stays in the DLQ.</source>
        <translation>
            <numerusform>%Ln message would reach “%1” before an older event for the same %2, which stays in the DLQ.</numerusform>
            <numerusform>%Ln messages would reach “%1” before an older event for the same %2, which stays in the DLQ.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) have no room for a header that keeps their source queue or error.</source>
        <translation>
            <numerusform>%Ln message has no room for a header that keeps its source queue or error.</numerusform>
            <numerusform>%Ln messages have no room for a header that keeps their source queue or error.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) were or may have been sent before.</source>
        <translation>
            <numerusform>%Ln message was or may have been sent before.</numerusform>
            <numerusform>%Ln messages were or may have been sent before.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deleting %Ln message(s) also deletes different messages that only share the transaction ID.</source>
        <translation>
            <numerusform>Deleting %Ln message also deletes different messages that only share the transaction ID.</numerusform>
            <numerusform>Deleting %Ln messages also deletes different messages that only share the transaction ID.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Out of order: %Ln message(s) would overtake an older one that stays in the DLQ.</source>
        <translation>
            <numerusform>Out of order: %Ln message would overtake an older one that stays in the DLQ.</numerusform>
            <numerusform>Out of order: %Ln messages would overtake an older one that stays in the DLQ.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The broker may have rounded long numbers in %Ln message(s), and their exact values cannot be read.</source>
        <translation>
            <numerusform>The broker may have rounded long numbers in %Ln message, and their exact values cannot be read.</numerusform>
            <numerusform>The broker may have rounded long numbers in %Ln messages, and their exact values cannot be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The payloads of %Ln message(s) were encrypted at rest and would be sent as plaintext.</source>
        <translation>
            <numerusform>The payload of %Ln message was encrypted at rest and would be sent as plaintext.</numerusform>
            <numerusform>The payloads of %Ln messages were encrypted at rest and would be sent as plaintext.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The DLQ&apos;s consumer group %1 has read %Ln of these record(s). It may only have logged them, or may have processed them.</source>
        <translation>
            <numerusform>The DLQ&apos;s consumer group %1 has read %Ln of these records. It may only have logged it, or may have processed it.</numerusform>
            <numerusform>The DLQ&apos;s consumer group %1 has read %Ln of these records. It may only have logged them, or may have processed them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln edited payload(s) seem to have been damaged by a script or an editor.</source>
        <translation>
            <numerusform>%Ln edited payload seems to have been damaged by a script or an editor.</numerusform>
            <numerusform>%Ln edited payloads seem to have been damaged by a script or an editor.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The partition of %Ln record(s) in “%1” is chosen by key, with %2.</source>
        <translation>
            <numerusform>The partition of %Ln record in “%1” is chosen by key, with %2.</numerusform>
            <numerusform>The partition of %Ln records in “%1” is chosen by key, with %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The headers of %Ln record(s) name “%1” as the source, but they may have failed in “%2”.</source>
        <translation>
            <numerusform>The headers of %Ln record name “%1” as the source, but it may have failed in “%2”.</numerusform>
            <numerusform>The headers of %Ln records name “%1” as the source, but they may have failed in “%2”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sends %Ln record(s) with the current time. Their original timestamp is older than the retention of “%1”, so the broker could delete the copies unread.</source>
        <translation>
            <numerusform>Sends %Ln record with the current time. Its original timestamp is older than the retention of “%1”, so the broker could delete the copy unread.</numerusform>
            <numerusform>Sends %Ln records with the current time. Their original timestamp is older than the retention of “%1”, so the broker could delete the copies unread.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The shared ledger shows an earlier redrive of %Ln message(s) from another dead letter. Consumers would get a duplicate.</source>
        <translation>
            <numerusform>The shared ledger shows an earlier redrive of %Ln message from another dead letter. Consumers would get a duplicate.</numerusform>
            <numerusform>The shared ledger shows an earlier redrive of %Ln messages from another dead letter. Consumers would get a duplicate.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The copies of %Ln message(s) have another routing key, such as “%2” in place of “%1”.</source>
        <translation>
            <numerusform>The copy of %Ln message has another routing key, such as “%2” in place of “%1”.</numerusform>
            <numerusform>The copies of %Ln messages have another routing key, such as “%2” in place of “%1”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The original routing key of %Ln message(s) is uncertain: a retry or delay queue may have replaced it.</source>
        <translation>
            <numerusform>The original routing key of %Ln message is uncertain: a retry or delay queue may have replaced it.</numerusform>
            <numerusform>The original routing key of %Ln messages is uncertain: a retry or delay queue may have replaced it.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This user may not write to “%1” with the routing key of %Ln message(s). They would get another key, or be refused.</source>
        <translation>
            <numerusform>This user may not write to “%1” with the routing key of %Ln message. It would get another key, or be refused.</numerusform>
            <numerusform>This user may not write to “%1” with the routing key of %Ln messages. They would get another key, or be refused.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) would be lost if they failed again in “%1”.</source>
        <translation>
            <numerusform>%Ln message would be lost if it failed again in “%1”.</numerusform>
            <numerusform>%Ln messages would be lost if they failed again in “%1”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>If they failed again in “%1”, %Ln message(s) would take another path than the first time.</source>
        <translation>
            <numerusform>If it failed again in “%1”, %Ln message would take another path than the first time.</numerusform>
            <numerusform>If they failed again in “%1”, %Ln messages would take another path than the first time.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The copies of %Ln message(s) expire unless they are consumed in time: the expiration property is set.</source>
        <translation>
            <numerusform>The copy of %Ln message expires unless it is consumed in time: the expiration property is set.</numerusform>
            <numerusform>The copies of %Ln messages expire unless they are consumed in time: the expiration property is set.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Workers would discard %Ln task(s): the expires header or max_age option has run out.</source>
        <translation>
            <numerusform>Workers would discard %Ln task: the expires header or max_age option has run out.</numerusform>
            <numerusform>Workers would discard %Ln tasks: the expires header or max_age option has run out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) may have been published with AMQP 1.0, which is in use here. Their copies would lose fields such as subject, to and group-sequence, and other fields would change their type.</source>
        <translation>
            <numerusform>%Ln message may have been published with AMQP 1.0, which is in use here. Its copy would lose fields such as subject, to and group-sequence, and other fields would change their type.</numerusform>
            <numerusform>%Ln messages may have been published with AMQP 1.0, which is in use here. Their copies would lose fields such as subject, to and group-sequence, and other fields would change their type.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) in this DLQ would be sent a second time.</source>
        <translation>
            <numerusform>%Ln message in this DLQ would be sent a second time.</numerusform>
            <numerusform>%Ln messages in this DLQ would be sent a second time.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) may already have this change, which would alter them again.</source>
        <translation>
            <numerusform>%Ln message may already have this change, which would alter it again.</numerusform>
            <numerusform>%Ln messages may already have this change, which would alter them again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) failed again after a redrive. A remembered decision does not send them again.</source>
        <translation>
            <numerusform>%Ln message failed again after a redrive. A remembered decision does not send it again.</numerusform>
            <numerusform>%Ln messages failed again after a redrive. A remembered decision does not send them again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) were restored or reopened. A remembered decision does not delete them again.</source>
        <translation>
            <numerusform>%Ln message was restored or reopened. A remembered decision does not delete it again.</numerusform>
            <numerusform>%Ln messages were restored or reopened. A remembered decision does not delete them again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) failed again. Other consumers would get yet another copy.</source>
        <translation>
            <numerusform>%Ln message failed again. Other consumers would get yet another copy.</numerusform>
            <numerusform>%Ln messages failed again. Other consumers would get yet another copy.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It was decided that %Ln message(s) wait until %1.</source>
        <translation>
            <numerusform>It was decided that %Ln message waits until %1.</numerusform>
            <numerusform>It was decided that %Ln messages wait until %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The error of %Ln message(s) seems to be about another message, as in a failed batch.</source>
        <translation>
            <numerusform>The error of %Ln message seems to be about another message, as in a failed batch.</numerusform>
            <numerusform>The error of %Ln messages seems to be about another message, as in a failed batch.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The dead-letter writer may have encoded %Ln record(s), and their source records cannot be read to check.</source>
        <translation>
            <numerusform>The dead-letter writer may have encoded %Ln record, and its source record cannot be read to check.</numerusform>
            <numerusform>The dead-letter writer may have encoded %Ln records, and their source records cannot be read to check.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 on %2 is working on %Ln of these message(s) now.</source>
        <translation>
            <numerusform>%1 on %2 is working on %Ln of these messages now.</numerusform>
            <numerusform>%1 on %2 is working on %Ln of these messages now.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 on %2 has a paused or waiting run for the failure cause of %Ln message(s).</source>
        <translation>
            <numerusform>%1 on %2 has a paused or waiting run for the failure cause of %Ln message.</numerusform>
            <numerusform>%1 on %2 has a paused or waiting run for the failure cause of %Ln messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 may already have sent %Ln message(s): an action on %2 is unfinished.</source>
        <translation>
            <numerusform>%1 may already have sent %Ln message: an action on %2 is unfinished.</numerusform>
            <numerusform>%1 may already have sent %Ln messages: an action on %2 is unfinished.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The broker did not answer a check of “%1”. %Ln message(s) might be processed twice, or undo newer events.</source>
        <translation>
            <numerusform>The broker did not answer a check of “%1”. %Ln message might be processed twice, or undo newer events.</numerusform>
            <numerusform>The broker did not answer a check of “%1”. %Ln messages might be processed twice, or undo newer events.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) may be out of date: not all later messages of “%1” could be read.</source>
        <translation>
            <numerusform>%Ln message may be out of date: not all later messages of “%1” could be read.</numerusform>
            <numerusform>%Ln messages may be out of date: not all later messages of “%1” could be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>“%1” may have done the work for %Ln message(s) before it failed, and may recognise a repeat only by the producer&apos;s transaction ID.</source>
        <translation>
            <numerusform>“%1” may have done the work for %Ln message before it failed, and may recognise a repeat only by the producer&apos;s transaction ID.</numerusform>
            <numerusform>“%1” may have done the work for %Ln messages before it failed, and may recognise a repeat only by the producer&apos;s transaction ID.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>KafkaPreview</name>
    <message numerus="yes">
        <source>%Ln record(s) may be processed twice by %1.</source>
        <translation>
            <numerusform>%Ln record may be processed twice by %1.</numerusform>
            <numerusform>%Ln records may be processed twice by %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MappingProposal</name>
    <message numerus="yes">
        <source>%Ln byte(s)</source>
        <translation>
            <numerusform>%Ln byte</numerusform>
            <numerusform>%Ln bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>OverviewCauseTexts</name>
    <message numerus="yes">
        <source>%Ln queue(s)</source>
        <translation>
            <numerusform>%Ln queue</numerusform>
            <numerusform>%Ln queues</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PacingCheck</name>
    <message numerus="yes">
        <source>%Ln message(s) are ahead of the copies, so failures are noticed late.</source>
        <translation>
            <numerusform>%Ln message is ahead of the copies, so failures are noticed late.</numerusform>
            <numerusform>%Ln messages are ahead of the copies, so failures are noticed late.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PassText</name>
    <message numerus="yes">
        <source>The queue was not read, because a message has %Ln delivery attempt(s) left.</source>
        <translation>
            <numerusform>The queue was not read, because a message has %Ln delivery attempt left.</numerusform>
            <numerusform>The queue was not read, because a message has %Ln delivery attempts left.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RabbitForecast</name>
    <message numerus="yes">
        <source>A message is assumed to fail within %n second(s) of its acknowledgement.</source>
        <translation>
            <numerusform>A message is assumed to fail within %n second of its acknowledgement.</numerusform>
            <numerusform>A message is assumed to fail within %n seconds of its acknowledgement.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A message that enters a shared delay queue while the canary is being processed is taken for a retry, and a long delay pauses the run. If that queue is busy, retries are assumed to end within %n second(s).</source>
        <translation>
            <numerusform>A message that enters a shared delay queue while the canary is being processed is taken for a retry, and a long delay pauses the run. If that queue is busy, retries are assumed to end within %n second.</numerusform>
            <numerusform>A message that enters a shared delay queue while the canary is being processed is taken for a retry, and a long delay pauses the run. If that queue is busy, retries are assumed to end within %n seconds.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unless the queue is seen empty, a message is assumed to fail within %n second(s).</source>
        <translation>
            <numerusform>Unless the queue is seen empty, a message is assumed to fail within %n second.</numerusform>
            <numerusform>Unless the queue is seen empty, a message is assumed to fail within %n seconds.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RabbitPreview</name>
    <message numerus="yes">
        <source>A renewal or restore moved %Ln message(s) to the end of the DLQ.</source>
        <translation>
            <numerusform>A renewal or restore moved %Ln message to the end of the DLQ.</numerusform>
            <numerusform>A renewal or restore moved %Ln messages to the end of the DLQ.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ReopenProgress</name>
    <message numerus="yes">
        <source>%Ln message(s) reopened</source>
        <translation>
            <numerusform>%Ln message reopened</numerusform>
            <numerusform>%Ln messages reopened</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StepText</name>
    <message numerus="yes">
        <source>and %Ln more step(s)</source>
        <translation>
            <numerusform>and %Ln more step</numerusform>
            <numerusform>and %Ln more steps</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Round %1 to %n decimal place(s)</source>
        <translation>
            <numerusform>Round %1 to %n decimal place</numerusform>
            <numerusform>Round %1 to %n decimal places</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Cut %1 to %n character(s)</source>
        <translation>
            <numerusform>Cut %1 to %n character</numerusform>
            <numerusform>Cut %1 to %n characters</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TeamTexts</name>
    <message numerus="yes">
        <source>What your colleagues have done is known up to %Ln minute(s) ago.</source>
        <translation>
            <numerusform>What your colleagues have done is known up to %Ln minute ago.</numerusform>
            <numerusform>What your colleagues have done is known up to %Ln minutes ago.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Tr</name>
    <message numerus="yes">
        <source>Plan saved with %Ln message(s).</source>
        <translation>
            <numerusform>Plan saved with %Ln message.</numerusform>
            <numerusform>Plan saved with %Ln messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Paused: %Ln canary message(s) failed again.</source>
        <translation>
            <numerusform>Paused: %Ln canary message failed again.</numerusform>
            <numerusform>Paused: %Ln canary messages failed again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln message(s) done.</source>
        <translation>
            <numerusform>%1 of %Ln message done.</numerusform>
            <numerusform>%1 of %Ln messages done.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) failed with no effect and can be retried.</source>
        <translation>
            <numerusform>%Ln message failed with no effect and can be retried.</numerusform>
            <numerusform>%Ln messages failed with no effect and can be retried.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Kept %Ln message(s) with an unresolved outcome.</source>
        <translation>
            <numerusform>Kept %Ln message with an unresolved outcome.</numerusform>
            <numerusform>Kept %Ln messages with an unresolved outcome.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln journal record(s) to %1 (%2).</source>
        <translation>
            <numerusform>Exported %Ln journal record to %1 (%2).</numerusform>
            <numerusform>Exported %Ln journal records to %1 (%2).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The export omits %Ln payload(s) encrypted on the broker.</source>
        <translation>
            <numerusform>The export omits %Ln payload encrypted on the broker.</numerusform>
            <numerusform>The export omits %Ln payloads encrypted on the broker.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>%n min ago</numerusform>
            <numerusform>%n min ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>%n h ago</numerusform>
            <numerusform>%n h ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n d ago</source>
        <translation>
            <numerusform>%n d ago</numerusform>
            <numerusform>%n d ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n added</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n added</numerusform>
            <numerusform>%n added</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changed</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n changed</numerusform>
            <numerusform>%n changed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n moved</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n moved</numerusform>
            <numerusform>%n moved</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n removed</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n removed</numerusform>
            <numerusform>%n removed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) may have arrived twice because of a concurrent redrive by someone else.</source>
        <translation>
            <numerusform>%Ln message may have arrived twice because of a concurrent redrive by someone else.</numerusform>
            <numerusform>%Ln messages may have arrived twice because of a concurrent redrive by someone else.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Purged %Ln dead letter(s) from %1.</source>
        <translation>
            <numerusform>Purged %Ln dead letter from %1.</numerusform>
            <numerusform>Purged %Ln dead letters from %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Also deleted the dead letter(s) of %1 with the same transaction ID.</source>
        <translation>
            <numerusform>Also deleted the dead letter of %1 with the same transaction ID.</numerusform>
            <numerusform>Also deleted the dead letters of %1 with the same transaction ID.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n s</source>
        <comment>seconds</comment>
        <translation>
            <numerusform>%n s</numerusform>
            <numerusform>%n s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min</source>
        <comment>minutes</comment>
        <translation>
            <numerusform>%n min</numerusform>
            <numerusform>%n min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h</source>
        <comment>hours</comment>
        <translation>
            <numerusform>%n h</numerusform>
            <numerusform>%n h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n d</source>
        <comment>days</comment>
        <translation>
            <numerusform>%n d</numerusform>
            <numerusform>%n d</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>growing by about %Ln/min</source>
        <translation>
            <numerusform>growing by about %Ln/min</numerusform>
            <numerusform>growing by about %Ln/min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>growing by about %Ln/h</source>
        <translation>
            <numerusform>growing by about %Ln/h</numerusform>
            <numerusform>growing by about %Ln/h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>shrinking by about %Ln/min</source>
        <translation>
            <numerusform>shrinking by about %Ln/min</numerusform>
            <numerusform>shrinking by about %Ln/min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>shrinking by about %Ln/h</source>
        <translation>
            <numerusform>shrinking by about %Ln/h</numerusform>
            <numerusform>shrinking by about %Ln/h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln min</source>
        <translation>
            <numerusform>%Ln min</numerusform>
            <numerusform>%Ln min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln h</source>
        <translation>
            <numerusform>%Ln h</numerusform>
            <numerusform>%Ln h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln day</numerusform>
            <numerusform>%Ln days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>⋯ %Ln unchanged line(s) hidden</source>
        <translation>
            <numerusform>⋯ %Ln unchanged line hidden</numerusform>
            <numerusform>⋯ %Ln unchanged lines hidden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The file omits %Ln decrypted payload(s). Messages without a payload cannot be republished.</source>
        <translation>
            <numerusform>The file omits %Ln decrypted payload. Messages without a payload cannot be republished.</numerusform>
            <numerusform>The file omits %Ln decrypted payloads. Messages without a payload cannot be republished.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln decrypted payload(s) will be omitted by default. Messages without a payload can be replayed or deleted, but not republished. Included payloads are visible to anyone who can read the file.</source>
        <translation>
            <numerusform>%Ln decrypted payload will be omitted by default. Messages without a payload can be replayed or deleted, but not republished. Included payloads are visible to anyone who can read the file.</numerusform>
            <numerusform>%Ln decrypted payloads will be omitted by default. Messages without a payload can be replayed or deleted, but not republished. Included payloads are visible to anyone who can read the file.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln invalid line(s), starting at line %1.</source>
        <translation>
            <numerusform>Skipped %Ln invalid line (line %1).</numerusform>
            <numerusform>Skipped %Ln invalid lines, starting at line %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more queue(s)</source>
        <translation>
            <numerusform>and %Ln more queue</numerusform>
            <numerusform>and %Ln more queues</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The source queue is not reported for %Ln message(s).</source>
        <translation>
            <numerusform>The source queue is not reported for %Ln message.</numerusform>
            <numerusform>The source queue is not reported for %Ln messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) replayed.</source>
        <translation>
            <numerusform>%Ln message replayed.</numerusform>
            <numerusform>%Ln messages replayed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) deleted.</source>
        <translation>
            <numerusform>%Ln message deleted.</numerusform>
            <numerusform>%Ln messages deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) republished.</source>
        <translation>
            <numerusform>%Ln message republished.</numerusform>
            <numerusform>%Ln messages republished.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Replay %Ln message(s)</source>
        <translation>
            <numerusform>Replay %Ln message</numerusform>
            <numerusform>Replay %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Republish %Ln message(s)</source>
        <translation>
            <numerusform>Republish %Ln message</numerusform>
            <numerusform>Republish %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Republish %Ln message(s) to queue</source>
        <translation>
            <numerusform>Republish %Ln message to queue</numerusform>
            <numerusform>Republish %Ln messages to queue</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln message(s)</source>
        <translation>
            <numerusform>Delete %Ln message</numerusform>
            <numerusform>Delete %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replay %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Replay %Ln message</numerusform>
            <numerusform>&amp;Replay %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Republish %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Republish %Ln message</numerusform>
            <numerusform>&amp;Republish %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Republish %Ln message(s) to queue</source>
        <translation>
            <numerusform>&amp;Republish %Ln message to queue</numerusform>
            <numerusform>&amp;Republish %Ln messages to queue</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Delete %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Delete %Ln message</numerusform>
            <numerusform>&amp;Delete %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln failed again</source>
        <translation>
            <numerusform>%Ln failed again</numerusform>
            <numerusform>%Ln failed again</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s)</source>
        <translation>
            <numerusform>%Ln message</numerusform>
            <numerusform>%Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 and copies of %Ln message(s) from other actions, %2</source>
        <comment>12 messages and copies of 3 ..., 4.0 MiB</comment>
        <translation>
            <numerusform>%1 and a copy of %Ln message from other actions, %2</numerusform>
            <numerusform>%1 and copies of %Ln messages from other actions, %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln hour</numerusform>
            <numerusform>%Ln hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln minute</numerusform>
            <numerusform>%Ln minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln second</numerusform>
            <numerusform>%Ln seconds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln message(s) without the decrypted payload(s).</source>
        <translation>
            <numerusform>Exported %Ln message without the decrypted payload.</numerusform>
            <numerusform>Exported %Ln messages without the decrypted payloads.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Truncated %Ln value(s) too long for a spreadsheet cell.</source>
        <translation>
            <numerusform>Truncated %Ln value too long for a spreadsheet cell.</numerusform>
            <numerusform>Truncated %Ln values too long for a spreadsheet cell.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln payload(s) could not be decrypted and will be exported encrypted.</source>
        <translation>
            <numerusform>%Ln payload could not be decrypted and will be exported encrypted.</numerusform>
            <numerusform>%Ln payloads could not be decrypted and will be exported encrypted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) will be exported without a payload because the broker listed none.</source>
        <translation>
            <numerusform>%Ln message will be exported without a payload because the broker listed none.</numerusform>
            <numerusform>%Ln messages will be exported without a payload because the broker listed none.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) with a decrypted payload. Decrypted payloads are omitted by default; if you include them, anyone with the file can read them.</source>
        <translation>
            <numerusform>%Ln message with a decrypted payload. Decrypted payloads are omitted by default; if you include them, anyone with the file can read them.</numerusform>
            <numerusform>%Ln messages with a decrypted payload. Decrypted payloads are omitted by default; if you include them, anyone with the file can read them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Payload columns stay empty for %Ln message(s) with a decrypted payload.</source>
        <translation>
            <numerusform>Payload columns stay empty for %Ln message with a decrypted payload.</numerusform>
            <numerusform>Payload columns stay empty for %Ln messages with a decrypted payload.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln replayed</source>
        <translation>
            <numerusform>%Ln replayed</numerusform>
            <numerusform>%Ln replayed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted</source>
        <translation>
            <numerusform>%Ln deleted</numerusform>
            <numerusform>%Ln deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln republished</source>
        <translation>
            <numerusform>%Ln republished</numerusform>
            <numerusform>%Ln republished</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>checked %Ln day(s) ago</source>
        <translation>
            <numerusform>checked %Ln day ago</numerusform>
            <numerusform>checked %Ln days ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resolved later</source>
        <translation>
            <numerusform>%Ln resolved later</numerusform>
            <numerusform>%Ln resolved later</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unresolved</source>
        <translation>
            <numerusform>%Ln unresolved</numerusform>
            <numerusform>%Ln unresolved</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s)</source>
        <translation>
            <numerusform>%Ln attempt</numerusform>
            <numerusform>%Ln attempts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln also deleted</source>
        <translation>
            <numerusform>%Ln also deleted</numerusform>
            <numerusform>%Ln also deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) discarded.</source>
        <translation>
            <numerusform>%Ln message discarded.</numerusform>
            <numerusform>%Ln messages discarded.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discard %Ln message(s)</source>
        <translation>
            <numerusform>Discard %Ln message</numerusform>
            <numerusform>Discard %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Discard %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Discard %Ln message</numerusform>
            <numerusform>&amp;Discard %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln discarded</source>
        <translation>
            <numerusform>%Ln discarded</numerusform>
            <numerusform>%Ln discarded</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Includes %Ln changed payload(s).</source>
        <translation>
            <numerusform>Includes %Ln changed payload.</numerusform>
            <numerusform>Includes %Ln changed payloads.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln message(s) whose payload was changed.</source>
        <translation>
            <numerusform>Skipped %Ln message whose payload was changed.</numerusform>
            <numerusform>Skipped %Ln messages whose payloads were changed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln repeat(s) of earlier messages.</source>
        <translation>
            <numerusform>Skipped %Ln repeat of an earlier message.</numerusform>
            <numerusform>Skipped %Ln repeats of earlier messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Not listed: %Ln more line(s).</source>
        <translation>
            <numerusform>Not listed: %Ln more line.</numerusform>
            <numerusform>Not listed: %Ln more lines.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Omitted %Ln message(s) too large for this format (limit: %1): %2</source>
        <translation>
            <numerusform>Omitted %Ln message too large for this format (limit: %1): %2</numerusform>
            <numerusform>Omitted %Ln messages too large for this format (limit: %1): %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Out of order: later messages may have overtaken %Ln earlier message(s).</source>
        <translation>
            <numerusform>Out of order: later messages may have overtaken %Ln earlier message.</numerusform>
            <numerusform>Out of order: later messages may have overtaken %Ln earlier messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln dead letter(s) belong to a message that is already selected. All consumer groups receive every copy.</source>
        <translation>
            <numerusform>%Ln dead letter belongs to a message that is already selected. All consumer groups receive every copy.</numerusform>
            <numerusform>%Ln dead letters belong to a message that is already selected. All consumer groups receive every copy.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It was redriven %Ln time(s) in all.</source>
        <translation>
            <numerusform>It was redriven %Ln time in all.</numerusform>
            <numerusform>It was redriven %Ln times in all.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Omitted %Ln fix(es) that may contain masked or decrypted values.</source>
        <translation>
            <numerusform>Omitted %Ln fix that may contain masked or decrypted values.</numerusform>
            <numerusform>Omitted %Ln fixes that may contain masked or decrypted values.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln queue(s)</source>
        <translation>
            <numerusform>%Ln queue</numerusform>
            <numerusform>%Ln queues</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %Ln new dead letter(s) %1</source>
        <translation>
            <numerusform>At least %Ln new dead letter %1</numerusform>
            <numerusform>At least %Ln new dead letters %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln new dead letter(s) %1</source>
        <translation>
            <numerusform>%Ln new dead letter %1</numerusform>
            <numerusform>%Ln new dead letters %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln new cause(s)</source>
        <translation>
            <numerusform>%Ln new cause</numerusform>
            <numerusform>%Ln new causes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln came back</source>
        <translation>
            <numerusform>%Ln came back</numerusform>
            <numerusform>%Ln came back</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln blocked consumer group(s)</source>
        <translation>
            <numerusform>%Ln blocked consumer group</numerusform>
            <numerusform>%Ln blocked consumer groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln queue(s) not fully checked</source>
        <translation>
            <numerusform>%Ln queue not fully checked</numerusform>
            <numerusform>%Ln queues not fully checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln connection(s) not checked</source>
        <translation>
            <numerusform>%Ln connection not checked</numerusform>
            <numerusform>%Ln connections not checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expire(s) within a day, the first in %1</source>
        <translation>
            <numerusform>%Ln expires in %1</numerusform>
            <numerusform>%Ln expire within a day, the first in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>in %Ln DLQ(s)</source>
        <translation>
            <numerusform>in %Ln DLQ</numerusform>
            <numerusform>in %Ln DLQs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>in %1 of %Ln DLQ(s)</source>
        <translation>
            <numerusform>in %1 of %Ln DLQ</numerusform>
            <numerusform>in %1 of %Ln DLQs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln possible DLQ(s) on %1 were not searched. Mark each as a DLQ or as a live queue.</source>
        <translation>
            <numerusform>%Ln possible DLQ on %1 was not searched. Mark it as a DLQ or as a live queue.</numerusform>
            <numerusform>%Ln possible DLQs on %1 were not searched. Mark each as a DLQ or as a live queue.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>About %Ln message(s) on %1 could not be seen.</source>
        <translation>
            <numerusform>About %Ln message on %1 could not be seen.</numerusform>
            <numerusform>About %Ln messages on %1 could not be seen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) on %1 could not be read.</source>
        <translation>
            <numerusform>%Ln message on %1 could not be read.</numerusform>
            <numerusform>%Ln messages on %1 could not be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) on %1 could not be decoded, decrypted or tested.</source>
        <translation>
            <numerusform>%Ln message on %1 could not be decoded, decrypted or tested.</numerusform>
            <numerusform>%Ln messages on %1 could not be decoded, decrypted or tested.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) in retry queues on %1 were not searched.</source>
        <translation>
            <numerusform>%Ln message in retry queues on %1 was not searched.</numerusform>
            <numerusform>%Ln messages in retry queues on %1 were not searched.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has no readable payload for %Ln message(s).</source>
        <translation>
            <numerusform>The history has no readable payload for %Ln message.</numerusform>
            <numerusform>The history has no readable payload for %Ln messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln DLQ(s) on %1 were not searched, %2.</source>
        <translation>
            <numerusform>%Ln DLQ on %1 was not searched, %2.</numerusform>
            <numerusform>%Ln DLQs on %1 were not searched, %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s)</source>
        <translation>
            <numerusform>%Ln value</numerusform>
            <numerusform>%Ln values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) of %1</source>
        <translation>
            <numerusform>%Ln value of %1</numerusform>
            <numerusform>%Ln values of %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>including %Ln incidental match(es)</source>
        <translation>
            <numerusform>including %Ln incidental match</numerusform>
            <numerusform>including %Ln incidental matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Searching %1… %Ln message(s) so far</source>
        <translation>
            <numerusform>Searching %1… %Ln message so far</numerusform>
            <numerusform>Searching %1… %Ln messages so far</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Searched %Ln message(s)</source>
        <translation>
            <numerusform>Searched %Ln message</numerusform>
            <numerusform>Searched %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Replaced %Ln message(s) near the delivery limit with a fresh copy.</source>
        <translation>
            <numerusform>Replaced %Ln message near the delivery limit with a fresh copy.</numerusform>
            <numerusform>Replaced %Ln messages near the delivery limit with a fresh copy.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The broker may have dropped %Ln message(s) at the delivery limit.</source>
        <translation>
            <numerusform>The broker may have dropped %Ln message at the delivery limit.</numerusform>
            <numerusform>The broker may have dropped %Ln messages at the delivery limit.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln message(s) in the trash.</source>
        <translation>
            <numerusform>Saved %Ln message in the trash.</numerusform>
            <numerusform>Saved %Ln messages in the trash.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Could not release %Ln message(s), which others cannot see for up to %1 s.</source>
        <translation>
            <numerusform>Could not release %Ln message, which others cannot see for up to %1 s.</numerusform>
            <numerusform>Could not release %Ln messages, which others cannot see for up to %1 s.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The queue was not read, because a message has %Ln receive(s) left before the queue&apos;s own redrive policy moves it to another queue.</source>
        <translation>
            <numerusform>The queue was not read, because a message has %Ln receive left before the queue&apos;s own redrive policy moves it to another queue.</numerusform>
            <numerusform>The queue was not read, because a message has %Ln receives left before the queue&apos;s own redrive policy moves it to another queue.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) left the queue during the read. Its redrive policy may have moved them.</source>
        <translation>
            <numerusform>%Ln message left the queue during the read. Its redrive policy may have moved them.</numerusform>
            <numerusform>%Ln messages left the queue during the read. Its redrive policy may have moved them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cause(s) need a decision</source>
        <translation>
            <numerusform>%Ln cause needs a decision</numerusform>
            <numerusform>%Ln causes need a decision</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln dead letter(s)</source>
        <translation>
            <numerusform>%Ln dead letter</numerusform>
            <numerusform>%Ln dead letters</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln to resolve</source>
        <translation>
            <numerusform>%Ln to resolve</numerusform>
            <numerusform>%Ln to resolve</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln encrypted message(s) in the history were not searched, because the keychain is locked or lacks their key.</source>
        <translation>
            <numerusform>%Ln encrypted message in the history was not searched, because the keychain is locked or lacks its key.</numerusform>
            <numerusform>%Ln encrypted messages in the history were not searched, because the keychain is locked or lacks their key.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln not deleted</source>
        <translation>
            <numerusform>%Ln not deleted</numerusform>
            <numerusform>%Ln not deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln already replayed</source>
        <translation>
            <numerusform>%Ln already replayed</numerusform>
            <numerusform>%Ln already replayed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln with an unknown outcome, which you must resolve first</source>
        <translation>
            <numerusform>%Ln with an unknown outcome, which you must resolve first</numerusform>
            <numerusform>%Ln with an unknown outcome, which you must resolve first</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln that the broker cannot take back</source>
        <translation>
            <numerusform>%Ln that the broker cannot take back</numerusform>
            <numerusform>%Ln that the broker cannot take back</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln already restored or redriven</source>
        <translation>
            <numerusform>%Ln already restored or redriven</numerusform>
            <numerusform>%Ln already restored or redriven</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln whose payload is not in the trash</source>
        <translation>
            <numerusform>%Ln whose payload is not in the trash</numerusform>
            <numerusform>%Ln whose payload is not in the trash</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln from another broker</source>
        <translation>
            <numerusform>%Ln from another broker</numerusform>
            <numerusform>%Ln from another broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %Ln message(s) to the DLQ</source>
        <translation>
            <numerusform>Restore %Ln message to the DLQ</numerusform>
            <numerusform>Restore %Ln messages to the DLQ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restore %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Restore %Ln message</numerusform>
            <numerusform>&amp;Restore %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) restored.</source>
        <translation>
            <numerusform>%Ln message restored.</numerusform>
            <numerusform>%Ln messages restored.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln restored</source>
        <translation>
            <numerusform>%Ln restored</numerusform>
            <numerusform>%Ln restored</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Resolve %Ln message(s) in “History”.</source>
        <translation>
            <numerusform>Resolve %Ln message in “History”.</numerusform>
            <numerusform>Resolve %Ln messages in “History”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln message(s)</source>
        <translation>
            <numerusform>%1 of %Ln message</numerusform>
            <numerusform>%1 of %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln returned after the delete</source>
        <translation>
            <numerusform>%Ln returned after the delete</numerusform>
            <numerusform>%Ln returned after the delete</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln may have arrived twice</source>
        <translation>
            <numerusform>%Ln may have arrived twice</numerusform>
            <numerusform>%Ln may have arrived twice</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Searched %Ln message(s) and %1</source>
        <translation>
            <numerusform>Searched %Ln message and %1</numerusform>
            <numerusform>Searched %Ln messages and %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln redriven</source>
        <translation>
            <numerusform>%Ln redriven</numerusform>
            <numerusform>%Ln redriven</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 in %Ln run(s)</source>
        <comment>counts of messages</comment>
        <translation>
            <numerusform>%1 in %Ln run</numerusform>
            <numerusform>%1 in %Ln runs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Also deleted %Ln other dead letter(s) with the same transaction ID. The trash has their messages.</source>
        <translation>
            <numerusform>Also deleted %Ln other dead letter with the same transaction ID. The trash has its message.</numerusform>
            <numerusform>Also deleted %Ln other dead letters with the same transaction ID. The trash has their messages.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Verification</name>
    <message numerus="yes">
        <source>Failed again: %Ln message(s)</source>
        <translation>
            <numerusform>Failed again: %Ln message</numerusform>
            <numerusform>Failed again: %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Failed again: %Ln message(s) so far</source>
        <translation>
            <numerusform>Failed again: %Ln message so far</numerusform>
            <numerusform>Failed again: %Ln messages so far</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) to go in “%1”</source>
        <translation>
            <numerusform>%Ln message to go in “%1”</numerusform>
            <numerusform>%Ln messages to go in “%1”</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>group “%1” has %Ln message(s) to go in “%2”</source>
        <translation>
            <numerusform>group “%1” has %Ln message to go in “%2”</numerusform>
            <numerusform>group “%1” has %Ln messages to go in “%2”</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>“%1” has no consumer, and %Ln message(s) to go</source>
        <translation>
            <numerusform>“%1” has no consumer, and %Ln message to go</numerusform>
            <numerusform>“%1” has no consumer, and %Ln messages to go</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>group “%1” has no members, and %Ln message(s) to go in “%2”</source>
        <translation>
            <numerusform>group “%1” has no members, and %Ln message to go in “%2”</numerusform>
            <numerusform>group “%1” has no members, and %Ln messages to go in “%2”</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::AcknowledgeDialog</name>
    <message numerus="yes">
        <source>%1 and %Ln other alert(s)</source>
        <translation>
            <numerusform>%1 and %Ln other alert</numerusform>
            <numerusform>%1 and %Ln other alerts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ActionPane</name>
    <message numerus="yes">
        <source>%Ln message(s) not fully searched: erased, encrypted or not decodable</source>
        <translation>
            <numerusform>%Ln message not fully searched: erased, encrypted or not decodable</numerusform>
            <numerusform>%Ln messages not fully searched: erased, encrypted or not decodable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln action(s)</source>
        <translation>
            <numerusform>%Ln action</numerusform>
            <numerusform>%Ln actions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::AlertTray</name>
    <message numerus="yes">
        <source>and %Ln more alert(s)</source>
        <translation>
            <numerusform>and %Ln more alert</numerusform>
            <numerusform>and %Ln more alerts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln alert(s)</source>
        <translation>
            <numerusform>%Ln alert</numerusform>
            <numerusform>%Ln alerts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::BlockedCell</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CauseListModel</name>
    <message numerus="yes">
        <source>%Ln queue(s)</source>
        <translation>
            <numerusform>%Ln queue</numerusform>
            <numerusform>%Ln queues</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln decision(s) without messages</source>
        <translation>
            <numerusform>%Ln decision without messages</numerusform>
            <numerusform>%Ln decisions without messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) (%1), %2 of payload</source>
        <translation>
            <numerusform>%Ln message (%1), %2 of payload</numerusform>
            <numerusform>%Ln messages (%1), %2 of payload</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CauseNoteDialog</name>
    <message numerus="yes">
        <source>All %Ln queue(s)</source>
        <translation>
            <numerusform>%Ln queue</numerusform>
            <numerusform>All %Ln queues</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CauseNotesView</name>
    <message numerus="yes">
        <source>%Ln more cause(s) with a note</source>
        <translation>
            <numerusform>%Ln more cause with a note</numerusform>
            <numerusform>%Ln more causes with a note</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CauseReviewController</name>
    <message numerus="yes">
        <source>The review reads %Ln DLQ(s). That briefly hides the messages from other consumers, and counts as a delivery of each.</source>
        <translation>
            <numerusform>The review reads %Ln DLQ. That briefly hides the messages from other consumers, and counts as a delivery of each.</numerusform>
            <numerusform>The review reads %Ln DLQs. That briefly hides the messages from other consumers, and counts as a delivery of each.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CauseRouter</name>
    <message numerus="yes">
        <source>%Ln reviewed message(s) were not processed.</source>
        <translation>
            <numerusform>%Ln reviewed message was not processed.</numerusform>
            <numerusform>%Ln reviewed messages were not processed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ClosingController</name>
    <message numerus="yes">
        <source>%1: %2 of %Ln message(s). %3</source>
        <comment>a connection, how many have ended, of how many; how it goes</comment>
        <translation>
            <numerusform>%1: %2 of %Ln message. %3</numerusform>
            <numerusform>%1: %2 of %Ln messages. %3</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CombinedReviewDialog</name>
    <message numerus="yes">
        <source>%Ln warning(s)</source>
        <translation>
            <numerusform>%Ln warning</numerusform>
            <numerusform>%Ln warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s)</source>
        <translation>
            <numerusform>%Ln message</numerusform>
            <numerusform>%Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Redrive %Ln message(s)</source>
        <translation>
            <numerusform>Redrive %Ln message</numerusform>
            <numerusform>Redrive %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln message(s)</source>
        <translation>
            <numerusform>Delete %Ln message</numerusform>
            <numerusform>Delete %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discard %Ln message(s)</source>
        <translation>
            <numerusform>Discard %Ln message</numerusform>
            <numerusform>Discard %Ln messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionBand</name>
    <message numerus="yes">
        <source>%Ln alert(s)</source>
        <translation>
            <numerusform>%Ln alert</numerusform>
            <numerusform>%Ln alerts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionController</name>
    <message numerus="yes">
        <source>%Ln action(s) on this broker are incomplete or have an unknown outcome. They stay in the journal and are listed for any connection to the same address.</source>
        <translation>
            <numerusform>%Ln action on this broker is incomplete or has an unknown outcome. It stays in the journal and is listed for any connection to the same address.</numerusform>
            <numerusform>%Ln actions on this broker are incomplete or have an unknown outcome. They stay in the journal and are listed for any connection to the same address.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A run of %Ln message(s) is scheduled on this connection.</source>
        <translation>
            <numerusform>A run of %Ln message is scheduled on this connection.</numerusform>
            <numerusform>A run of %Ln messages is scheduled on this connection.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionReview</name>
    <message numerus="yes">
        <source>%Ln message(s) name no source and return to the only source of their DLQ.</source>
        <translation>
            <numerusform>%Ln message names no source and returns to the only source of its DLQ.</numerusform>
            <numerusform>%Ln messages name no source and return to the only source of their DLQ.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DecryptionController</name>
    <message numerus="yes">
        <source>This payload is encrypted, and none of the %Ln configured key(s) decrypts it.</source>
        <translation>
            <numerusform>This payload is encrypted, and the configured key does not decrypt it.</numerusform>
            <numerusform>This payload is encrypted, and none of the %Ln configured keys decrypts it.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DepthSaver</name>
    <message numerus="yes">
        <source>%Ln row(s) saved to %1.</source>
        <translation>
            <numerusform>%Ln row saved to %1.</numerusform>
            <numerusform>%Ln rows saved to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DepthTools</name>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hour(s)</source>
        <translation>
            <numerusform>%n hour</numerusform>
            <numerusform>%n hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DiagnosisController</name>
    <message numerus="yes">
        <source>This queue is now compared with %Ln healthy message(s).</source>
        <translation>
            <numerusform>This queue is now compared with %Ln healthy message.</numerusform>
            <numerusform>This queue is now compared with %Ln healthy messages.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DiagnosisTr</name>
    <message numerus="yes">
        <source>%1, and %Ln more fault(s)</source>
        <translation>
            <numerusform>%1, and %Ln more fault</numerusform>
            <numerusform>%1, and %Ln more faults</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DiffView</name>
    <message numerus="yes">
        <source>%Ln change(s), whitespace only.</source>
        <translation>
            <numerusform>%Ln change, whitespace only.</numerusform>
            <numerusform>%Ln changes, whitespace only.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) in whitespace only.</source>
        <translation>
            <numerusform>%Ln change in whitespace only.</numerusform>
            <numerusform>%Ln changes in whitespace only.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Showing the first %Ln change(s).</source>
        <translation>
            <numerusform>Showing the first change.</numerusform>
            <numerusform>Showing the first %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln duplicate key(s) will be dropped; the last occurrence is kept.</source>
        <translation>
            <numerusform>%Ln duplicate key will be dropped; the last occurrence is kept.</numerusform>
            <numerusform>%Ln duplicate keys will be dropped; the last occurrence is kept.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln more number(s) will be rewritten.</source>
        <translation>
            <numerusform>%Ln more number will be rewritten.</numerusform>
            <numerusform>%Ln more numbers will be rewritten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln string(s) will be escaped differently, with the same characters.</source>
        <translation>
            <numerusform>%Ln string will be escaped differently, with the same characters.</numerusform>
            <numerusform>%Ln strings will be escaped differently, with the same characters.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DraftsNotice</name>
    <message numerus="yes">
        <source>Deleted the %Ln oldest draft(s) to free up space.</source>
        <translation>
            <numerusform>Deleted the oldest draft to free up space.</numerusform>
            <numerusform>Deleted the %Ln oldest drafts to free up space.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deleted %Ln draft(s) from disk because the broker encrypts the payload(s).</source>
        <translation>
            <numerusform>Deleted %Ln draft from disk because the broker encrypts the payload.</numerusform>
            <numerusform>Deleted %Ln drafts from disk because the broker encrypts the payloads.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DryRunView</name>
    <message numerus="yes">
        <source>Dry run: %1 ready, with %Ln warning(s).</source>
        <translation>
            <numerusform>Dry run: %1 ready, with %Ln warning.</numerusform>
            <numerusform>Dry run: %1 ready, with %Ln warnings.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln similar message(s) left alone: the fix does not match, or is not enough.</source>
        <translation>
            <numerusform>%Ln similar message left alone: the fix does not match, or is not enough.</numerusform>
            <numerusform>%Ln similar messages left alone: the fix does not match, or is not enough.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::EffectsView</name>
    <message numerus="yes">
        <source>%Ln note(s)</source>
        <translation>
            <numerusform>%Ln note</numerusform>
            <numerusform>%Ln notes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln check(s) were not possible</source>
        <translation>
            <numerusform>%Ln check was not possible</numerusform>
            <numerusform>%Ln checks were not possible</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ExpiryNotice</name>
    <message numerus="yes">
        <source>%Ln message(s) expire within 24 hours, the first at %1.</source>
        <translation>
            <numerusform>%Ln message expires within 24 hours, at %1.</numerusform>
            <numerusform>%Ln messages expire within 24 hours, the first at %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln open message(s) are past their retention or reach it within 24 hours.</source>
        <translation>
            <numerusform>%Ln open message is past its retention or reaches it within 24 hours.</numerusform>
            <numerusform>%Ln open messages are past their retention or reach it within 24 hours.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FailedChip</name>
    <message numerus="yes">
        <source>Last %Ln in queue order</source>
        <translation>
            <numerusform>Last %Ln in queue order</numerusform>
            <numerusform>Last %Ln in queue order</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FailureView</name>
    <message numerus="yes">
        <source>%Ln time(s)</source>
        <translation>
            <numerusform>%Ln time</numerusform>
            <numerusform>%Ln times</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FieldsView</name>
    <message numerus="yes">
        <source>%1 of %Ln field(s)</source>
        <translation>
            <numerusform>%1 of %Ln field</numerusform>
            <numerusform>%1 of %Ln fields</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FileController</name>
    <message numerus="yes">
        <source>%Ln line(s) could not be read.</source>
        <translation>
            <numerusform>%Ln line could not be read.</numerusform>
            <numerusform>%Ln lines could not be read.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FindBar</name>
    <message numerus="yes">
        <source>%Ln match(es) replaced.</source>
        <translation>
            <numerusform>%Ln match replaced.</numerusform>
            <numerusform>%Ln matches replaced.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FixCard</name>
    <message numerus="yes">
        <source>and %Ln more step(s)</source>
        <translation>
            <numerusform>and %Ln more step</numerusform>
            <numerusform>and %Ln more steps</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Save fix for %Ln message(s)…</source>
        <translation>
            <numerusform>Save fix for %Ln message…</numerusform>
            <numerusform>Save fix for %Ln messages…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) would still break the rule, and are left out.</source>
        <translation>
            <numerusform>%Ln message would still break the rule, and is left out.</numerusform>
            <numerusform>%Ln messages would still break the rule, and are left out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) look valid, and stay unchanged.</source>
        <translation>
            <numerusform>%Ln message looks valid, and stays unchanged.</numerusform>
            <numerusform>%Ln messages look valid, and stay unchanged.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::Folding</name>
    <message numerus="yes">
        <source>… %Ln line(s)</source>
        <comment>folded away</comment>
        <translation>
            <numerusform>… %Ln line</numerusform>
            <numerusform>… %Ln lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>… %Ln line(s) %1</source>
        <comment>folded away; and the closing bracket</comment>
        <translation>
            <numerusform>… %Ln line %1</numerusform>
            <numerusform>… %Ln lines %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::Groups</name>
    <message numerus="yes">
        <source>%Ln message(s)</source>
        <translation>
            <numerusform>%Ln message</numerusform>
            <numerusform>%Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cause(s), %1</source>
        <comment>%1 is a count of messages</comment>
        <translation>
            <numerusform>%Ln cause, %1</numerusform>
            <numerusform>%Ln causes, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s), %1</source>
        <comment>%1 is a count of messages</comment>
        <translation>
            <numerusform>%Ln value, %1</numerusform>
            <numerusform>%Ln values, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (top %2 shown; %Ln message(s) in the rest)</source>
        <translation>
            <numerusform>%1 (top %2 shown; %Ln message in the rest)</numerusform>
            <numerusform>%1 (top %2 shown; %Ln messages in the rest)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Redrive %Ln valid message(s)…</source>
        <translation>
            <numerusform>Redrive %Ln valid message…</numerusform>
            <numerusform>Redrive %Ln valid messages…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::HarmCard</name>
    <message numerus="yes">
        <source>%Ln message(s) are left out</source>
        <translation>
            <numerusform>%Ln message is left out</numerusform>
            <numerusform>%Ln messages are left out</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) are left out, and stay in the DLQ</source>
        <translation>
            <numerusform>%Ln message is left out, and stays in the DLQ</numerusform>
            <numerusform>%Ln messages are left out, and stay in the DLQ</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::HeaderChangesView</name>
    <message numerus="yes">
        <source>%1 and %Ln more</source>
        <translation>
            <numerusform>%1 and %Ln more</numerusform>
            <numerusform>%1 and %Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::HeadersView</name>
    <message numerus="yes">
        <source>… and %Ln more byte(s)</source>
        <translation>
            <numerusform>… and %Ln more byte</numerusform>
            <numerusform>… and %Ln more bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln header(s)</source>
        <translation>
            <numerusform>%Ln header</numerusform>
            <numerusform>%Ln headers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln set by the broker and not sent</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%Ln set by the broker and not sent</numerusform>
            <numerusform>%Ln set by the broker and not sent</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::HistoryMessageModel</name>
    <message numerus="yes">
        <source>%Ln attempt(s)</source>
        <translation>
            <numerusform>%Ln attempt</numerusform>
            <numerusform>%Ln attempts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ImportDialog</name>
    <message numerus="yes">
        <source>The file names no source queue for %Ln message(s). All messages go to the destination that you choose.</source>
        <translation>
            <numerusform>The file names no source queue for %Ln message. All messages go to the destination that you choose.</numerusform>
            <numerusform>The file names no source queue for %Ln messages. All messages go to the destination that you choose.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) can be imported.</source>
        <translation>
            <numerusform>%Ln message can be imported.</numerusform>
            <numerusform>%Ln messages can be imported.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::IncidentDialog</name>
    <message numerus="yes">
        <source>%Ln message(s) in %1</source>
        <translation>
            <numerusform>%Ln message in %1</numerusform>
            <numerusform>%Ln messages in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln more failure cause(s) without notes, fixes or runs</source>
        <translation>
            <numerusform>%Ln more failure cause without notes, fixes or runs</numerusform>
            <numerusform>%Ln more failure causes without notes, fixes or runs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::KeysDialog</name>
    <message numerus="yes">
        <source>The limit is %Ln key(s). Remove one first.</source>
        <translation>
            <numerusform>The limit is %Ln key. Remove one first.</numerusform>
            <numerusform>The limit is %Ln keys. Remove one first.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LeftOutModel</name>
    <message numerus="yes">
        <source>and %Ln more message(s)</source>
        <translation>
            <numerusform>and %Ln more message</numerusform>
            <numerusform>and %Ln more messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LetterCopy</name>
    <message numerus="yes">
        <source>%Ln message(s) copied.</source>
        <translation>
            <numerusform>%Ln message copied.</numerusform>
            <numerusform>%Ln messages copied.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln decrypted or oversized payload(s) omitted. Use Export to include them.</source>
        <translation>
            <numerusform>%Ln decrypted or oversized payload omitted. Use Export to include it.</numerusform>
            <numerusform>%Ln decrypted or oversized payloads omitted. Use Export to include them.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LetterHeading</name>
    <message numerus="yes">
        <source>%Ln retry(s)</source>
        <translation>
            <numerusform>%Ln retry</numerusform>
            <numerusform>%Ln retries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln receive(s), including reads</source>
        <translation>
            <numerusform>%Ln receive, including reads</numerusform>
            <numerusform>%Ln receives, including reads</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LetterPane</name>
    <message numerus="yes">
        <source>%Ln message(s) selected</source>
        <translation>
            <numerusform>%Ln message selected</numerusform>
            <numerusform>%Ln messages selected</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LetterTableModel</name>
    <message numerus="yes">
        <source>Failed again after %Ln redrive(s).</source>
        <translation>
            <numerusform>Failed again after %Ln redrive.</numerusform>
            <numerusform>Failed again after %Ln redrives.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ListStatus</name>
    <message numerus="yes">
        <source>%Ln new message(s) (F5)</source>
        <translation>
            <numerusform>%Ln new message (F5)</numerusform>
            <numerusform>%Ln new messages (F5)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln left out: the filtered value is unknown</source>
        <translation>
            <numerusform>%Ln left out: the filtered value is unknown</numerusform>
            <numerusform>%Ln left out: the filtered value is unknown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unreadable row(s) not shown</source>
        <translation>
            <numerusform>%Ln unreadable row not shown</numerusform>
            <numerusform>%Ln unreadable rows not shown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>broker error at row(s) %1</source>
        <translation>
            <numerusform>broker error at row %1</numerusform>
            <numerusform>broker error at rows %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LookupForm</name>
    <message numerus="yes">
        <source>Saved %Ln row(s). Fill in the file, then choose Reload.</source>
        <translation>
            <numerusform>Saved %Ln row. Fill in the file, then choose Reload.</numerusform>
            <numerusform>Saved %Ln rows. Fill in the file, then choose Reload.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The field was not found in %Ln message(s).</source>
        <translation>
            <numerusform>The field was not found in %Ln message.</numerusform>
            <numerusform>The field was not found in %Ln messages.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LossNotice</name>
    <message numerus="yes">
        <source>The broker has probably dropped %Ln message(s) from %1, which could not be saved. Export the list before you refresh it.</source>
        <translation>
            <numerusform>The broker has probably dropped %Ln message from %1, which could not be saved. Export the list before you refresh it.</numerusform>
            <numerusform>The broker has probably dropped %Ln messages from %1, which could not be saved. Export the list before you refresh it.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) left %1 during a read. Check the target of its redrive policy.</source>
        <translation>
            <numerusform>%Ln message left %1 during a read. Check the target of its redrive policy.</numerusform>
            <numerusform>%Ln messages left %1 during a read. Check the target of its redrive policy.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The broker has probably dropped %Ln message(s) from %1 at the delivery limit.</source>
        <translation>
            <numerusform>The broker has probably dropped %Ln message from %1 at the delivery limit.</numerusform>
            <numerusform>The broker has probably dropped %Ln messages from %1 at the delivery limit.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::MaintenanceBar</name>
    <message numerus="yes">
        <source>%Ln message(s) selected.</source>
        <translation>
            <numerusform>%Ln message selected.</numerusform>
            <numerusform>%Ln messages selected.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) with an unfinished action will be kept.</source>
        <translation>
            <numerusform>%Ln message with an unfinished action will be kept.</numerusform>
            <numerusform>%Ln messages with an unfinished action will be kept.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln row(s) to %1.</source>
        <translation>
            <numerusform>Exported %Ln row to %1.</numerusform>
            <numerusform>Exported %Ln rows to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::MessageDiffView</name>
    <message numerus="yes">
        <source>Payload unchanged: sent byte for byte (%Ln byte(s))</source>
        <translation>
            <numerusform>Payload unchanged: sent byte for byte (%Ln byte)</numerusform>
            <numerusform>Payload unchanged: sent byte for byte (%Ln bytes)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::MoveDialog</name>
    <message numerus="yes">
        <source>%Ln message(s) of %1 listed will expire on arrival: older than the destination&apos;s retention period. Export first, or republish instead.</source>
        <translation>
            <numerusform>%Ln message of %1 listed will expire on arrival: older than the destination&apos;s retention period. Export first, or republish instead.</numerusform>
            <numerusform>%Ln messages of %1 listed will expire on arrival: older than the destination&apos;s retention period. Export first, or republish instead.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Expiry could not be checked for %Ln message(s).</source>
        <translation>
            <numerusform>Expiry could not be checked for %Ln message.</numerusform>
            <numerusform>Expiry could not be checked for %Ln messages.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::NextStepController</name>
    <message numerus="yes">
        <source>%Ln message(s) of other queues or consumer groups are not included.</source>
        <translation>
            <numerusform>%Ln message of another queue or consumer group is not included.</numerusform>
            <numerusform>%Ln messages of other queues or consumer groups are not included.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::OverviewModel</name>
    <message numerus="yes">
        <source>%Ln empty queue(s)</source>
        <translation>
            <numerusform>%Ln empty queue</numerusform>
            <numerusform>%Ln empty queues</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::OverviewPage</name>
    <message numerus="yes">
        <source>Read %Ln changed DLQ(s)</source>
        <translation>
            <numerusform>Read %Ln changed DLQ</numerusform>
            <numerusform>Read %Ln changed DLQs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::OverviewTable</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::PayloadPanel</name>
    <message numerus="yes">
        <source>%Ln byte(s) changed, %1 identical</source>
        <translation>
            <numerusform>%Ln byte changed, %1 identical</numerusform>
            <numerusform>%Ln bytes changed, %1 identical</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::PlanController</name>
    <message numerus="yes">
        <source>%Ln unchanged row(s) left out.</source>
        <translation>
            <numerusform>%Ln unchanged row left out.</numerusform>
            <numerusform>%Ln unchanged rows left out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) cannot be applied, and their messages stay:</source>
        <translation>
            <numerusform>%Ln row cannot be applied, and its message stays:</numerusform>
            <numerusform>%Ln rows cannot be applied, and their messages stay:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::PlanReview</name>
    <message numerus="yes">
        <source>%Ln passed by “%1”…</source>
        <translation>
            <numerusform>%Ln passed by “%1”…</numerusform>
            <numerusform>%Ln passed by “%1”…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::PolicySection</name>
    <message numerus="yes">
        <source>Current policy: %1 after %Ln receive(s)</source>
        <translation>
            <numerusform>Current policy: %1 after %Ln receive</numerusform>
            <numerusform>Current policy: %1 after %Ln receives</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::PurgeDialog</name>
    <message numerus="yes">
        <source>The purge takes up to %Ln second(s). During that time, new arrivals may also be deleted and another purge is rejected.</source>
        <translation>
            <numerusform>The purge takes up to %Ln second. During that time, new arrivals may also be deleted and another purge is rejected.</numerusform>
            <numerusform>The purge takes up to %Ln seconds. During that time, new arrivals may also be deleted and another purge is rejected.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Purge %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Purge %Ln message</numerusform>
            <numerusform>&amp;Purge %Ln messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::QueueHeading</name>
    <message numerus="yes">
        <source>%Ln dead letter(s)</source>
        <translation>
            <numerusform>%Ln dead letter</numerusform>
            <numerusform>%Ln dead letters</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::QueueTreeModel</name>
    <message numerus="yes">
        <source>queue(s)</source>
        <comment>follows a number</comment>
        <translation>
            <numerusform>queue</numerusform>
            <numerusform>queues</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ReadConsentDialog</name>
    <message numerus="yes">
        <source>%1: %Ln DLQ(s)</source>
        <translation>
            <numerusform>%1: %Ln DLQ</numerusform>
            <numerusform>%1: %Ln DLQs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ReadNotice</name>
    <message numerus="yes">
        <source>About %Ln more message(s) in this queue could not be retrieved.</source>
        <translation>
            <numerusform>About %Ln more message in this queue could not be retrieved.</numerusform>
            <numerusform>About %Ln more messages in this queue could not be retrieved.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) could not be released. Other consumers have to wait up to %L1 s.</source>
        <translation>
            <numerusform>%Ln message could not be released. Other consumers have to wait up to %L1 s.</numerusform>
            <numerusform>%Ln messages could not be released. Other consumers have to wait up to %L1 s.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) near the delivery limit were replaced with a fresh copy at the end of the queue.</source>
        <translation>
            <numerusform>%Ln message near the delivery limit was replaced with a fresh copy at the end of the queue.</numerusform>
            <numerusform>%Ln messages near the delivery limit were replaced with fresh copies at the end of the queue.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) were saved locally and can be restored from the trash.</source>
        <translation>
            <numerusform>%Ln message was saved locally and can be restored from the trash.</numerusform>
            <numerusform>%Ln messages were saved locally and can be restored from the trash.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Retention removed up to %Ln message(s) during the read.</source>
        <translation>
            <numerusform>Retention removed up to %Ln message during the read.</numerusform>
            <numerusform>Retention removed up to %Ln messages during the read.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::RememberForm</name>
    <message numerus="yes">
        <source>For %Ln cause(s)</source>
        <translation>
            <numerusform>For %Ln cause</numerusform>
            <numerusform>For %Ln causes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln queue(s)</source>
        <translation>
            <numerusform>%Ln queue</numerusform>
            <numerusform>%Ln queues</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ReopenController</name>
    <message numerus="yes">
        <source>Reopen %Ln message(s)</source>
        <translation>
            <numerusform>Reopen %Ln message</numerusform>
            <numerusform>Reopen %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Reopen %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Reopen %Ln message</numerusform>
            <numerusform>&amp;Reopen %Ln messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ResolveBar</name>
    <message numerus="yes">
        <source>%Ln action(s) are incomplete or have an unknown outcome.</source>
        <translation>
            <numerusform>%Ln action is incomplete or has an unknown outcome.</numerusform>
            <numerusform>%Ln actions are incomplete or have an unknown outcome.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::RunMarks</name>
    <message numerus="yes">
        <source>Run started: %Ln message(s)</source>
        <translation>
            <numerusform>Run started: %Ln message</numerusform>
            <numerusform>Run started: %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Run “%1” started: %Ln message(s)</source>
        <translation>
            <numerusform>Run “%1” started: %Ln message</numerusform>
            <numerusform>Run “%1” started: %Ln messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln failed again</source>
        <translation>
            <numerusform>%Ln failed again</numerusform>
            <numerusform>%Ln failed again</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::RunPane</name>
    <message numerus="yes">
        <source>%Ln failed again</source>
        <translation>
            <numerusform>%Ln failed again</numerusform>
            <numerusform>%Ln failed again</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Try for %Ln hour(s)</source>
        <translation>
            <numerusform>Try for %Ln hour</numerusform>
            <numerusform>Try for %Ln hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) were left out.</source>
        <translation>
            <numerusform>%Ln message was left out.</numerusform>
            <numerusform>%Ln messages were left out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The check after the pause left out %Ln message(s).</source>
        <translation>
            <numerusform>The check after the pause left out %Ln message.</numerusform>
            <numerusform>The check after the pause left out %Ln messages.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::RunsController</name>
    <message numerus="yes">
        <source>The stored plan omits %Ln decrypted payload(s). Messages are skipped if their payload is needed for sending.</source>
        <translation>
            <numerusform>The stored plan omits %Ln decrypted payload. The message is skipped if its payload is needed for sending.</numerusform>
            <numerusform>The stored plan omits %Ln decrypted payloads. Those messages are skipped if their payload is needed for sending.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::SamplesView</name>
    <message numerus="yes">
        <source>%Ln sample message(s)</source>
        <translation>
            <numerusform>%Ln sample message</numerusform>
            <numerusform>%Ln sample messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more message(s)</source>
        <translation>
            <numerusform>and %Ln more message</numerusform>
            <numerusform>and %Ln more messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::SchemaSection</name>
    <message numerus="yes">
        <source>Schema inferred from %Ln payload(s).</source>
        <translation>
            <numerusform>Schema inferred from %Ln payload.</numerusform>
            <numerusform>Schema inferred from %Ln payloads.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::SchemaView</name>
    <message numerus="yes">
        <source>%Ln schema violation(s).</source>
        <translation>
            <numerusform>%Ln schema violation.</numerusform>
            <numerusform>%Ln schema violations.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::TeamController</name>
    <message numerus="yes">
        <source>Your team offers %Ln connection(s).</source>
        <translation>
            <numerusform>Your team offers %Ln connection.</numerusform>
            <numerusform>Your team offers %Ln connections.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln of your edit(s) conflict with a colleague&apos;s.</source>
        <translation>
            <numerusform>%Ln of your edits conflicts with a colleague&apos;s.</numerusform>
            <numerusform>%Ln of your edits conflict with a colleague&apos;s.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::TeamDialog</name>
    <message numerus="yes">
        <source>The team does not have %Ln of your change(s) yet.</source>
        <translation>
            <numerusform>The team does not have %Ln of your changes yet.</numerusform>
            <numerusform>The team does not have %Ln of your changes yet.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::TotalsLabel</name>
    <message numerus="yes">
        <source>%Ln action(s) on a whole queue</source>
        <translation>
            <numerusform>%Ln action on a whole queue</numerusform>
            <numerusform>%Ln actions on a whole queue</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::UnlockDialog</name>
    <message numerus="yes">
        <source>&amp;Unlock for %Ln minute(s)</source>
        <translation>
            <numerusform>&amp;Unlock for %Ln minute</numerusform>
            <numerusform>&amp;Unlock for %Ln minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (%2) is read-only to prevent accidental changes. To unlock it for %Ln minute(s), enter its name.</source>
        <translation>
            <numerusform>%1 (%2) is read-only to prevent accidental changes. To unlock it for %Ln minute, enter its name.</numerusform>
            <numerusform>%1 (%2) is read-only to prevent accidental changes. To unlock it for %Ln minutes, enter its name.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 may lead to the same broker as the protected connection %2. To unlock it for %Ln minute(s), enter that connection&apos;s name.</source>
        <translation>
            <numerusform>%1 may lead to the same broker as the protected connection %2. To unlock it for %Ln minute, enter that connection&apos;s name.</numerusform>
            <numerusform>%1 may lead to the same broker as the protected connection %2. To unlock it for %Ln minutes, enter that connection&apos;s name.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::UntimedOffer</name>
    <message numerus="yes">
        <source>No matches in this time range: %Ln message(s) have no failure time.</source>
        <translation>
            <numerusform>No matches in this time range: %Ln message has no failure time.</numerusform>
            <numerusform>No matches in this time range: %Ln messages have no failure time.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Show the last %Ln in queue order</source>
        <translation>
            <numerusform>Show the last %Ln in queue order</numerusform>
            <numerusform>Show the last %Ln in queue order</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::UnwatchedNotice</name>
    <message numerus="yes">
        <source>%Ln alert rule(s) not being evaluated. Not connected: %1.</source>
        <translation>
            <numerusform>%Ln alert rule is not being evaluated. Not connected: %1.</numerusform>
            <numerusform>%Ln alert rules are not being evaluated. Not connected: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::WindowNotice</name>
    <message numerus="yes">
        <source>%Ln action(s) are incomplete or have an unknown outcome.</source>
        <translation>
            <numerusform>%Ln action is incomplete or has an unknown outcome.</numerusform>
            <numerusform>%Ln actions are incomplete or have an unknown outcome.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln run(s) were interrupted.</source>
        <translation>
            <numerusform>%Ln run was interrupted.</numerusform>
            <numerusform>%Ln runs were interrupted.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>pacingtexts</name>
    <message numerus="yes">
        <source>%1 of %Ln message(s) in one step came back to the DLQ.</source>
        <translation>
            <numerusform>%1 of %Ln message in one step came back to the DLQ.</numerusform>
            <numerusform>%1 of %Ln messages in one step came back to the DLQ.</numerusform>
        </translation>
    </message>
</context>
</TS>
