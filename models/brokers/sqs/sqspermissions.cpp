// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqspermissions.h"

#include "brokers/jsonread.h"
#include "brokers/sqs/sqsqueues.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

struct SqsPermissions
{
    Q_DECLARE_TR_FUNCTIONS(SqsPermissions)
};

//! A batch call needs the permission of the single call. AWS writes actions in lower case in its messages.
QString iamAction(QString call)
{
    if (call.endsWith("Batch"_L1, Qt::CaseInsensitive))
        call.chop(5);
    for (const char *known :
         {operation::listQueues, operation::getQueueUrl, operation::getQueueAttributes, operation::setQueueAttributes,
          operation::listDeadLetterSourceQueues, operation::receiveMessage, "ChangeMessageVisibility",
          operation::sendMessage, operation::deleteMessage, operation::purgeQueue, operation::startMessageMoveTask,
          operation::listMessageMoveTasks, operation::cancelMessageMoveTask}) {
        if (call.compare(QLatin1StringView(known), Qt::CaseInsensitive) == 0)
            return u"sqs:"_s + QLatin1StringView(known);
    }
    return u"sqs:"_s + call;
}

QString queueOfCall(const QByteArray &call, const QString &queueUrl, const QByteArray &body)
{
    if (call != operation::getQueueUrl)
        return nameOfUrl(queueUrl);
    const auto request = jsonread::JsonAnswer::read(body);
    return request ? jsonread::JsonMembers(request->root()).text("QueueName").value_or(QString()) : QString();
}

} // namespace

Error namePermission(Error error, const QByteArray &operation, const QString &queueUrl, const QByteArray &requestBody)
{
    if (error.kind != ErrorKind::Forbidden || !error.code.brokerCode().contains("AccessDenied"_L1))
        return error;
    static const QRegularExpression stated(
        uR"(not authorized to perform:? (sqs|kms):(\w{1,64})(?: on (?:resource: )?arn:[\w-]+:sqs:[\w-]*:\d*:([\w-]+(?:\.fifo)?))?)"_s);
    const auto match = stated.match(error.serverText);
    QString action = iamAction(match.hasMatch() ? match.captured(2) : QString::fromLatin1(operation));
    if (match.capturedView(1) == u"kms")
        action = u"kms:"_s + match.captured(2);
    else if (error.code.brokerCode().startsWith("kms"_L1, Qt::CaseInsensitive))
        action = operation.startsWith(operation::sendMessage) ? u"kms:GenerateDataKey"_s : u"kms:Decrypt"_s;
    const QString queue = match.hasCaptured(3) ? match.captured(3) : queueOfCall(operation, queueUrl, requestBody);
    const QString permission = isQueueName(queue) ? QString(action + u' ' + queue) : action;
    error.serverText = QString(permission + u'\n' + error.serverText).left(Error::maxServerText);
    return error;
}

std::optional<BrokerDescriptor::Explanation> explainDenial(const Error &error, BrokerDescriptor::Escape escape)
{
    static const QRegularExpression firstLine(uR"(\A((sqs|kms):\w+)(?: ([\w.-]+))?\n)"_s);
    const auto match = firstLine.match(error.serverText);
    if (error.kind != ErrorKind::Forbidden || !match.hasMatch())
        return std::nullopt;
    const QString action = escape(match.captured(1));
    const QString queue = escape(match.captured(3));
    const bool ofKey = match.capturedView(2) == u"kms";
    QString what = SqsPermissions::tr("The credentials lack the permission %1.").arg(action);
    if (!queue.isEmpty()) {
        what = ofKey ? SqsPermissions::tr("The credentials lack the permission %1 on the KMS key of queue “%2”.")
                           .arg(action, queue)
                     : SqsPermissions::tr("The credentials lack the permission %1 on queue “%2”.").arg(action, queue);
    }
    // The message says which policy denies it.
    constexpr qsizetype longestResponse = 400;
    if (const QString said = error.serverText.mid(match.capturedEnd()).simplified(); !said.isEmpty())
        what = SqsPermissions::tr("%1 Response: “%2”").arg(what, escape(said.left(longestResponse)));
    if (match.capturedView(1) == u"sqs:ListQueues")
        return {{what, SqsPermissions::tr("Allow it in the IAM policy, or add the queues to the connection by name.")}};
    return {{what,
             ofKey ? SqsPermissions::tr("Allow it in the IAM policy and the key policy.")
                   : SqsPermissions::tr("Allow it in the IAM policy or the queue policy.")}};
}

} // namespace dlo::sqs
