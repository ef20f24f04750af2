// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/connectionchoice.h"
#include "command/jsonrecord.h"
#include "command/planoutput.h"
#include "command/redriverecord.h"
#include "command/texttable.h"
#include "base/core/typedvalue.h"
#include "messages/exchange/letterline.h"
#include "journal/trash/journalarchive.h"
#include "journal/entries/journalrescues.h"
#include "journal/entries/journalrow.h"
#include "journal/trash/trashfilter.h"
#include "triage/history/historydecoder.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/trashtexts.h"
#include "redrive/republishrules.h"
#include "command/commandteam.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QByteArray trashRecord(const TrashedLetter &found)
{
    constexpr std::array fates{"removed"_L1, "may-be-removed"_L1, "moved"_L1, "may-be-moved"_L1};
    constexpr std::array payloads{"kept"_L1, "encrypted"_L1, "none"_L1, "emptied"_L1, "locked"_L1};
    return JsonRecord()
        .number("entry", found.entry.id)
        .text("fate", QString(fates.at(size_t(found.fate))))
        .text("payload", QString(payloads.at(size_t(found.kept))))
        .number("payloadBytes", found.payloadBytes)
        .raw("journal", redriverecord::ofEntry(found.entry))
        .take();
}

QStringList trashRow(const TrashedLetter &found)
{
    const JournalEntry &entry = found.entry;
    const QString action = rescueCodeOf(entry) != VerdictCode::None ? u"rescue"_s : journalrow::nameOf(entry.action);
    const QString size = found.kept == TrashKept::Whole ? QString::number(found.payloadBytes) : u"-"_s;
    return {QString::number(entry.id), sentences::utcTime(entry.at), action,    size, entry.connectionName,
            entry.letter.queue,        entry.letter.rowId,           entry.note};
}

//! Scripts pass ordinary text to --search, which must not be refused or read as a negation.
std::expected<QString, ExitCode> trashFilterOf(const QString &text, CommandOutput &out)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto search = LetterSearch::read(text, now);
    if (search && !TrashFilter::isProse(*search))
        return text;
    const QString why = search ? u"To use it as a filter, put its words in quotes or name a field."_s
                               : sentences::ofSearchErrorAt(search.error());
    if (!TrashFilter::parse(text, now))
        return std::unexpected(out.fail(ExitCode::Usage, u"Invalid filter. "_s + why, {.code = u"invalid-filter"_s}));
    if (!out.isJson())
        out.warn(u"searched-as-words"_s, u"The text is searched as plain words. "_s + why);
    return TrashFilter::asWords(text);
}

QCoro::Task<ExitCode> listTrash(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    const qsizetype limit = typedvalue::count(arguments.value(u"limit"_s)).value_or(500);
    const auto filter = trashFilterOf(arguments.value(u"search"_s), out);
    if (!filter)
        co_return filter.error();
    TrashQuery query{.words = *filter};
    if (connectionchoice::isNamed(arguments)) {
        const auto profile = context->chosen();
        if (!profile)
            co_return profile.error();
        query.broker = co_await context->journalKey(context->matcher(*profile));
    }
    JournalArchive archive(context->journalForReading());
    if (!filter->isEmpty()) {
        const auto keys = context->keyRing();
        if (!keys)
            co_return keys.error();
        archive.setDecoders([context, keys](const QString &broker, const QString &connection) {
            return offlineDecoder(context->journalFile(), broker, context->savedProfile(connection), *keys);
        });
    }
    qint64 untested = 0;
    std::optional<qint64> below;
    qsizetype listed = 0;
    do {
        const auto page = co_await archive.trash(query, below, std::min(limit - listed, JournalArchive::pageSize), {},
                                                 JournalArchive::pageTime);
        if (!page)
            co_return out.fail(page.error(), context->journalFile());
        QList<QStringList> rows;
        for (const TrashedLetter &found : page->letters) {
            if (listed++ == 0 && !out.isJson())
                rows.append(u"ENTRY,BEGUN (UTC),ACTION,BYTES,CONNECTION,QUEUE,ID,NOTE"_s.split(u','));
            if (out.isJson())
                out.record(trashRecord(found));
            else
                rows.append(trashRow(found));
        }
        printTable(out, rows);
        below = page->next;
        untested += page->untested;
    } while (below && listed < limit && !context->isInterrupted() && !out.isBroken());
    if (listed == 0 && !query.words.isEmpty() && !out.isJson())
        out.note(u"No matches."_s);
    if (untested > 0 && !out.isJson())
        out.warn(
            u"searched-as-stored"_s,
            u"Entries not fully searched because they are erased, encrypted or not decodable: %1."_s.arg(untested));
    co_return ExitCode::Done;
}

//! The message of a trash entry, if it can be published on this broker.
QCoro::Task<std::expected<DeadLetter, ExitCode>> restorable(CommandContext *context, qint64 id,
                                                            std::function<bool(const JournalEntry &)> isOfBroker)
{
    const auto fails = [context, id](ExitCode code, const QString &text, const QString &name) {
        return std::unexpected(context->out().fail(code, text.arg(id), {.code = name}));
    };
    const auto entry = co_await context->journalForReading().entry(id);
    if (!entry && entry.error().kind != ErrorKind::NotFound)
        co_return std::unexpected(context->out().fail(entry.error(), context->journalFile()));
    if (!entry || !fateOf(*entry))
        co_return fails(ExitCode::NotFound, u"The trash has no entry %1."_s, u"no-entry"_s);
    if (!entry->computer.isEmpty())
        co_return std::unexpected(failOnOtherComputer(context->out(), entry->who, entry->computer));
    if (!isOfBroker(*entry))
        co_return fails(ExitCode::Refused, u"Entry %1 belongs to another broker."_s, u"other-broker"_s);
    if (isOpen(entry->step))
        co_return fails(ExitCode::Refused, u"Entry %1 is unfinished. Use `resolve` first."_s, u"unresolved"_s);
    auto letter = co_await context->journalForReading().kept(id);
    if (!letter)
        co_return std::unexpected(context->out().fail(letter.error(), context->journalFile()));
    if (!letter->payload.isPresent()) {
        JournalArchive archive(context->journalForReading());
        if (const auto stored = co_await archive.entry(id); stored && stored->kept == TrashKept::Locked)
            co_return fails(ExitCode::Refused, u"Entry %1: "_s + trashtexts::whyNoPayload(*stored),
                            u"payload-locked"_s);
        co_return fails(ExitCode::Refused, u"The trash does not have the payload of entry %1."_s,
                        u"payload-not-kept"_s);
    }
    if (isDecrypted(letter->protection) && !context->arguments().has(u"decrypted"_s))
        co_return fails(ExitCode::Refused,
                        u"Entry %1 is encrypted. Use --decrypted to write its payload to the plan."_s,
                        u"payload-decrypted"_s);
    co_return *std::move(letter);
}

QCoro::Task<ExitCode> planRestore(CommandContext *context)
{
    const auto profile = context->chosen();
    if (!profile)
        co_return profile.error();
    std::vector<JournalEntry> entries;
    const std::function<bool(const JournalEntry &)> mayBeOfBroker
        = [&entries, matcher = context->matcher(*profile)](const JournalEntry &entry) {
              entries.push_back(entry);
              return matcher.mayMatch(entry.broker, entry.account);
          };
    std::vector<DeadLetter> letters;
    QStringList words = context->arguments().words; // in the order in which they were removed
    std::ranges::sort(words, {}, [](const QString &word) { return typedvalue::serial(word); });
    for (const QString &word : std::as_const(words)) {
        const qint64 id = typedvalue::serial(word).value_or(0);
        if (id < 1)
            co_return context->out().failUsage(u"ENTRY must be an entry number."_s);
        auto letter = co_await restorable(context, id, mayBeOfBroker);
        if (!letter)
            co_return letter.error();
        letters.push_back(*std::move(letter));
    }
    const auto opened = co_await context->open(*profile);
    if (!opened)
        co_return opened.error();
    const BrokerMatcher matcher = context->matcher(*profile, (*opened)->broker->info().identity);
    for (const JournalEntry &entry : entries) {
        if (entry.broker != *(*opened)->key && !matcher.matches(entry.broker, entry.account))
            co_return context->out().fail(ExitCode::Refused, u"Entry %1 belongs to another broker."_s.arg(entry.id),
                                          {.code = u"other-broker"_s});
    }
    const auto rules = RepublishRules::of((*opened)->broker.get());
    const auto needsMapping = [&rules, to = context->arguments().value(u"to-queue"_s)](const DeadLetter &letter) {
        return to != letter.address.queue && rules.lacksMappingOf(letter);
    };
    if (std::ranges::any_of(letters, needsMapping))
        co_return context->out().fail(
            ExitCode::Refused,
            u"The failure mapping has changed since these messages were removed. Use the earlier one, or restore them to their DLQ with --to-queue and redrive them from there."_s,
            {.code = codeName(VerdictCode::NoOriginal)});
    if ((*opened)->broker->info().capabilities.hasExchanges && letters.size() > 1)
        context->out().note(u"The messages are sent in the order in which they were removed."_s);
    auto writing
        = writePushPlan(context, *opened, {.letters = std::move(letters)}, context->arguments().value(u"plan"_s));
    co_return co_await writing;
}

} // namespace

CommandPage trashPage()
{
    return {
        .name = u"trash"_s,
        .arguments = u"[ENTRY … --plan FILE]"_s,
        .most = 100'000,
        .summary = u"List the trash, or write a plan that restores entries."_s,
        .examples = {u"--search ORD-8812"_s, u"41 42 --plan restore.plan.jsonl"_s},
        .description
        = u"Without ENTRY, lists the messages that were deleted, redriven or rescued, newest first. With "
          "--connection or --url, only those of that broker are listed.\n\n"
          "With ENTRY and --plan, writes a plan that publishes those messages to their source queues, or back to their "
          "DLQ if they name none. Nothing is "
          "sent: check and run the plan with `redrive`. A message that was already redriven needs "
          "--yes-sent-before there.\n\n"
          "JSON: one object per entry with entry, fate (removed, may-be-removed, moved, may-be-moved), payload "
          "(kept, encrypted, none, emptied, locked), payloadBytes and journal (as printed by `journal`). With --plan: "
          "{\"plan\":{file, letters, bytes, payloadsLeftOut}}."_s,
        .options
        = std::vector<
              CommandOption>{{.name = u"search"_s,
                              .value = u"FILTER"_s,
                              .meaning
                              = u"List only entries that match this filter or list of values. Plain words also find the reason, user and connection. Text that is not a filter is searched as words."_s,
                              .mayStartWithSlash = true},
                             {u"limit"_s, u"N"_s, u"List at most N entries (default: 500)."_s, false, checkCount},
                             {u"plan"_s, u"FILE"_s, u"Write a plan that restores the given entries."_s},
                             {u"decrypted"_s, {}, u"Write payloads that the trash keeps encrypted to the plan."_s}}
            + pushPlanOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runTrash(CommandContext *context)
{
    const bool restores = context->arguments().has(u"plan"_s);
    if (restores == context->arguments().words.isEmpty())
        co_return context->out().failUsage(u"To restore messages, specify both entry numbers and --plan."_s);
    auto task = restores ? planRestore(context) : listTrash(context);
    co_return co_await task;
}

} // namespace dlo
