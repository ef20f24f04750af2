// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/planfixes.h"
#include "content/chain/queuedecoders.h"
#include "command/acceptedmapping.h"
#include "redrive/preflight/frameworkcheck.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/fixescommand.h"
#include "command/paceoptions.h"
#include "command/planoutput.h"
#include "command/preflightoutput.h"
#include "command/queuecheck.h"
#include "command/readwarnings.h"
#include "command/rewritewarning.h"
#include "command/stoponinterrupt.h"
#include "core/typedvalue.h"
#include "journal/entries/journalrow.h"
#include "session/brokerkey.h"
#include "brokers/queueroles.h"
#include "command/changefile.h"
#include "plan/changescope.h"
#include "plan/runlauncher.h"
#include "views/text/preflightsentences.h"
#include "redrive/plantotals.h"
#include "redrive/preconditions.h"
#include "command/copyoptions.h"
#include "redrive/preflight/overtakecheck.h"
#include "redrive/selection.h"
#include "app/command/valueoptions.h"
#include "command/letterfilter.h"
#include "command/samemessage.h"
#include "redrive/preflight/preflightreport.h"
#include "redrive/preflight/recentredrives.h"
#include "plan/planwriter.h"
#include "session/savedfixesfile.h"

#include <QCoreApplication>
#include <QCoroFuture>
#include <QtConcurrentRun>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::array actions{RedriveAction::Replay, RedriveAction::Republish, RedriveAction::Remove,
                             RedriveAction::Push};
constexpr std::array changeOptions{"change"_L1, "json-patch"_L1, "merge-patch"_L1,
                                   "fix"_L1,    "lookup"_L1,     "edited-export"_L1};

QString noSuchLetterText(const QString &queue, const QString &id, const LetterFilter &filter)
{
    QString text = u"Queue \"%1\" has no dead letter with ID \"%2\""_s.arg(queue, id);
    text += filter.line().isEmpty() ? u"."_s : u" that matches the filter."_s;
    if (typedvalue::unwrapped(id) != id)
        text += u" The ID has quotes, white space or invisible characters."_s;
    return text;
}

//! Counts what \a rules do to the messages that \a plan would publish. For a worker.
PreflightReport countRepublished(const RedrivePlan &plan, const RepublishRules &rules, const std::stop_token &stop)
{
    PreflightReport report;
    for (std::size_t row = 0; plan.pushes() && row < plan.letters.size() && !stop.stop_requested(); ++row) {
        if (const auto request = plan.requestFor(plan.letters[row], rules))
            report.republished.add(rules.messageOf(*request), request->destination().queue);
        else if (request.error().code == VerdictCode::DoesNotApply)
            ++report.refusals[request.error()];
    }
    FrameworkCheck::proposeMapping(report, plan, rules, stop);
    return report;
}

//! For a plan without a change. Reading its messages has recorded the repeat failures among them.
QCoro::Task<> warnOfRecentFailures(CommandContext *context, Broker *broker, const SavedPlan *plan)
{
    const auto history = context->historyOf(*broker);
    RecentRedrives::Query query{.broker = history.second,
                                .rules = RepublishRules::of(broker),
                                .letters = plan->letters,
                                .now = QDateTime::currentMSecsSinceEpoch()};
    for (quint32 row = 0; const DeadLetter &letter : plan->letters) {
        if (knownRedrives(letter) > 0)
            query.redriven.insert(row);
        query.unchanged[plan->head.to.value_or(letter.home()).queue].push_back(row++);
    }
    const RecentRedrives recent = co_await RecentRedrives::read(history.first, std::move(query));
    Findings findings;
    recent.describe(findings);
    for (const Finding &finding : findings)
        preflightoutput::show(context->out(), finding);
}

//! \a others: the first messages of the queue, as far as they were read. They show its Base64 style.
QCoro::Task<> markChange(CommandContext *context, Broker *broker, SavedPlan *plan, std::vector<DeadLetter> others)
{
    Change &change = plan->head.change;
    if (change == Change() || plan->letters.empty())
        co_return;
    const auto survey = [&, rules = RepublishRules::of(broker)] {
        for (const DeadLetter &letter : others)
            rules.decoder().learnSpelling(letter);
        return DecoderUse::of(plan->letters, rules);
    };
    auto surveying = QtConcurrent::run(survey);
    DecoderUse use = co_await qCoro(surveying).takeResult();
    const bool hasReadQueue
        = !context->arguments().has(u"id"_s) || broker->info().capabilities.reading != ReadEffect::None;
    if (!hasReadQueue && broker->decoders()->usesBase64(plan->letters[0].address.queue)) {
        others = (co_await readSample(context, broker, SpellingSurvey::sampleSize)).value_or(std::vector<DeadLetter>());
        surveying = QtConcurrent::run(survey);
        use = co_await qCoro(surveying).takeResult();
    }
    // The keys and values of a lookup are those of the payloads, and as secret.
    change = change.marked(use.mayDecrypt && change.specification().has<step::Lookup>(), use.hasQueueDecoders,
                           use.spelling);
}

//! Only a plan sees all of its messages before any is changed.
ExitCode checkSchemaIds(CommandOutput &out, const SavedPlan &plan, const RepublishRules &rules)
{
    const auto chain
        = plan.head.change == Change() || plan.letters.empty() ? nullptr : rules.decoder().chainOf(plan.letters[0]);
    const QString conflict = chain ? chain->schemaConflict() : QString();
    return conflict.isEmpty()
        ? ExitCode::Done
        : out.fail(ExitCode::Refused, conflict + u" Use `decoders --schema-id`."_s, {.code = u"several-schemas"_s});
}

Overtaking overtakes(const PlannedLetters &planned, const std::vector<DeadLetter> &listed, const Capabilities &can)
{
    if (listed.size() <= planned.size())
        return {};
    const Selection selection(planned);
    OvertakeCheck check(RedriveLanes::orderOf(can));
    for (const DeadLetter &letter : listed) {
        if (const auto row = selection.rowOf(letter.key()))
            check.addSent(letter, row);
        else
            check.addLeft(letter);
    }
    return check.result(planned);
}

//! --passed-by
QCoro::Task<ExitCode> keepPassed(CommandContext *context, Broker *broker, std::vector<DeadLetter> *letters)
{
    if (!context->arguments().has(u"passed-by"_s))
        co_return ExitCode::Done;
    const QString name = context->arguments().value(u"passed-by"_s);
    const QString queue = context->arguments().words.constFirst();
    const auto groups = co_await broker->groups();
    if (!groups)
        co_return context->out().fail(groups.error());
    const auto group = std::ranges::find_if(*groups, [&](const ConsumerGroup &each) {
        return each.name == name && each.queue == queue && !each.committed.isEmpty();
    });
    if (group == groups->end())
        co_return context->out().fail(ExitCode::NotFound,
                                      u"No consumer group \"%1\" has committed offsets for \"%2\"."_s.arg(name, queue),
                                      {.code = u"unknown-group"_s});
    std::erase_if(*letters, [&group](const DeadLetter &letter) { return !hasPassed(*group, letter); });
    co_return ExitCode::Done;
}

QString checkLimit(const QString &value)
{
    return typedvalue::count(value) > 0 ? QString() : u"a number, 1 or greater"_s;
}

bool listsOldestFirst(const Capabilities &can)
{
    return can.deadLetterQueues && !can.newestFirst;
}

//! --limit. The oldest are kept, so that none of them overtakes a message that stays.
void keepOldest(const CommandArguments &arguments, const Capabilities &can, std::vector<DeadLetter> &letters)
{
    const qint64 limit = typedvalue::count(arguments.value(u"limit"_s)).value_or(std::ssize(letters));
    if (const qint64 surplus = std::ssize(letters) - limit; surplus > 0) {
        const auto first = listsOldestFirst(can) ? letters.end() - surplus : letters.begin();
        letters.erase(first, first + surplus);
    }
}

struct PlanListing
{
    std::vector<DeadLetter> letters; //!< all that were read, without their content
    std::vector<DeadLetter> sample; //!< the first of them, whole
    bool lacksSome = false; //!< the broker did not hand out all that were asked for
};

//! Sets \a savedFix if the change is that of --fix.
std::expected<Change, ExitCode> wantedChange(CommandContext *context, std::optional<SavedFix> &savedFix)
{
    QString given;
    for (const auto option : changeOptions) {
        if (!context->arguments().has(option))
            continue;
        if (!given.isEmpty())
            return std::unexpected(context->out().failUsage(u"--%1 and --%2 cannot be combined."_s.arg(given, option)));
        given = option;
    }
    if (const ExitCode checked = checkValueOptions(*context); checked != ExitCode::Done)
        return std::unexpected(checked);
    if (given == "edited-export"_L1 && context->arguments().has(u"convert"_s))
        return std::unexpected(context->out().failUsage(u"--edited-export and --convert cannot be combined."_s));
    if (given == "edited-export"_L1) // filled in once the messages are read
        return *Change::of({.steps = {step::Payloads()}});
    if (given.isEmpty())
        return Change();
    if (given == "lookup"_L1)
        return readLookup(*context);
    if (given != "fix"_L1)
        return readChangeFile(*context, given);
    const auto fix = savedFixNamed(*context, context->arguments().value(given));
    if (!fix)
        return std::unexpected(fix.error());
    savedFix = *fix;
    return fix->change;
}

std::expected<PlanHead, ExitCode> wantedHead(CommandContext *context, std::optional<SavedFix> &savedFix)
{
    const auto usage = [context](const QString &text) { return std::unexpected(context->out().failUsage(text)); };
    PlanHead head;
    QString named = context->arguments().value(u"action"_s);
    if (named == "delete"_L1 || named == "discard"_L1)
        named = u"remove"_s;
    else if (!context->arguments().has(u"action"_s)
             && (context->arguments().has(u"fix"_s) || context->arguments().has(u"edited-export"_s)))
        named = u"republish"_s;
    const auto action = std::ranges::find(actions, named, [](RedriveAction each) { return journalrow::nameOf(each); });
    if (action == actions.end())
        return usage(u"--action must be replay, republish, delete or push."_s);
    head.action = *action;
    head.reason = context->arguments().value(u"reason"_s);
    if (head.action == RedriveAction::Remove && head.reason.trimmed().isEmpty())
        return usage(u"--action %1 requires --reason."_s.arg(context->arguments().value(u"action"_s)));
    const auto change = wantedChange(context, savedFix).and_then(std::bind_front(withConversions, std::ref(*context)));
    if (!change)
        return std::unexpected(change.error());
    head.change = *change;
    const bool pushes = head.action == RedriveAction::Republish || head.action == RedriveAction::Push;
    if (!pushes && head.change != Change())
        return usage(u"A payload change requires --action republish or push."_s);
    if (context->arguments().has(u"only-repaired"_s) && head.change.isNone())
        return usage(u"--only-repaired requires a payload change."_s);
    if (context->arguments().has(u"keep-original"_s) && head.action != RedriveAction::Republish)
        return usage(u"--keep-original requires --action republish."_s);
    head.removeOriginal
        = pushes ? head.action == RedriveAction::Republish && !context->arguments().has(u"keep-original"_s) : true;
    const Destination to{.queue = context->arguments().value(u"to-queue"_s),
                         .partition = context->arguments().value(u"to-partition"_s)};
    if (to.queue.isEmpty() && !to.partition.isEmpty())
        return usage(u"--to-partition requires --to-queue."_s);
    if (!to.queue.isEmpty() && head.action == RedriveAction::Remove)
        return usage(u"--to-queue cannot be combined with --action %1."_s.arg(context->arguments().value(u"action"_s)));
    if (!to.queue.isEmpty())
        head.to = to;
    if (const auto applied = paceoptions::apply(context->arguments(), head); !applied)
        return usage(applied.error());
    head.name
        = savedFix && !context->arguments().has(u"name"_s) ? savedFix->name : context->arguments().value(u"name"_s);
    return head;
}

QCoro::Task<std::expected<std::vector<DeadLetter>, ExitCode>> lettersToPlan(CommandContext *context, Broker *broker,
                                                                            LetterFilter *filter,
                                                                            std::optional<SavedFix> savedFix,
                                                                            PlanListing *listing)
{
    const QString queue = context->arguments().words.constFirst();
    const auto ids = context->arguments().values(u"id"_s);
    QSet<QString> missing(ids.begin(), ids.end());
    QSet<QString> unseen = missing;
    LetterQuery query = queryOf(context->arguments(), broker->clock());
    // With a weak identity, only the whole queue shows whether a message is still unique.
    const bool mayStop = !ids.isEmpty() && broker->info().capabilities.identity == Identity::Strong;
    if (mayStop && ids.size() == 1)
        query.onlyRow = ids.constFirst();
    LetterStream stream(*context, *broker, query, ReadAhead::Allowed);
    if (savedFix && savedFix->queue != stream.query().queue)
        co_return std::unexpected(context->out().fail(
            ExitCode::Usage,
            u"The fix \"%1\" was saved for queue \"%2\", not \"%3\"."_s.arg(savedFix->name, savedFix->queue, queue),
            {.code = u"fix-other-queue"_s}));
    // Elsewhere a run reads the queue, and finds out by itself what it overtakes.
    stream.setObserver(
        [listing, keepsAll = broker->info().capabilities.reading != ReadEffect::None](const DeadLetter &letter) {
            if (listing->sample.size() < SpellingSurvey::sampleSize)
                listing->sample.push_back(letter);
            if (keepsAll) {
                DeadLetter &kept = listing->letters.emplace_back(letter);
                kept.payload = {};
                kept.headers = std::vector<Header>();
            }
        });
    if (const auto limit = typedvalue::count(context->arguments().value(u"limit"_s)); limit
        && listsOldestFirst(broker->info().capabilities) && ids.isEmpty() && !savedFix
        && !context->arguments().has(u"only-repaired"_s) && !context->arguments().has(u"edited-export"_s))
        filter->setLimit(*limit);
    std::vector<DeadLetter> taken;
    const bool takesMessageId = broker->info().capabilities.deadLetterQueues;
    const auto isNamed = [&ids](const DeadLetter &letter) {
        return ids.isEmpty() || ids.contains(letter.rowId) || ids.contains(letter.transactionId);
    };
    while (!mayStop || !unseen.isEmpty()) {
        auto page = co_await filter->next(&stream);
        if (!page)
            co_return std::unexpected(page.error());
        if (page->empty())
            break;
        for (DeadLetter &letter : *page) {
            if (!isNamed(letter) && (!takesMessageId || letter.messageId.isEmpty() || !ids.contains(letter.messageId)))
                continue;
            if (LetterStream::hasUniqueRowId(letter))
                unseen.remove(letter.rowId);
            missing.remove(letter.rowId);
            missing.remove(letter.transactionId);
            taken.push_back(std::move(letter));
        }
    }
    // An ID counts as a message ID only if it matched no ID or transaction ID.
    std::erase_if(taken,
                  [&](const DeadLetter &letter) { return !isNamed(letter) && !missing.contains(letter.messageId); });
    for (const DeadLetter &letter : taken) {
        if (takesMessageId && !letter.messageId.isEmpty())
            missing.remove(letter.messageId);
    }
    filter->report(stream);
    listing->lacksSome = warnOfRead(*context, stream.unseen(), stream.report()) && ids.isEmpty();
    if (stream.read() == 0) {
        if (const auto known = co_await checkQueue(context, broker, queue); known != ExitCode::Done)
            co_return std::unexpected(known);
    }
    if (!missing.isEmpty())
        co_return std::unexpected(context->out().fail(
            ExitCode::NotFound,
            noSuchLetterText(queue, *missing.begin(), *filter)
                + (stream.unreadable() > 0 ? u" It may be among the rows that the broker cannot list."_s : QString()),
            {.code = u"no-letter"_s}));
    if (stream.unreadable() > 0)
        context->out().warn(u"unreadable"_s,
                            u"%1 in the broker's response could not be read or included in the plan."_s.arg(
                                counted(stream.unreadable(), u"row", u"rows")));
    co_return taken;
}

void reportPlan(CommandContext *context, const PlanWritten &written, const samemessage::Found &same,
                const PreflightReport &expected)
{
    const QString file = context->arguments().words.at(1);
    JsonRecord json = planSummary(file, written);
    json.number("ofSameMessage", same.letters).number("copiesLeftOut", same.leftOut);
    preflightoutput::addRepublishCounts(json, expected.republished);
    tellPlanWritten(context->out(), file, counted(written.letters, u"dead letter", u"dead letters"), std::move(json));
    Findings findings = expected.findings;
    expected.republished.describe(findings, context->arguments().has(u"keep-retry-state"_s));
    for (const Finding &finding : findings)
        preflightoutput::show(context->out(), finding);
    acceptedmapping::printHint(*context, expected.proposal, context->arguments().words.constFirst());
    for (const auto &[why, count] : expected.refusals.asKeyValueRange())
        context->out().warn(
            codeName(why),
            u"The run will refuse %1. %2"_s.arg(counted(count, u"message", u"messages"), sentences::ofRefusal(why)));
}

} // namespace

CommandPage planPage()
{
    return {
        .name = u"plan"_s,
        .arguments = u"QUEUE FILE"_s,
        .least = 2,
        .most = 2,
        .summary = u"Write a plan for a queue's current dead letters."_s,
        .description
        = u"Sends nothing. The plan lists its messages, so later arrivals are not included. Run it with `redrive` "
          "or in the window. Use - as FILE for standard output: `plan orders - --action replay | dead-letter-office "
          "redrive - --dry-run`. See \"File formats\" in the manual.\n\n"
          "Actions: replay (the broker returns the unchanged message), republish (publish a copy, edited or not, "
          "then delete the dead letter), delete (requires --reason) and push (publish a "
          "copy and delete nothing). discard and remove are other names for delete. A broker that cannot delete a "
          "message keeps "
          "it and marks it as redriven or discarded; a plan includes open messages only.\n\n"
          "--change takes a change in the plan file's format, --json-patch an RFC 6902 patch, and --merge-patch "
          "an RFC 7396 patch; their FILE may be - for standard input. All other payload bytes stay unchanged. A "
          "payload with a schema in the Schema Registry "
          "is patched as JSON, as `show` prints it, and encoded again with the same schema ID.\n\n"
          "--fix applies a saved fix (see `fixes`) to the messages that have its failure cause and the values that it "
          "expects. All others are left out of the plan. The action defaults to republish.\n\n"
          "--edited-export includes the messages whose payload or decodedPayload differs in the file, also with "
          "republish as the default. Exit code 6 means that a row was masked, unknown, repeated or invalid; its "
          "message stays.\n\n"
          "Republish and push send the original message of a failure record and leave out error and retry headers. "
          "A message that names no source goes to its DLQ's default destination, or else to the DLQ's only source.\n\n"
          "A message that failed in several consumer groups has several dead letters. If each would produce its "
          "own copy, only one is included, because every consumer group receives every copy. --all-copies "
          "includes them all.\n\n"
          "JSON: {\"plan\":{file, letters, bytes, payloadsLeftOut, ofSameMessage, copiesLeftOut, unwrapped, "
          "strippedHeaders, defaultDestinations}} on standard output, or on standard error if FILE is -."_s,
        .options
        = std::vector<
              CommandOption>{{u"action"_s, u"ACTION"_s, u"replay, republish, delete (or discard, remove) or push."_s},
                             {u"id"_s, u"ID"_s,
                              u"Only messages with this ID, transaction ID or message ID (see `show --help`)."_s, true},
                             {u"limit"_s, u"N"_s,
                              u"Only N of the selected messages: the oldest, or on SQS the first to be received."_s,
                              false, checkLimit},
                             {u"passed-by"_s, u"GROUP"_s,
                              u"Only records that this consumer group of the dead-letter topic has passed. It may only have logged them."_s},
                             {u"change"_s, u"FILE"_s, u"Apply a change in the plan file's format."_s},
                             {u"json-patch"_s, u"FILE"_s, u"Apply a JSON Patch to each payload."_s},
                             {u"merge-patch"_s, u"FILE"_s, u"Apply a JSON Merge Patch to each payload."_s},
                             {u"fix"_s, u"NAME"_s, u"Apply the saved fix with this name."_s},
                             {u"edited-export"_s, u"FILE"_s,
                              u"Take the payloads from an export that you have edited."_s},
                             {u"only-repaired"_s,
                              {},
                              u"Leave out messages that the change does not fit, or that would still break the rule."_s},
                             {u"to-queue"_s, u"QUEUE"_s, u"Send to this queue."_s},
                             {u"to-partition"_s, u"NAME"_s,
                              u"With --to-queue, send to this partition. Where partitions are numbered, \"key\" lets each key choose."_s},
                             {u"keep-original"_s, {}, u"With republish, keep the dead letter."_s},
                             {u"reason"_s, u"TEXT"_s, u"Reason for the journal. Required for delete."_s},
                             {u"name"_s, u"TEXT"_s, u"Name of the plan."_s},
                             {u"decrypted"_s, {}, u"Include decrypted payloads."_s},
                             {u"overwrite"_s, {}, u"Replace an existing file."_s},
                             samemessage::option()}
            + valueOptions() + copyoptions::options() + LetterFilter::options() + paceoptions::options()
            + queryOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runPlan(CommandContext *context)
{
    LetterFilter filter(*context);
    if (const auto read = filter.readArguments(); read != ExitCode::Done)
        co_return read;
    std::optional<SavedFix> savedFix;
    auto head = wantedHead(context, savedFix);
    if (!head)
        co_return head.error();
    const auto edited = planfixes::readEditedExport(*context);
    if (!edited)
        co_return edited.error();
    const bool onlyRepaired = savedFix || context->arguments().has(u"only-repaired"_s);
    if (onlyRepaired)
        filter.needCauses();
    if (const auto may = mayWritePlan(context->out(), context->arguments().words.at(1)); may != ExitCode::Done)
        co_return may;
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    if (const auto applied = copyoptions::apply(*context, (*opened)->broker->info().capabilities, *head);
        applied != ExitCode::Done)
        co_return applied;
    if (const auto may = mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    PlanListing listing;
    auto letters = co_await lettersToPlan(context, (*opened)->broker.get(), &filter, savedFix, &listing);
    if (!letters)
        co_return letters.error();
    if (const auto checked = filter.checkCommas(head->action); checked != ExitCode::Done)
        co_return checked;
    Broker &broker = *(*opened)->broker;
    if (const auto kept = co_await keepPassed(context, &broker, &*letters); kept != ExitCode::Done)
        co_return kept;
    if (*edited) {
        auto fix = co_await planfixes::fixOfExport(context, &broker, **edited, std::move(*letters));
        if (!fix)
            co_return fix.error();
        head->change = fix->change;
        letters = std::move(fix->letters);
        listing.lacksSome |= !fix->problems.empty();
    }
    if (onlyRepaired) {
        auto matching = planfixes::repairedBy(context, &broker, head->change,
                                              savedFix.transform([](const SavedFix &fix) { return fix.cause; }),
                                              std::move(*letters));
        letters = co_await matching;
    }

    keepOldest(context->arguments(), broker.info().capabilities, *letters);
    if (head->action == RedriveAction::Replay && !broker.info().capabilities.can(Ability::Replay))
        context->out().warn(
            u"no-replay"_s,
            u"This connection cannot replay messages, so the run will refuse them. Use --action republish."_s);
    const ConnectionProfile &profile = (*opened)->profile;
    stampPlan(*head, brokerKey(profile), broker.info(), profile.name, profile.url);
    head->who = journalrow::userName();
    if (head->action != RedriveAction::Remove)
        head->copy.mapping = RepublishRules::of(&broker).mappingDigest();
    SavedPlan plan{.head = *std::move(head), .letters = *std::move(letters)};
    co_await markChange(context, &broker, &plan, std::exchange(listing.sample, {}));
    co_await takeImpliedDestination(context, &broker, &plan);
    const auto defaults = co_await lookUpDefaultPace(&broker, &plan);
    plan.head.pace = paceoptions::apply(context->arguments(), defaults).value_or(defaults); // checked by wantedHead()
    const auto isMistyped = [&to = plan.head.to](const DeadLetter &letter) {
        const Destination home = letter.home();
        return preconditions::isMistyped(to->queue, home.queue)
            || preconditions::isMistyped(to->partition, home.partition);
    };
    if (plan.head.to && std::ranges::any_of(plan.letters, isMistyped)) {
        const LetterRefusal refusal{VerdictCode::InvalidDestination};
        context->out().warn(codeName(refusal), sentences::ofRefusal(refusal) + u" The run will refuse it."_s);
    } else if (plan.head.to && !broker.info().capabilities.deadLetterQueues) {
        const auto queues = co_await broker.queues();
        if (queues && !std::ranges::contains(*queues, plan.head.to->queue, &Queue::name))
            preflightoutput::show(context->out(), {finding::newQueue, 0, {namelist::quoted({plan.head.to->queue})}});
    }
    if (plan.head.action != RedriveAction::Remove) {
        auto describing = Overtaking::describe(
            overtakes(plan.letters, std::exchange(listing.letters, {}), broker.info().capabilities), &broker,
            plan.letters);
        for (const Findings found = co_await describing; const Finding &finding : found)
            preflightoutput::show(context->out(), finding);
        if (plan.head.change == Change())
            co_await warnOfRecentFailures(context, &broker, &plan);
    }
    const auto same = samemessage::choose(*context, **opened, plan);
    PreflightReport republished;
    if (broker.info().capabilities.deadLetterQueues) {
        auto counting = QtConcurrent::run(countRepublished, plan.redrivePlan(), RepublishRules::of(&broker),
                                          stopOnInterrupt(context));
        republished = co_await qCoro(counting).takeResult();
    }
    if (const auto checked = checkSchemaIds(context->out(), plan, RepublishRules::of(&broker));
        checked != ExitCode::Done)
        co_return checked;
    if (plan.head.change != Change())
        co_await warnOfRewriting(context, &broker, plan.redrivePlan());
    auto writing = writePlanFile(context, std::move(plan), context->arguments().words.at(1));
    const auto written = co_await writing;
    if (!written)
        co_return written.error();
    reportPlan(context, *written, same, republished);
    co_return listing.lacksSome ? ExitCode::Incomplete : ExitCode::Done;
}

} // namespace dlo
