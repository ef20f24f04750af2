// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/commandsamples.h"

#include "command/commandfiles.h"
#include "command/counted.h"
#include "messages/diagnosis/queueexpectations.h"
#include "journal/journal.h"
#include "views/common/text/schemafilesentences.h"

#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

std::vector<CommandOption> CommandSamples::options()
{
    return {
        {u"healthy"_s, u"FILE"_s,
         u"Messages that the consumer accepts, in any format that `import` reads. They tell failure causes apart where the error does not."_s},
        {u"schema"_s, u"FILE"_s, u"A JSON Schema for the same purpose, in place of the one attached to the queue."_s}};
}

ExitCode CommandSamples::readArguments()
{
    const CommandArguments &arguments = m_context.arguments();
    if (arguments.has(u"healthy"_s)) {
        const QString file = arguments.value(u"healthy"_s);
        if (const auto claimed = commandfiles::claim(m_context, file); !claimed)
            return claimed.error();
        auto messages = SampleLoader::readFile(file, userfile::Source::Any);
        if (!messages)
            return commandfiles::fail(m_context, messages.error());
        m_given.file = *std::move(messages);
    }
    if (arguments.has(u"schema"_s)) {
        const auto schema = schemafile::readJsonSchema(arguments.value(u"schema"_s));
        if (!schema)
            return m_context.out().fail(ExitCode::File, sentences::schemaFileFault(schema.error()),
                                        {.code = schema.error().place.code()});
        m_given.schema = *schema;
    }
    return ExitCode::Done;
}

QCoro::Task<ExitCode> CommandSamples::load(Broker *broker, const std::vector<DeadLetter> *letters)
{
    std::map<QString, SampleLoader::Survey> byQueue;
    for (const DeadLetter &letter : *letters) {
        const QString &queue = letter.address.queue;
        if (!m_sampled.contains(queue) && byQueue[queue].wants(letter.sourceQueue))
            byQueue[queue].letters.push_back(letter);
    }
    if (!broker->expectations())
        broker->setExpectations(std::make_shared<QueueExpectations>());
    for (const auto &[queue, first] : byQueue) {
        m_sampled.insert(queue);
        const auto [journal, key] = m_context.historyOf(*broker);
        const SampleLoader::Connection connection{broker, journal, key};
        SampleLoader loader;
        const Expectations found = co_await loader.load(connection, first.letters, m_given);
        if (!m_given.file.empty() && found.source() != Expectations::Source::File)
            co_return commandfiles::fail(m_context,
                                         SampleLoader::unusableFile(m_context.arguments().value(u"healthy"_s)));
        if (!m_given.file.empty() && found.sampleCount() < Expectations::fewestSamples)
            m_context.out().warn(
                u"few-healthy"_s,
                u"The file has only %1. A full comparison needs at least %2."_s.arg(
                    counted(found.sampleCount(), u"usable healthy message", u"usable healthy messages"),
                    QString::number(Expectations::fewestSamples)));
        broker->expectations()->set(queue, found);
    }
    co_return ExitCode::Done;
}

} // namespace dlo
