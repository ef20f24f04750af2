// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/draft/planselection.h"

#include "base/core/job.h"
#include "brokers/queueroles.h"
#include "command/commandfiles.h"
#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/jsonrecord.h"
#include "command/namelookup.h"
#include "command/queuecheck.h"
#include "redrive/plan/methodchoice.h"
#include "command/readwarnings.h"
#include "payload/chain/queuedecoders.h"
#include "base/core/typedvalue.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString noSuchLetterText(const QString &queue, const QString &id, const LetterFilter &filter)
{
    QString text = u"Queue \"%1\" has no dead letter with ID or name \"%2\""_s.arg(queue, id);
    text += filter.line().isEmpty() ? u"."_s : u" that matches the filter."_s;
    if (typedvalue::unwrapped(id) != id)
        text += u" The ID has quotes, white space or invisible characters."_s;
    return text;
}

//! An empty --id, as from an unset shell variable, must not select the messages that lack some kind of ID.
bool isAmong(const QStringList &ids, const QString &id)
{
    return !id.isEmpty() && ids.contains(id);
}

QCoro::Task<> learnSpelling(Broker *broker, std::vector<DeadLetter> sample)
{
    co_await onWorker([&sample, decoder = MessageDecoder::of(broker)] {
        for (const DeadLetter &letter : sample)
            decoder.learnSpelling(letter);
    });
}

} // namespace

PlanSelection::PlanSelection(CommandContext &context)
    : m_context(context)
    , m_filter(context)
{ }

ExitCode PlanSelection::readArguments()
{
    if (const ExitCode read = m_filter.readArguments(); read != ExitCode::Done)
        return read;
    auto request = planoptions::read(m_context);
    if (!request)
        return request.error();
    m_request = *std::move(request);
    if (m_request.choices.onlyRepaired)
        m_filter.needCauses();
    return ExitCode::Done;
}

void PlanSelection::noteRead(const DeadLetter &letter)
{
    constexpr qsizetype mostBytes = qsizetype(512) * 1024 * 1024;
    if (m_sample.size() < SpellingSurvey::sampleSize)
        m_sample.push_back(letter);
    if (!m_keepsList)
        return;
    m_listedBytes += LetterBlock::contentSize(letter);
    DeadLetter &kept = m_unpacked.emplace_back(letter);
    if (m_listedBytes > mostBytes) // the checks need little more than its position
        kept.payload = {};
}

//! \a matches are among those that were read since the last call, in the same order.
std::vector<LetterEntry> PlanSelection::pack(std::vector<DeadLetter> matches)
{
    std::vector<LetterEntry> packed;
    if (!m_keepsList) {
        for (const LetterEntry &entry : LetterEntry::ofAll(std::move(matches)))
            packed.push_back(entry.withListPosition(++m_position));
        return packed;
    }
    for (size_t at = 0; auto &letter : m_unpacked) {
        if (at < matches.size() && letter.key() == matches[at].key())
            letter.payload = matches[at++].payload;
    }
    for (const LetterEntry &entry : LetterEntry::ofAll(std::exchange(m_unpacked, {}))) {
        m_listed.push_back(entry.withListPosition(++m_position));
        if (packed.size() < matches.size() && entry.key() == matches[packed.size()].key())
            packed.push_back(m_listed.back());
    }
    return packed;
}

QCoro::Task<ExitCode> PlanSelection::read(CommandConnection *connection)
{
    Broker *broker = connection->broker.get();
    const Capabilities can = broker->info().capabilities;
    const PlanChoices &choices = m_request.choices;
    if (const ExitCode fits = planoptions::checkFor(m_context, choices, can); fits != ExitCode::Done)
        co_return fits;
    if (const ExitCode may = mayList(m_context, *connection); may != ExitCode::Done)
        co_return may;
    const QStringList ids = m_context.arguments().values(u"id"_s);
    LetterQuery query = queryOf(m_context.arguments(), broker->clock());
    if (ids.size() == 1 && can.identity == Identity::Strong)
        query.onlyRow = ids.constFirst();
    LetterStream stream(m_context, *broker, query, ReadAhead::Allowed);
    if (const auto &fix = m_request.savedFix; fix && fix->queue != stream.query().queue)
        co_return m_context.out().fail(ExitCode::Usage,
                                       u"The fix \"%1\" was saved for queue \"%2\", not \"%3\"."_s.arg(
                                           fix->name, fix->queue, m_context.arguments().words.constFirst()),
                                       {.code = u"fix-other-queue"_s});
    m_keepsList |= can.reading != ReadEffect::None;
    stream.setObserver(std::bind_front(&PlanSelection::noteRead, this));
    if (choices.limit && listsOldestFirst(can) && ids.isEmpty() && !choices.onlyRepaired && !m_request.edited)
        m_filter.setLimit(*choices.limit);
    if (const ExitCode read = co_await readStream(&stream); read != ExitCode::Done)
        co_return read;
    if (m_keepsList)
        m_list = {.entries = std::make_shared<const EntryList>(std::move(m_listed)),
                  .coverage = stream.hasReadWholeList() ? LoadedList::Coverage::Queues : LoadedList::Coverage::None,
                  .isCurrent = true};
    if (const ExitCode checked = m_filter.checkCommas(choices.actionOn(can)); checked != ExitCode::Done)
        co_return checked;
    co_return co_await keepPassed(broker);
}

QCoro::Task<ExitCode> PlanSelection::readStream(LetterStream *stream)
{
    const QStringList ids = m_context.arguments().values(u"id"_s);
    const Capabilities can = stream->broker().info().capabilities;
    QSet<QString> missing(ids.begin(), ids.end());
    QSet<QString> unseen = missing;
    NameLookup names(&stream->broker(), ids);
    std::vector<LetterEntry> byMessageId;
    // With a weak identity, only the whole queue shows whether a message is still unique.
    while (ids.isEmpty() || can.identity != Identity::Strong || !unseen.isEmpty()) {
        auto matches = co_await m_filter.next(stream);
        if (!matches)
            co_return matches.error();
        const std::vector<LetterEntry> page = pack(*std::move(matches));
        if (page.empty())
            break;
        for (const LetterEntry &entry : page) {
            if (ids.isEmpty()) {
                m_selected.push_back(entry);
            } else if (isAmong(ids, entry.rowId()) || isAmong(ids, entry.transactionId())) {
                if (LetterStream::hasUniqueRowId(entry.letter()))
                    unseen.remove(entry.rowId());
                missing -= {entry.rowId(), entry.transactionId()};
                m_selected.push_back(entry);
            } else if (can.deadLetterQueues && isAmong(ids, entry.messageId())) {
                byMessageId.push_back(entry);
            }
        }
        if (!missing.isEmpty())
            co_await names.add(page);
    }
    // An ID counts as a message ID only if it matched no ID or transaction ID.
    std::ranges::copy_if(byMessageId, std::back_inserter(m_selected),
                         [&missing](const LetterEntry &entry) { return missing.contains(entry.messageId()); });
    for (size_t at = 0; can.deadLetterQueues && !missing.isEmpty() && at < m_selected.size(); ++at) {
        if (const QString id = m_selected[at].messageId(); !id.isEmpty())
            missing.remove(id);
    }
    if (ids.contains(QString()))
        missing.insert({});
    m_filter.report(*stream);
    m_lacksSome = warnOfRead(m_context, *stream) && ids.isEmpty();
    co_return co_await takeNamed(stream, &names, missing);
}

QCoro::Task<ExitCode> PlanSelection::takeNamed(LetterStream *stream, NameLookup *names, QSet<QString> missing)
{
    CommandOutput &out = m_context.out();
    const QString queue = m_context.arguments().words.constFirst();
    if (stream->read() == 0) {
        if (const auto known = co_await checkQueue(&m_context, &stream->broker(), queue); known != ExitCode::Done)
            co_return known;
    }
    for (const QString &id : std::as_const(missing)) {
        const auto named = co_await names->unique(&out, id);
        if (!named)
            co_return named.error();
        if (named->empty())
            co_return out.fail(ExitCode::NotFound,
                               noSuchLetterText(queue, id, m_filter)
                                   + (stream->unreadable() > 0
                                          ? u" It may be among the rows that the broker cannot list."_s
                                          : QString()),
                               {.code = u"no-letter"_s});
        std::ranges::copy_if(*named, std::back_inserter(m_selected),
                             [this](const LetterEntry &entry) { return !std::ranges::contains(m_selected, entry); });
    }
    std::ranges::sort(m_selected, {}, &LetterEntry::listPosition);
    co_return ExitCode::Done;
}

//! --passed-by
QCoro::Task<ExitCode> PlanSelection::keepPassed(Broker *broker)
{
    if (!m_context.arguments().has(u"passed-by"_s))
        co_return ExitCode::Done;
    const QString name = m_context.arguments().value(u"passed-by"_s);
    const QString queue = m_context.arguments().words.constFirst();
    const auto groups = co_await broker->groups();
    if (!groups)
        co_return m_context.out().fail(groups.error());
    const auto group = std::ranges::find_if(*groups, [&](const ConsumerGroup &each) {
        return each.name == name && each.queue == queue && !each.committed.isEmpty();
    });
    if (group == groups->end())
        co_return m_context.out().fail(ExitCode::NotFound,
                                       u"No consumer group \"%1\" has committed offsets for \"%2\"."_s.arg(name, queue),
                                       {.code = u"unknown-group"_s});
    std::erase_if(m_selected, [&group](const LetterEntry &entry) { return !hasPassed(*group, entry.letter()); });
    co_return ExitCode::Done;
}

QCoro::Task<std::expected<EditedExport::Fix, ExitCode>> PlanSelection::fixOfExport(Broker *broker)
{
    auto fix = co_await onWorker([this, rules = RepublishRules::of(broker)] {
        std::vector<DeadLetter> candidates(m_selected.size());
        std::ranges::transform(m_selected, candidates.begin(), &LetterEntry::letter);
        return m_request.edited->fixFor(std::move(candidates), rules);
    });
    if (!fix)
        co_return std::unexpected(commandfiles::fail(m_context, fix.error()));
    m_lacksSome |= !fix->problems.empty();
    for (const FileFault &problem : fix->problems)
        m_context.out().warn(u"edited-row"_s, problem.sentence());
    if (!fix->ignoredHeaders.isEmpty())
        m_context.out().warn(u"edited-failure-header"_s,
                             u"Edits of failure headers are not applied, because a redrive leaves those out: %1."_s.arg(
                                 fix->ignoredHeaders.join(u", ")));
    JsonRecord json;
    json.number("edited", std::ssize(fix->letters))
        .number("unchanged", fix->unchanged)
        .number("problems", std::ssize(fix->problems));
    m_context.out().note(u"The file changes %1. Left out %2 and %3."_s.arg(
                             counted(std::ssize(fix->letters), u"message", u"messages"),
                             counted(fix->unchanged, u"unchanged row", u"unchanged rows"),
                             counted(std::ssize(fix->problems), u"row with a problem", u"rows with problems")),
                         json.takeAs("editedExport"));
    co_return *std::move(fix);
}

QCoro::Task<std::expected<PlanDraft, ExitCode>> PlanSelection::draft(CommandConnection *connection,
                                                                     PlannedLetters letters, PlanChoices choices)
{
    Broker *broker = connection->broker.get();
    if (m_request.edited) {
        auto fix = co_await fixOfExport(broker);
        if (!fix)
            co_return std::unexpected(fix.error());
        choices.change = fix->change;
        letters = std::move(fix->letters);
    }
    if (!choices.change.isNone() && !letters.empty()) {
        co_await learnSpelling(broker, std::exchange(m_sample, {}));
        const bool hasReadPart
            = m_context.arguments().has(u"id"_s) && broker->info().capabilities.reading == ReadEffect::None;
        if (hasReadPart && broker->decoders()->usesBase64(letters.anyKey().queue)) {
            auto sample = co_await readSample(&m_context, broker, SpellingSurvey::sampleSize);
            co_await learnSpelling(broker, std::move(sample).value_or(std::vector<DeadLetter>()));
        }
    }
    const auto [journal, key] = m_context.historyOf(*broker);
    const RedriveHistory history{journal, key};
    choices.action = co_await harmlessAction(choices, letters, broker, m_context.withKeys({}).keys, history);
    PlanDraft made(planConnectionOf(*connection), broker, {.letters = std::move(letters)}, std::move(choices));
    co_await completeDraft(&m_context, broker, &made);
    co_return made;
}

} // namespace dlo
