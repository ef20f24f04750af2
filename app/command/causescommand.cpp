// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "command/command.h"

#include "command/causejson.h"
#include "command/expirywarning.h"
#include "command/diagnose/diagnosisoutput.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/culprits.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/filterargument.h"
#include "command/letterfilter.h"
#include "command/queuecheck.h"
#include "command/readwarnings.h"
#include "messages/groups/searchline.h"
#include "triage/notes/connectionnotes.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/sentences.h"
#include "base/platform/interruption.h"
#include "triage/notes/decisionstore.h"
#include "views/common/text/decisiontexts.h"
#include "command/decidedreading.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Keeps only what grouping by cause looks at, so that payloads do not fill the memory.
struct ReducedFailures
{
    EntryList letters = {};
    CauseAliases aliases = {};
    QHash<QString, FailureClass> classes = {}; //!< by cause
    QHash<QString, VerdictTally> verdicts = {};

    //! \a noted: the keys of the stored notes. For a worker.
    void add(const std::vector<DeadLetter> &page, const QSet<QByteArray> &noted, const MessageDecoder &decoder)
    {
        std::vector<DeadLetter> reduced(page.size());
        for (std::size_t row = 0; row < page.size(); ++row) {
            reduced[row].address.queue = page[row].address.queue;
            reduced[row].failedAt = page[row].failureTime();
        }
        const EntryList whole(LetterEntry::ofAll(page));
        auto entries = LetterEntry::ofAll(std::move(reduced));
        for (std::size_t row = 0; row < page.size(); ++row) {
            const FailureCause &cause = failureCauseOf(whole[row], decoder);
            entries[row].block().causes().preset(entries[row].at(), cause);
            letters.push_back(std::move(entries[row]));
            const bool isAlike = classes.value(cause.key, cause.failureClass) == cause.failureClass;
            classes.insert(cause.key, isAlike ? cause.failureClass : FailureClass::Unclassified);
            verdicts[cause.key].add(whole[row], decoder);
        }
        auto found = findCauseAliases(whole, noted, decoder, false).value_or(CauseAliases());
        for (auto &&[key, names] : found.asKeyValueRange())
            aliases[key].merge(names);
    }
};

LetterGroups causesOf(const EntryList &failures)
{
    const std::atomic_bool cancelled = false;
    return groupLetters({.letters = std::make_shared<const EntryList>(failures)}, {.kind = GroupBy::Kind::Signature},
                        *QThreadPool::globalInstance(), cancelled)
        .value_or(LetterGroups());
}

void printCause(CommandOutput &out, const LetterGroups &causes, const LetterGroup &cause, const QString &given,
                const CauseNote &note, const DecisionsByQueue &stored, const ReducedFailures &failures)
{
    const auto text = cause.value.kind == GroupValue::Kind::Unknown ? std::nullopt : std::optional(cause.value.text);
    const auto filter = searchline::ofGroup(causes, cause.value).transform([&given](const searchline::Clause &clause) {
        return searchline::narrowed(given, {}, clause.line);
    });
    const QString key = text.value_or(CauseKey::noError);
    const VerdictTally verdicts = failures.verdicts.value(key);
    const FailureClass failureClass = verdicts.classOf(failures.classes.value(key));
    Decisions decisions;
    for (const QString &queue : cause.queues)
        std::ranges::copy(stored.value(queue).value(CauseKey::untyped(key)), std::back_inserter(decisions));
    if (out.isJson()) {
        QByteArrayList decided;
        std::ranges::transform(decisions, std::back_inserter(decided), &decisionJson);
        JsonRecord json;
        json.text("cause", text)
            .number("letters", cause.count)
            .number("firstFailedAtMs", cause.first)
            .number("lastFailedAtMs", cause.last)
            .text("filter", filter)
            .textOrNull("owner", note.owner)
            .textOrNull("ticket", note.ticket)
            .textOrNull("note", note.text)
            .array("decisions", decided);
        describeCause(json, causetexts::title(key), failureClass, verdicts.areAllValid());
        json.number("looksValid", verdicts.valid);
        out.record(json.take());
        return;
    }
    const QString last = cause.last ? sentences::utcTime(*cause.last) : u"-"_s;
    out.line(u"%1  %2  %3"_s.arg(QString::number(cause.count).rightJustified(8), last.leftJustified(24),
                                 causetexts::title(key)));
    for (const QString &advice : adviceOnCause(failureClass, CauseKey::parse(key).function, verdicts))
        out.line(QString(10, u' ') + advice);

    if (filter)
        out.line(QString(10, u' ') + filterArgument(*filter));
    if (!note.isEmpty())
        out.line(QString(10, u' ') + causetexts::line(note));
    for (const Decision &decision : decisions)
        out.line(QString(10, u' ')
                 + u"Decision: %1. %2"_s.arg(decisiontexts::line(decision), decisiontexts::scope(decision)));
}

ExitCode printCauses(CommandOutput &out, const LetterGroups &causes, const QString &given, const ConnectionNotes &notes,
                     const DecisionsByQueue &decisions, const ReducedFailures &failures)
{
    if (!out.isJson() && !causes.groups.empty())
        out.line(u"MESSAGES  LAST FAILED               CAUSE"_s);
    for (const LetterGroup &cause : causes.groups) {
        printCause(out, causes, cause, given, causetexts::combined(notes.ofCause(cause.value.key, cause.queues)),
                   decisions, failures);
        if (!out.drain() || platform::Interruption::signal() != 0)
            return ExitCode::Output;
    }
    if (causes.untoldGroups == 0)
        return ExitCode::Done;
    out.warn(u"causes-left-out"_s,
             u"Left out the rarest %1, with %2."_s.arg(counted(causes.untoldGroups, u"cause", u"causes"),
                                                       counted(causes.untoldLetters, u"message", u"messages")));
    return ExitCode::Incomplete;
}

} // namespace

CommandPage causesPage()
{
    return {
        .name = u"causes"_s,
        .arguments = u"QUEUE"_s,
        .least = 1,
        .most = 1,
        .summary = u"Count a queue's dead letters by failure cause."_s,
        .examples = {u"orders"_s, u"orders --since 2h --group billing"_s},
        .description
        = u"A failure cause is a field and the rule that it breaks, or else the root exception with placeholders for "
          "its values. The most frequent comes first. Each has the --filter that selects its messages in `list`, "
          "`export` and `plan`; repeat any --group, --state, --since and --until there.\n\n"
          "JSON: {cause, letters, firstFailedAtMs, lastFailedAtMs, filter, owner, ticket, note, decisions, title, "
          "nextStep, looksValid} per cause; see `diagnose --help` for nextStep. looksValid counts the payloads that "
          "keep the rule of their error. Notes are entered in the window. cause is null for messages without an error "
          "text or a known fault, and filter is null for a cause that is too long to search for.\n\n"
          "Exit code 6 means that some messages are missing from the counts."_s,
        .options = LetterFilter::options() + stateOptions() + queryOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runCauses(CommandContext *context)
{
    LetterFilter filter(*context);
    if (const auto read = filter.readArguments(); read != ExitCode::Done)
        co_return read;
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    if (const auto may = mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    Broker *broker = (*opened)->broker.get();
    LetterStream stream(*context, *broker, queryOf(context->arguments(), broker->clock()), ReadAhead::Allowed);
    filter.needCauses();
    co_await context->loadDecisions();
    const ConnectionNotes stored = context->decisions().causeNotes(context->decisionScope(**opened));
    const DecisionsByQueue decisions = context->decisions().decisions(context->decisionScope(**opened));
    ReducedFailures failures;
    ExpiryWarning expiry(*broker);
    while (true) {
        const auto page = co_await filter.next(&stream);
        if (!page)
            co_return page.error();
        if (page->empty())
            break;
        expiry.add(*page);
        co_await onWorker([&, decoder = MessageDecoder::of(broker)] { failures.add(*page, stored.keys(), decoder); });
    }
    const LetterGroups causes = co_await onWorker(causesOf, failures.letters);
    const ExitCode printed
        = printCauses(context->out(), causes, filter.line(), stored.withAliases(failures.aliases), decisions, failures);

    filter.report(stream);
    expiry.print(context->out());
    if (QDateTime::currentDateTime(filter.zone()).offsetFromUtc() != 0)
        context->out().warn(u"filter-reading"_s,
                            u"The saved filter was read in local time, but --filter reads UTC. If the printed filters "
                            "contain a time, add its zone."_s);
    if (warnOfRead(*context, stream))
        co_return ExitCode::Incomplete;
    if (stream.read() == 0)
        co_return co_await checkQueue(context, broker, context->arguments().words.constFirst());
    co_return printed;
}

} // namespace dlo
