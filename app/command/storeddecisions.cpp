// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/storeddecisions.h"

#include "command/jsonrecord.h"
#include "command/letterstream.h"
#include "command/readwarnings.h"
#include "decisions/decisionwatch.h"
#include "letters/groups/groupreader.h"
#include "command/conditionsjson.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace dlo {

StoredDecisions::StoredDecisions(CommandContext &context, CommandConnection &connection)
    : m_context(&context)
    , m_connection(&connection)
    , m_ids(context.savedIdsOf(connection.profile))
{
    if (connection.key) // for a broker that has no saved connection
        m_ids += *connection.key;
}

QString StoredDecisions::fileOf(const CommandContext &context)
{
    return context.folders().data + u"/group-notes.json"_s;
}

Result<StoredDecisions> StoredDecisions::tryToLoad(CommandContext &context, CommandConnection &connection)
{
    const auto stored = GroupNotesFile(fileOf(context)).read();
    if (!stored)
        return fail(stored.error());
    StoredDecisions result(context, connection);
    result.m_notes = ConnectionNotes::select(*stored, result.m_ids, GroupBy().id());
    result.m_decisions = result.m_notes.decisions([&](const QString &key, const QString &identity) {
        return connection.key && key == *connection.key && !connection.broker->info().identity.contradicts(identity);
    });
    return result;
}

std::expected<StoredDecisions, ExitCode> StoredDecisions::load(CommandContext &context, CommandConnection &connection)
{
    return tryToLoad(context, connection).transform_error([&context](const Error &error) {
        return context.out().fail(ExitCode::File, u"Could not load the decisions. %1"_s.arg(error.serverText), error);
    });
}

QByteArray StoredDecisions::toJson(const Decision &decision)
{
    JsonRecord json;
    json.text("kind", QString(storedName(decision.kind)))
        .textOrNull("label", decision.label)
        .texts("eventTypes", decision.eventTypes)
        .textOrNull("filter", decision.filter)
        .raw("conditions", conditionsJson(decision))
        .number("untilMs", decision.until)
        .flag("awaitsRecovery", decision.awaitsRecovery);
    return json.take();
}

QCoro::Task<std::expected<StoredDecisions::Reading, ExitCode>> StoredDecisions::read(LetterQuery query)
{
    Broker *broker = m_connection->broker.get();
    LetterStream stream(*m_context, *broker, query, ReadAhead::Allowed);
    CommandSamples samples(*m_context);
    std::vector<LetterEntry> letters;
    while (true) {
        auto page = co_await stream.next();
        if (!page)
            co_return std::unexpected(m_context->out().fail(page.error()));
        if (page->empty())
            break;
        if (const ExitCode loaded = co_await samples.load(broker, &*page); loaded != ExitCode::Done)
            co_return std::unexpected(loaded);
        for (const LetterEntry &entry : LetterEntry::ofAll(*std::move(page)))
            letters.push_back(entry.withListPosition(quint32(letters.size() + 1)));
    }
    Reading reading{.isComplete = !warnOfRead(*m_context, stream)};
    DecisionSources sources{.decisions = m_decisions,
                            .notes = m_notes,
                            .rules = RepublishRules::of(broker),
                            .now = QDateTime::currentMSecsSinceEpoch()};
    const QString queue = stream.query().queue.value_or(QString());
    const DecisionsByQueue own{{queue, letters.empty() ? DecisionsByCause() : m_decisions.value(queue)}};
    sources.verdicts = co_await readVerdicts(m_context->historyOf(*broker).first, own);
    auto sorting = QtConcurrent::run([&] { return sortMessages(queue, letters, sources); });
    reading.sorted = co_await qCoro(sorting).takeResult();
    reading.list = {.entries = std::make_shared<const EntryList>(std::move(letters)),
                    .coverage = stream.hasReadWholeList() ? LoadedList::Coverage::Queues : LoadedList::Coverage::None,
                    .isCurrent = true};
    co_return reading;
}

ExitCode StoredDecisions::change(const QString &queue, const QString &cause,
                                 const std::function<CauseNote(CauseNote)> &edit)
{
    const GroupNotesFile file(fileOf(*m_context));
    const auto saved = file.read().and_then([&](const GroupNotesFile::Notes &stored) {
        GroupNoteId id{m_ids.value(0), GroupBy().id(), GroupReader::valueOfCause(cause).key, queue};
        const auto hasRecord
            = [&](const QString &connection) { return stored.contains({connection, id.by, id.key, queue}); };
        if (const auto owner = std::ranges::find_if(m_ids, hasRecord); owner != m_ids.end())
            id.connection = *owner;
        return file.put(id, edit(ConnectionNotes::select(stored, m_ids, id.by).ofQueue(queue).value(id.key)));
    });
    return saved
        ? ExitCode::Done
        : m_context->out().fail(ExitCode::File, u"Could not save the decision. %1"_s.arg(saved.error().serverText),
                                saved.error());
}

} // namespace dlo
