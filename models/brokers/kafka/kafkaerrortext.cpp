// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaerrortext.h"

#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/ledgererrors.h"
#include "brokers/kafka/topiclog.h"
#include "brokers/kafka/transporterrors.h"
#include "base/core/addressmap.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

//! %1 and %2 are the first lines of Error::serverText. Its other lines follow \c what in parentheses.
struct ErrorSentences
{
    QLatin1StringView code;
    const char *what;
    const char *next;
};

constexpr auto errorSentences = std::to_array<ErrorSentences>({
    {clienterror::noTokenUrl, QT_TRANSLATE_NOOP("KafkaErrorText", "OAUTHBEARER with a client ID needs a token URL."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Enter it in the connection settings (option tokenUrl).")},
    {clienterror::badTopicName, QT_TRANSLATE_NOOP("KafkaErrorText", "This is not a topic name."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "A topic name has up to 249 characters: A–Z, a–z, 0–9, hyphens, underscores or periods.")},
    {errors::otherCluster,
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "This connection is bound to cluster %1, but its address leads to cluster %2."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the bootstrap servers, or edit the connection and rebind it.")},
    {errors::badSettings, QT_TRANSLATE_NOOP("KafkaErrorText", "The Kafka client rejected the connection settings."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Edit the connection to correct it.")},
    {errors::hostNotFound, QT_TRANSLATE_NOOP("KafkaErrorText", "The host name of the bootstrap server was not found."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the name, your DNS and your VPN.")},
    {errors::unreachable, QT_TRANSLATE_NOOP("KafkaErrorText", "No Kafka broker can be reached."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the bootstrap servers, their ports and your network.")},
    {errors::advertisedListener,
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "The bootstrap server responds, but the address that it advertises, %1, cannot be reached."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Check your tunnel, proxy and address map, or correct advertised.listeners on the broker.")},
    {errors::wrongProtocol, QT_TRANSLATE_NOOP("KafkaErrorText", "The server closed the connection without a response."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Check the port. If the listener uses TLS, start the address with kafkas://.")},
    {errors::tlsHandshake, QT_TRANSLATE_NOOP("KafkaErrorText", "The TLS handshake failed."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "If the listener has no TLS, use kafka://. If it requires a client certificate, check yours.")},
    {errors::tlsUntrusted,
     QT_TRANSLATE_NOOP("KafkaErrorText", "The broker's certificate is not trusted, or has expired."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Set the cluster's CA certificate on the Network tab, or with --ca-file.")},
    {errors::tlsHostName, QT_TRANSLATE_NOOP("KafkaErrorText", "The broker's certificate is for another host name."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Use a name from the certificate, as the bootstrap server and in advertised.listeners. For a "
                       "forwarded port, keep the real name and use the address map.")},
    {errors::saslRequired,
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "The broker closed the connection, probably because it requires a SASL login."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Choose the authentication and the SASL mechanism of this listener.")},
    {errors::loginRefused, QT_TRANSLATE_NOOP("KafkaErrorText", "The broker rejected the credentials."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check them, and the SASL mechanism for which they were created.")},
    {errors::mechanism, QT_TRANSLATE_NOOP("KafkaErrorText", "The listener does not offer this SASL mechanism."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Choose another mechanism (option saslMechanism), or no authentication.")},
    {errors::tokenFailed, QT_TRANSLATE_NOOP("KafkaErrorText", "The identity provider issued no token."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the token URL, the client ID, the client secret and the scope.")},
    {errors::noRegion, QT_TRANSLATE_NOOP("KafkaErrorText", "MSK IAM needs an AWS region, and the host name has none."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Enter the region on the Advanced tab, or with --region.")},
    {errors::timeout, QT_TRANSLATE_NOOP("KafkaErrorText", "Kafka did not respond in time."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the cluster, then try again.")},
    {errors::quota, QT_TRANSLATE_NOOP("KafkaErrorText", "A client quota has blocked this read for two minutes."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Ask for a higher consumer_byte_rate. By default, Kafka never sends a record batch that is "
                       "larger than about ten seconds of the quota.")},
    {errors::topicDenied, QT_TRANSLATE_NOOP("KafkaErrorText", "An ACL denies access to the topic."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Ask for Read on the topic to read it, or Write to send to it. Sending to Kafka before 2.8 also "
                       "needs IdempotentWrite on the cluster, and to MSK with IAM, WriteDataIdempotently.")},
    {errors::groupDenied, QT_TRANSLATE_NOOP("KafkaErrorText", "An ACL denies access to the consumer group."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Ask for Describe on the group.")},
    {errors::clusterDenied, QT_TRANSLATE_NOOP("KafkaErrorText", "An ACL denies this operation on the cluster."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Ask for Describe on the cluster. To send to Kafka before 2.8, also ask for IdempotentWrite.")},
    {errors::noTopic, QT_TRANSLATE_NOOP("KafkaErrorText", "The topic does not exist."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the name. Topics are never created automatically.")},
    {errors::noPartition, QT_TRANSLATE_NOOP("KafkaErrorText", "The partition does not exist."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Choose an existing partition, or name the topic without one to partition by key.")},
    {errors::unsupported, QT_TRANSLATE_NOOP("KafkaErrorText", "This broker does not support the request."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "It needs a newer Kafka version.")},
    {errors::unavailable,
     QT_TRANSLATE_NOOP("KafkaErrorText", "A partition has no leader, or too few replicas in sync."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the cluster, then try again.")},
    {errors::refused, QT_TRANSLATE_NOOP("KafkaErrorText", "Kafka refused the request."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "See the broker's log for details.")},
    {errors::corrupt, QT_TRANSLATE_NOOP("KafkaErrorText", "A record batch is corrupt, or uses an unknown compression."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Try again. If it persists, check the broker's log, or read a time range without that batch.")},
    {errors::truncated,
     QT_TRANSLATE_NOOP("KafkaErrorText", "The partition was truncated or recreated during the read."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Refresh the list.")},
    {errors::recreatedInRead,
     QT_TRANSLATE_NOOP("KafkaErrorText", "The topic %1 was deleted and created again during the read."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Refresh the list.")},
    {errors::recordTooLarge, QT_TRANSLATE_NOOP("KafkaErrorText", "The broker rejected the record as too large."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Shorten the payload or the headers, or raise max.message.bytes of the topic.")},
    {errors::invalidRecord, QT_TRANSLATE_NOOP("KafkaErrorText", "The broker rejected the record as invalid."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "A compacted topic needs a key, and a topic may limit how old a kept timestamp can be.")},
    {senderror::noTopic, QT_TRANSLATE_NOOP("KafkaErrorText", "The destination topic %1 does not exist."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Create it, or choose another destination.")},
    {senderror::noPartition, QT_TRANSLATE_NOOP("KafkaErrorText", "The topic %1 does not have this partition."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Choose an existing partition, or name the topic without one to partition by key.")},
    {senderror::internal, QT_TRANSLATE_NOOP("KafkaErrorText", "%1 is one of Kafka's internal topics."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Choose another destination.")},
    {senderror::needsKey, QT_TRANSLATE_NOOP("KafkaErrorText", "The topic %1 is compacted, and the record has no key."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Add the row record.key in the header editor, or choose another topic.")},
    {senderror::tooLarge, QT_TRANSLATE_NOOP("KafkaErrorText", "The record is larger than the topic %1 allows."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Shorten the payload or the headers, or raise max.message.bytes of the topic.")},
    {ledgererror::noJournal,
     QT_TRANSLATE_NOOP("KafkaErrorText", "Without the journal, the handled state of records is unknown."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check that the journal can be opened, then reconnect.")},
    {ledgererror::notARecord, QT_TRANSLATE_NOOP("KafkaErrorText", "The message is not a record of the topic %1."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Select it again in the list.")},
    {ledgererror::recordGone,
     QT_TRANSLATE_NOOP("KafkaErrorText", "The record is no longer in %1: it expired, or the topic was deleted."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Refresh the list.")},
    {ledgererror::missing, QT_TRANSLATE_NOOP("KafkaErrorText", "The shared ledger topic %1 does not exist."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Create it: kafka-topics.sh --bootstrap-server HOST:PORT --create --topic %1 --partitions 1 "
                       "--config cleanup.policy=compact")},
    {ledgererror::notCompacted,
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "The shared ledger topic %1 is not known to be compacted, so it could lose marks."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Set its cleanup.policy to compact alone.")},
    {ledgererror::denied, QT_TRANSLATE_NOOP("KafkaErrorText", "An ACL denies access to the shared ledger topic %1."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Ask for Read and DescribeConfigs on it, and for Write to redrive or discard.")},
    {ledgererror::unreachable, QT_TRANSLATE_NOOP("KafkaErrorText", "The shared ledger topic %1 cannot be reached."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Check the cluster, then try again.")},
    {ledgererror::incomplete,
     QT_TRANSLATE_NOOP("KafkaErrorText", "An open transaction or a deletion hides part of the shared ledger topic %1."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Try again. If it persists, check what else writes to that topic.")},
    {ledgererror::replaced,
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "The shared ledger topic %1 was recreated or truncated, and its marks are lost."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Reconnect. Records that were handled will show as open.")},
    {ledgererror::unreadable,
     QT_TRANSLATE_NOOP("KafkaErrorText", "The shared ledger topic %1 has a record that cannot be read."),
     QT_TRANSLATE_NOOP("KafkaErrorText",
                       "Check the topic name. If it is right, write a tombstone for that record's key.")},
    {ledgererror::newer,
     QT_TRANSLATE_NOOP("KafkaErrorText", "A newer version of this program has written to the shared ledger topic %1."),
     QT_TRANSLATE_NOOP("KafkaErrorText", "Upgrade this program.")},
});

} // namespace

QString topicNameRule()
{
    const auto *const found = std::ranges::find(errorSentences, clienterror::badTopicName, &ErrorSentences::code);
    return QCoreApplication::translate("KafkaErrorText", found->next);
}

std::optional<BrokerDescriptor::Explanation> explainKafkaError(const Error &error, BrokerDescriptor::Escape escape)
{
    const auto *const found = std::ranges::find(errorSentences, error.code, &ErrorSentences::code);
    // The general text for an unknown outcome warns against retrying.
    if (found == errorSentences.end() || error.mayHaveHappened)
        return std::nullopt;
    QString what = QCoreApplication::translate("KafkaErrorText", found->what);
    QString next = QCoreApplication::translate("KafkaErrorText", found->next);
    Error bare = error;
    const QString mapping = takeSuggestedMapping(bare);
    const auto line = [&](int number) { return escape(bare.serverText.section(u'\n', number, number)); };
    const QString first = line(0);
    int named = int(what.contains("%1"_L1)) + int(what.contains("%2"_L1));
    if (error.code == errors::otherCluster && !line(2).isEmpty()) {
        what = QCoreApplication::translate(
                   "KafkaErrorText",
                   "Cluster %1 advertises the address %3, which leads to cluster %2 from this computer.")
                   .arg(first, line(1), line(2));
        next = QCoreApplication::translate("KafkaErrorText", "Check your forwarded ports and the address map.");
        named = 3;
    } else if (named == 2) {
        what = what.arg(first, line(1));
    } else if (named == 1) {
        what = what.arg(first);
    }
    if (const QString details = bare.serverText.section(u'\n', named).simplified(); !details.isEmpty())
        what += " ("_L1 + escape(details) + u')';
    if (next.contains("%1"_L1))
        next = next.arg(first);
    if (!mapping.isEmpty())
        next += u' '
            + QCoreApplication::translate(
                  "KafkaErrorText",
                  "With one forwarded port for each broker, add this to the address map (option addressMap): %1")
                  .arg(escape(mapping));
    return BrokerDescriptor::Explanation{what, next};
}

} // namespace dlo::kafka
