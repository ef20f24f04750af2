// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/queuesoutput.h"

#include "brokers/endpointoptions.h"
#include "command/counted.h"
#include "command/queuecheck.h"
#include "views/common/text/sentences.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! One warning for each kind of error, which explains the dashes.
void warnOfUnread(CommandContext &context, const QMap<QString, Error> &errors)
{
    std::map<ErrorKind, QStringList> byKind;
    for (const auto &[queue, error] : errors.asKeyValueRange())
        byKind[error.kind] += queue;
    for (const auto &[kind, queues] : byKind) {
        context.out().warn(u"queues-unread"_s,
                           u"Could not read the counts and redrive policy of %1 (%2). %3"_s.arg(
                               counted(queues.size(), u"queue", u"queues"), firstNames(queues),
                               sentences::ofError(errors.value(queues.first())).what));
    }
}

//! The same where dead letters are kept with their queue.
void warnOfUncountedQueues(CommandContext &context, const QMap<QString, Error> &errors)
{
    std::map<QString, QStringList> byCode;
    for (const auto &[queue, error] : errors.asKeyValueRange())
        byCode[error.code.text()] += queue;
    for (const auto &[code, queues] : byCode) {
        const auto why = sentences::ofError(errors.value(queues.first()));
        context.out().warn(u"queues-unread"_s,
                           u"The depth of %1 is unknown. %2 %3"_s.arg(firstNames(queues), why.what, why.next));
    }
}

} // namespace

QCoro::Task<std::expected<QueueSelection, ExitCode>> queuesOfArguments(CommandContext *context,
                                                                       CommandConnection *connection)
{
    Broker &broker = *connection->broker;
    // A broker with a poller reports which permission is missing, and can look a queue up by name.
    const bool readsEachQueue = broker.poller() != nullptr;
    const Permission able = broker.info().capabilities.can(Ability::ListQueues);
    const bool listsMarks = able.reason == Reason::NoManagementApi && !broker.deadLetterMarks().isEmpty();
    if (!able && !readsEachQueue && !listsMarks && !connection->profile.options.contains(queuesOption))
        co_return std::unexpected(refuse(*context, able));
    const bool wasReported = broker.info().listGap().has_value(); // when the connection was opened
    auto selection = co_await selectQueues(&broker, context->arguments().words);
    if (!selection && !able && readsEachQueue && selection.error().kind == ErrorKind::Forbidden) {
        const auto why = sentences::ofError(selection.error());
        co_return std::unexpected(
            context->out().fail(ExitCode::Credential, why.what + u' ' + why.next, {.code = u"not-able"_s}));
    }
    if (!selection)
        co_return std::unexpected(context->out().fail(selection.error()));
    auto errors = broker.lookupErrors();
    if (!selection->terms.empty())
        errors.removeIf([&](const QMap<QString, Error>::iterator &entry) {
            return !std::ranges::contains(selection->queues, entry.key(), &Queue::name);
        });
    if (broker.info().capabilities.deadLetterQueues)
        warnOfUnread(*context, errors);
    else
        warnOfUncountedQueues(*context, errors);
    if (const Limitation *outage = broker.info().outage(); outage && selection->listGap && !wasReported)
        context->out().warn(outage->effect.code, sentences::ofLimitation(*outage).what);
    co_return *std::move(selection);
}

ExitCode reportUnmatched(CommandOutput &out, const QueueSelection &selection)
{
    QStringList unmatched;
    for (const QueueSelection::Term &term : selection.terms) {
        if (term.queues.isEmpty())
            unmatched += u'"' + term.text + u'"';
    }
    if (unmatched.isEmpty())
        return ExitCode::Done;
    if (selection.listGap)
        return out.fail(*selection.listGap);
    return out.fail(ExitCode::NotFound, u"The broker has no queue %1."_s.arg(unmatched.join(u" or "_s)),
                    {.code = codeName(ErrorCode::NoQueue)});
}

} // namespace dlo
