// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/draft/draftcompletion.h"

#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/paceoptions.h"
#include "command/stoponinterrupt.h"
#include "payload/chain/queuedecoders.h"
#include "session/brokerkey.h"
#include "views/common/text/drafttexts.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

void reportFixScope(CommandOutput &out, const PlanDraft &draft)
{
    const PlanScope &scope = *draft.scope();
    const PlannedLetters &selected = draft.selected().letters;
    const qsizetype matched = scope.ofCause - std::ssize(scope.leftOut) - scope.unchanged;
    QString text = u"The fix matches %1 of %2%3."_s.arg(
        QString::number(matched), counted(scope.ofCause, u"message", u"messages"),
        draft.choices().cause ? u" with its failure cause"_s : QString());
    if (scope.unchanged > 0)
        text += u" The plan also has %1, unchanged."_s.arg(
            counted(scope.unchanged, u"message that looks valid", u"messages that look valid"));
    if (scope.spared > 0)
        text += u" It leaves out %1, for a plain redrive."_s.arg(
            counted(scope.spared, u"message that looks valid", u"messages that look valid"));
    QStringList groups;
    for (size_t row = 0; row < scope.letters.size(); ++row) {
        const QString group = scope.letters.visit(row, [](const auto &letter) { return letter.failedGroup(); });
        if (!groups.contains(group))
            groups += group;
    }
    if (groups.size() > 1)
        text += u" They are in the consumer groups %1; use --group for only one."_s.arg(groups.join(", "_L1));
    JsonRecord json;
    json.number("matched", matched).number("ofCause", scope.ofCause).number("read", std::ssize(selected));
    json.number("stillInvalid", std::ssize(scope.stillInvalid));
    if (!scope.stillInvalid.empty())
        out.warn(u"still-invalid"_s,
                 u"Left out %1 that would still break the rule. The first is %2."_s.arg(
                     counted(std::ssize(scope.stillInvalid), u"message", u"messages"),
                     selected.key(scope.stillInvalid.front()).rowId));
    if (matched == 0)
        out.warn(u"fix-no-match"_s, text);
    else
        out.note(text, json.takeAs("fix"));
}

void reportRepeatedMessages(CommandOutput &out, const PlanDraft &draft)
{
    const QString text = counted(repeatedMessages(draft), u"dead letter belongs", u"dead letters belong")
        + u" to a message that is already selected: it failed twice, or in another consumer group. "_s;
    if (!draft.wouldCopyTwice())
        return out.remark(
            u"same-message"_s,
            text + u"Deleting one consumer group's dead letter also deletes the others, which are reported as gone."_s);
    out.warn(u"same-message"_s,
             text + u"Each dead letter produces its own copy, and every consumer group receives every copy"_s
                 + (draft.choices().sendsAllCopies
                        ? u"."_s
                        : u", so only one dead letter of each message is included. The others are not sent. Use "
                          "--all-copies to include them all."_s));
}

} // namespace

PlanConnection planConnectionOf(const CommandConnection &connection)
{
    const ConnectionProfile &profile = connection.profile;
    return {brokerKey(profile), profile.name, profile.url, connection.broker->info()};
}

qsizetype repeatedMessages(const PlanDraft &draft)
{
    const bool matters = draft.action() != RedriveAction::Remove || draft.can().removal != RemovalReach::RowOnly;
    return matters ? draft.scope()->totals.ofSameMessage : 0;
}

QCoro::Task<> completeDraft(CommandContext *context, Broker *broker, PlanDraft *draft)
{
    co_await draft->complete(broker, stopOnInterrupt(context));
    PlanChoices choices = draft->choices();
    const RunOptions pace = choices.pace.value_or(draft->defaultPace());
    choices.pace = paceoptions::apply(context->arguments(), pace).value_or(pace); // checked with the other options
    draft->setChoices(choices);
    if (choices.onlyRepaired)
        reportFixScope(context->out(), *draft);
    if (const auto to = draft->destination(); to && !choices.to)
        context->out().note(
            u"The destination is \"%1\", the only source of \"%2\"."_s.arg(to->queue, draft->letters().anyKey().queue));
    if (repeatedMessages(*draft) > 0)
        reportRepeatedMessages(context->out(), *draft);
}

void noteKeptOriginals(CommandOutput &out, const PlanDraft &draft)
{
    if (draft.deletesLiveMessages() && !draft.choices().keepsOriginals)
        out.note(drafttexts::liveMessages() + u" So the originals are kept, unless you use --delete-original."_s);
    else if (draft.action() == RedriveAction::Republish && draft.keepsOriginals() && !draft.choices().keepsOriginals)
        out.warn(u"originals-kept"_s,
                 u"This connection cannot delete dead letters, so the originals stay in the DLQ."_s);
}

ExitCode checkSchemaIds(CommandOutput &out, const SavedPlan &plan, const Broker *broker)
{
    const auto hasChange = [](const auto &of) { return of.change != Change(); };
    const auto chain
        = (!hasChange(plan.head) && std::ranges::none_of(plan.head.parts.all, hasChange)) || plan.letters.empty()
        ? nullptr
        : MessageDecoder::of(broker).chainOf(plan.letters[0]);
    const QString conflict = chain ? chain->schemaConflict() : QString();
    return conflict.isEmpty()
        ? ExitCode::Done
        : out.fail(ExitCode::Refused, conflict + u" Use `decoders --schema-id`."_s, {.code = u"several-schemas"_s});
}

} // namespace dlo
