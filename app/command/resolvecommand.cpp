// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/connectionchoice.h"
#include "command/jsonrecord.h"
#include "command/nameoutput.h"
#include "command/redriverecord.h"
#include "command/repeatedoptions.h"
#include "command/resolvejob.h"
#include "base/core/typedvalue.h"
#include "redrive/redriver.h"
#include "views/common/text/sentences.h"
#include "command/planopening.h"
#include "redrive/unfinishedbatch.h"
#include "brokers/brokerregistry.h"
#include "brokers/descriptor.h"
#include "journal/entries/removalchecks.h"
#include "journal/journalworker.h"
#include "command/commandteam.h"

#include <algorithm>
#include <limits>
#include <map>
#include <vector>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! By the key of their broker. With a named connection there is one list, of all that may be its entries.
using EntriesByBroker = std::map<QString, std::vector<JournalEntry>>;

ExitCode codeFor(const Verdict &verdict)
{
    switch (verdict.outcome) {
    case Outcome::Done:
    case Outcome::Gone:
    case Outcome::Duplicate:
    case Outcome::Failed: // found out: nothing had happened, it is safe to try again
        return verdict.code == VerdictCode::Journal ? ExitCode::Journal : ExitCode::Done;
    case Outcome::Refused:
        return verdict.code == VerdictCode::Settled ? ExitCode::Done : ExitCode::Unknown;
    case Outcome::SentNotRemoved:
    case Outcome::Unknown:
        break;
    }
    return ExitCode::Unknown;
}

ExitCode codeFor(const UnfinishedBatch::Report &report)
{
    const ExitCode code = codeFor(report.verdict);
    // The outcome is known, but it could not be written down.
    return code == ExitCode::Done && report.status != UnfinishedBatch::Status::Closed ? ExitCode::Journal : code;
}

std::optional<UnfinishedBatch::Mode> resolveModeOf(const CommandArguments &arguments)
{
    if (!arguments.has(u"as"_s))
        return UnfinishedBatch::Mode::FindOut;
    if (arguments.value(u"as"_s) == "sent"_L1)
        return UnfinishedBatch::Mode::Sent;
    if (arguments.value(u"as"_s) == "not-sent"_L1)
        return UnfinishedBatch::Mode::NotSent;
    return std::nullopt;
}

std::optional<std::vector<qint64>> idsOf(const QStringList &words)
{
    std::vector<qint64> ids;
    for (const QString &word : words) {
        const auto id = typedvalue::serial(word);
        if (!id)
            return std::nullopt;
        ids.push_back(*id);
    }
    return ids;
}

QCoro::Task<std::expected<std::optional<qint64>, ExitCode>> wantedRun(CommandContext *context)
{
    if (!context->arguments().has(u"run"_s))
        co_return std::nullopt;
    const qint64 id = typedvalue::serial(context->arguments().value(u"run"_s)).value_or(-1);
    if (id < 0)
        co_return std::unexpected(context->out().failUsage(u"--run must be a run number."_s));
    const auto runs = co_await context->journal().runs(std::numeric_limits<int>::max());
    if (!runs)
        co_return std::unexpected(context->out().fail(runs.error(), context->journalFile()));
    if (!std::ranges::contains(*runs, id, &RunRecord::id))
        co_return std::unexpected(
            context->out().fail(ExitCode::NotFound, u"The journal has no run %1."_s.arg(id), {.code = u"no-run"_s}));
    if (const RunRecord &run = *std::ranges::find(*runs, id, &RunRecord::id); !run.computer.isEmpty())
        co_return std::unexpected(failOnOtherComputer(context->out(), run.who, run.computer));
    co_return id;
}

QCoro::Task<std::expected<EntriesByBroker, ExitCode>> wantedEntries(CommandContext *context)
{
    const bool all = context->arguments().has(u"all"_s);
    const auto ids = idsOf(context->arguments().words);
    if (all != context->arguments().words.isEmpty() || !ids)
        co_return std::unexpected(context->out().failUsage(u"Specify either entry numbers or --all."_s));
    const auto run = co_await wantedRun(context);
    if (!run)
        co_return std::unexpected(run.error());
    auto unfinished = co_await context->journal().unfinished();
    if (!unfinished)
        co_return std::unexpected(context->out().fail(unfinished.error(), context->journalFile()));
    if (*run)
        std::erase_if(*unfinished, [&run](const JournalEntry &entry) { return entry.run != **run; });
    const QString scope = *run ? u"Run %1"_s.arg(**run) : u"The journal"_s;
    const bool named = connectionchoice::isNamed(context->arguments());
    std::optional<BrokerMatcher> only;
    if (named) {
        const auto profile = context->chosen();
        if (!profile)
            co_return std::unexpected(profile.error());
        only = context->matcher(*profile);
    }
    EntriesByBroker entries;
    for (const qint64 id : *ids) {
        if (std::ranges::contains(*unfinished, id, &JournalEntry::id))
            continue;
        if (const auto entry = co_await context->journal().entry(id); entry && !entry->computer.isEmpty())
            co_return std::unexpected(failOnOtherComputer(context->out(), entry->who, entry->computer));
        co_return std::unexpected(context->out().fail(
            ExitCode::NotFound, u"%1 has no unfinished entry %2."_s.arg(scope).arg(id), {.code = u"no-entry"_s}));
    }
    for (const JournalEntry &entry : *unfinished) {
        if (all ? !only || only->mayMatch(entry.broker, entry.account) : std::ranges::contains(*ids, entry.id))
            entries[only ? QString() : entry.broker].push_back(entry);
    }
    co_return entries;
}

QCoro::Task<CommandContext::Opened> connectionFor(CommandContext *context, JournalEntry entry)
{
    if (connectionchoice::isNamed(context->arguments()))
        co_return co_await context->open();
    const auto saved = context->profiles();
    if (!saved)
        co_return std::unexpected(saved.error());
    const ConnectionProfile *profile
        = connectionchoice::forBroker(*saved, entry.broker, entry.connection, entry.account);
    if (profile == nullptr)
        co_return std::unexpected(context->out().fail(
            ExitCode::Usage, u"Broker \"%1\" has no saved connection. Save one, or use --url."_s.arg(entry.broker),
            {.code = u"connection"_s}));
    // What the environment has is meant for one broker, and there may be several.
    const auto which
        = saved->size() == 1 ? CommandContext::Credentials::OfEnvironment : CommandContext::Credentials::Kept;
    co_return co_await context->open(*profile, which);
}

void tellResolved(CommandOutput &out, const UnfinishedBatch::Report &report, const QString &messageId,
                  const MessageName &name)
{
    const Verdict &verdict = report.verdict;
    if (out.isJson()) {
        out.record(nameoutput::withName(redriverecord::ofVerdict(verdict, report.entry, messageId), name));
        return;
    }
    QString what = report.status == UnfinishedBatch::Status::KnownSent
        ? u"The journal shows this message as sent, so it cannot be marked as not "
          "sent. Use `resolve %1` to complete the action."_s.arg(report.entry)
        : sentences::ofVerdict(verdict).what;
    if (verdict.code == VerdictCode::TooLate || verdict.code == VerdictCode::CopyUnprovable
        || verdict.code == VerdictCode::ScanFailed)
        what += u" Check the destination, then use `resolve %1 --as sent|not-sent`."_s.arg(report.entry);
    out.line(QString::number(report.entry).leftJustified(8) + redriverecord::nameOf(verdict.outcome).leftJustified(18)
             + nameoutput::afterId(report.status == UnfinishedBatch::Status::Closed || messageId.isEmpty()
                                       ? verdict.letter.rowId
                                       : messageId,
                                   name)
             + u"  "_s + what);
}

void warnOfWrongAnswer(CommandOutput &out, UnfinishedBatch::Mode mode)
{
    if (mode == UnfinishedBatch::Mode::Sent)
        out.warn(u"settled-as-sent"_s,
                 u"Your answer is not verified. A message that did not arrive will be "
                 "missing from the destination after its dead letter is deleted. You can "
                 "republish it from the trash, if that has its payload."_s);
    else if (mode == UnfinishedBatch::Mode::NotSent)
        out.warn(u"settled-as-not-sent"_s,
                 u"Your answer is not verified. A message that did arrive will be "
                 "delivered twice when you redrive it again."_s);
}

void tellSummary(CommandOutput &out, const UnfinishedBatch::Summary &summary)
{
    const QByteArray counts = JsonRecord()
                                  .number("closed", summary.closed)
                                  .number("stillOpen", summary.stillOpen)
                                  .number("knownSent", summary.knownSent)
                                  .number("notStarted", summary.notStarted)
                                  .takeAs("summary");
    out.note(u"%1 closed, %2 still open, %3 refused as known to be sent, %4 not started."_s.arg(summary.closed)
                 .arg(summary.stillOpen)
                 .arg(summary.knownSent)
                 .arg(summary.notStarted),
             counts);
}

//! Of the candidates for --all. If the address leads to another broker now, its entries stay, to be refused.
void keepOwnEntries(CommandContext &context, const CommandConnection &connection, std::vector<JournalEntry> &entries)
{
    const BrokerMatcher matcher = context.matcher(connection.profile);
    const bool hasOwn = std::ranges::contains(entries, *connection.key, &JournalEntry::broker);
    std::erase_if(entries, [&](const JournalEntry &entry) {
        return hasOwn ? entry.broker != *connection.key : !matcher.isAtAddress(entry.broker);
    });
}

using LoggedIds = QHash<qint64, QString>; //!< by entry

QCoro::Task<LoggedIds> readLoggedIds(Journal *journal, const std::vector<JournalEntry> *entries, Capabilities can)
{
    LoggedIds ids;
    for (const JournalEntry &entry : *entries) {
        if (const auto original = co_await journal->kept(entry.id))
            ids.insert(entry.id, loggedId(entry, *original, can));
    }
    co_return ids;
}

//! For --arrived-up-to. The error is a sentence.
std::expected<JournalEntry, QString> entryOfMessage(const QString &typed, const std::vector<JournalEntry> &entries,
                                                    const LoggedIds &ids)
{
    // A plain number is never an entry: message IDs can be numbers too.
    const bool isEntry = typed.startsWith("entry:"_L1);
    const auto named = isEntry ? QList{typed.section(u':', 1).toLongLong()} : ids.keys(typed);
    if (named.size() > 1)
        return std::unexpected(
            u"Several unfinished messages have the ID \"%1\". Name one as entry:NUMBER."_s.arg(typed));
    const auto last = std::ranges::find(entries, named.value(0), &JournalEntry::id);
    if (last == entries.end())
        return std::unexpected(
            u"No unfinished message has the ID \"%1\". If none of them arrived, use --as not-sent."_s.arg(typed));
    return *last;
}

QCoro::Task<ExitCode> resolveAt(CommandContext *context, std::vector<JournalEntry> entries, UnfinishedBatch::Mode mode,
                                UnfinishedBatch::Summary *total)
{
    const CommandArguments &arguments = context->arguments();
    const auto opened = co_await connectionFor(context, entries.back());
    if (opened && arguments.has(u"all"_s) && connectionchoice::isNamed(arguments))
        keepOwnEntries(*context, **opened, entries);
    total->notStarted += std::ssize(entries);
    if (!opened)
        co_return opened.error();
    if (entries.empty()) {
        context->out().note(u"No unfinished entries."_s);
        co_return ExitCode::Done;
    }
    const CommandConnection &connection = **opened;
    if (connection.lock)
        co_return context->out().fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});
    const Capabilities can = connection.broker->info().capabilities;
    const LoggedIds ids = co_await readLoggedIds(&context->journal(), &entries, can);
    const auto names = co_await nameoutput::ofEntries(&context->journal(), entries, connection.broker.get());
    std::optional<ArrivalSplit> split;
    if (arguments.has(u"arrived-up-to"_s)) {
        const auto found = entryOfMessage(arguments.value(u"arrived-up-to"_s), entries, ids);
        if (!found)
            co_return context->out().failUsage(found.error());
        const auto ordered = co_await ArrivalSplit::at(&context->journal(), *found, entries, can);
        if (!ordered)
            co_return context->out().fail(ordered.error());
        split = *ordered;
        if (!split)
            co_return context->out().failUsage(
                u"These messages were not sent in one order. Use --as for each entry."_s);
        warnOfWrongAnswer(context->out(), UnfinishedBatch::Mode::Sent);
        warnOfWrongAnswer(context->out(), UnfinishedBatch::Mode::NotSent);
    }

    const bool findsOut = !split && mode == UnfinishedBatch::Mode::FindOut;
    auto code = ExitCode::Done;
    if (!findsOut && arguments.has(u"all"_s)) // an answer closes the entries that show a lost connection
        code = co_await ResolveJob::finishReturned(context, &connection);
    ResolveJob job(*context, connection);
    UnfinishedBatch &batch = job.batch();
    int undecided = 0;
    QObject::connect(&batch, &UnfinishedBatch::reported, &batch, [&](const UnfinishedBatch::Report &report) {
        if (!std::ranges::contains(entries, report.entry, &JournalEntry::id)
            && report.status == UnfinishedBatch::Status::Closed)
            return; // a returned original
        tellResolved(context->out(), report, ids.value(report.entry), names.value(report.entry));
        code = worse(code, codeFor(report));
        undecided += report.verdict.outcome == Outcome::Unknown && !report.verdict.error ? 1 : 0;
        if (context->out().isBroken())
            batch.stop();
    });
    auto working = split                      ? batch.settle(*split)
        : findsOut && arguments.has(u"all"_s) ? batch.resolve(entries, UnfinishedBatch::Dlqs::All)
                                              : batch.run(entries, mode);
    const auto summary = co_await working;
    job.reportDeleted(summary);
    if (undecided > 1) {
        if ((co_await ArrivalSplit::at(&context->journal(), entries.front(), {}, can)).value_or(std::nullopt))
            context->out().note(
                u"The unknown outcomes are listed in the order of sending. Find the last of these IDs that "
                "the consumer has logged, then use: dead-letter-office resolve --all --arrived-up-to ID"_s
                + repeatedConnection(arguments) + repeatedOptions(arguments, {u"unlock"_s}));
    }
    total->closed += summary.closed;
    total->stillOpen += summary.stillOpen;
    total->knownSent += summary.knownSent;
    total->notStarted -= summary.closed + summary.stillOpen + summary.knownSent;
    co_return summary.notStarted > 0 ? ExitCode::Unknown : code;
}

//! Whether the command's connection, or else a saved one, leads to the broker of \a entry.
bool hasConnectionFor(CommandContext &context, const JournalEntry &entry)
{
    if (connectionchoice::isNamed(context.arguments())) {
        const auto profile = context.chosen();
        return profile && context.matcher(*profile).mayMatch(entry.broker, entry.account);
    }
    const auto saved = context.profiles();
    return saved && connectionchoice::forBroker(*saved, entry.broker, entry.connection, entry.account) != nullptr;
}

//! For --all: a broker without unfinished entries may have crashed after its last run.
QCoro::Task<ExitCode> finishReturnedElsewhere(CommandContext *context, const EntriesByBroker *resolved)
{
    const bool isNamed = connectionchoice::isNamed(context->arguments());
    if (!context->arguments().has(u"all"_s) || context->arguments().has(u"run"_s) || (isNamed && !resolved->empty()))
        co_return ExitCode::Done;
    const auto latest = co_await callJournal(&context->journal(), removalchecks::latestRemovals);
    if (!latest)
        co_return context->out().fail(latest.error(), context->journalFile());
    auto code = ExitCode::Done;
    for (const JournalEntry &entry : *latest) {
        if (resolved->contains(entry.broker) || !descriptorFor(entry.broker.section(u' ', 0, 0)).mayForgetDeletes()
            || !hasConnectionFor(*context, entry))
            continue;
        const auto opened = co_await connectionFor(context, entry);
        code = worse(code, opened.error_or(ExitCode::Done));
        if (opened)
            code = worse(code, co_await ResolveJob::finishReturned(context, *opened));
        if (isNamed)
            break;
    }
    co_return code;
}

} // namespace

CommandPage resolvePage()
{
    return {.name = u"resolve"_s,
            .arguments = u"(ENTRY … | --all)"_s,
            .most = 1000,
            .summary = u"Resolve unknown outcomes and complete pending deletes."_s,
            .examples = {u"--all"_s, u"41 --as sent"_s},
            .description
            = u"Uses only safe checks: it searches the DLQ, and repeats a publish with the same ID, which the broker "
              "reports as a duplicate if the first one arrived. On Kafka it scans the destination for the redrive ID, "
              "and sends the record only if it is proven absent. ENTRY is a number from `journal --unfinished`. Each "
              "entry is resolved on its original broker, through the saved connection for that broker. With "
              "--connection or --url, --all selects only that broker's entries. On RabbitMQ, --all also deletes "
              "originals that have "
              "returned after a crash of the broker.\n\n"
              "If the broker cannot establish the outcome, check the destination yourself and pass the result with "
              "--as. Nothing is sent in that case.\n\n"
              "--as sent: the messages arrived. For a republish or delete, the dead letter is deleted, and the entry "
              "stays open until it is gone. Any other entry is closed. If a message did not in fact arrive, it is "
              "missing from the destination and remains only in the trash, which may lack decrypted payloads.\n\n"
              "--as not-sent: the messages did not arrive. The entries are closed, and a new plan "
              "sends the messages, as does `resume` if their run is unfinished. If a message did in fact arrive, it is "
              "then delivered twice. An entry that the "
              "broker is known to have accepted is refused (code known-sent) and stays open.\n\n"
              "--arrived-up-to ID: for a run that kept the order. Open entries are listed in the order of sending, by "
              "the ID that a consumer sees. That message and those before it are marked as sent, and those after it as "
              "not sent. Entries of other runs, partitions or destinations stay open.\n\n"
              "This command may send or delete, so it refuses read-only connections, and a production connection "
              "requires --unlock.\n\n"
              "JSON: one object per entry with entry, outcome (done, failed, gone, duplicate, refused, "
              "sent-not-removed, unknown), code, action, letter, loggedId, to, newTransactionId, newMessageId, "
              "letterGone and, "
              "if there is one, error. The outcome failed means that the action had no effect. With --as, "
              "{\"summary\":{closed, stillOpen, knownSent, notStarted}} follows on standard error.\n\n"
              "Exit code 7 means that some entries are still open."_s,
            .options
            = std::vector<CommandOption>{{u"all"_s, {}, u"Resolve all unfinished entries."_s},
                                         {u"run"_s, u"N"_s, u"Only entries of this run, as numbered by `runs`."_s},
                                         {.name = u"as"_s,
                                          .value = u"ANSWER"_s,
                                          .meaning = u"Record the outcome yourself: sent or not-sent."_s,
                                          .choices = {u"sent"_s, u"not-sent"_s}},
                                         {u"arrived-up-to"_s, u"ID"_s,
                                          u"The last message that arrived, or entry:NUMBER."_s},
                                         readAnywayOption(),
                                         unlockOption()}
                + connectionOptions()};
}

QCoro::Task<ExitCode> runResolve(CommandContext *context)
{
    const auto mode = resolveModeOf(context->arguments());
    if (!mode)
        co_return context->out().failUsage(u"--as must be sent or not-sent."_s);
    const bool splits = context->arguments().has(u"arrived-up-to"_s);
    if (splits && *mode != UnfinishedBatch::Mode::FindOut)
        co_return context->out().failUsage(u"--as and --arrived-up-to cannot be combined."_s);
    const auto entries = co_await wantedEntries(context);
    if (!entries)
        co_return entries.error();
    auto code = co_await finishReturnedElsewhere(context, &*entries);
    if (entries->empty()) {
        if (code != ExitCode::Unknown)
            context->out().note(u"No unfinished entries."_s);
        co_return code;
    }
    if (splits && entries->size() > 1)
        co_return context->out().failUsage(u"Several brokers have unfinished entries. Add --run or --connection."_s);
    warnOfWrongAnswer(context->out(), *mode);
    UnfinishedBatch::Summary total;
    for (const auto &[broker, those] : *entries)
        code = worse(code, co_await resolveAt(context, those, *mode, &total));
    if (*mode != UnfinishedBatch::Mode::FindOut || (splits && code != ExitCode::Usage))
        tellSummary(context->out(), total);
    co_return code;
}

} // namespace dlo
