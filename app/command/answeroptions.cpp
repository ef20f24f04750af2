// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/answeroptions.h"

#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "platform/shell.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::answeroptions {

namespace {

using Answer = QueueAnswers::Answer;

std::vector<Answer> answersIn(const CommandArguments &arguments, const QString &queue)
{
    std::vector<Answer> given;
    for (const Question question : QueueAnswers::questions) {
        for (const QString &subject : arguments.values(QueueAnswers::nameOf(question)))
            given.push_back({queue, question, subject});
    }
    return given;
}

void printAnswers(CommandOutput &out, const QString &queue, const QueueAnswers &answers)
{
    QByteArrayList records;
    QStringList texts;
    for (const Answer &answer : answers.all()) {
        if (answer.queue != queue)
            continue;
        records += JsonRecord()
                       .text("answer", QString(QueueAnswers::nameOf(answer.question)))
                       .textOrNull("group", answer.subject)
                       .take();
        texts += answer.text();
    }
    if (out.isJson())
        out.record(JsonRecord().text("queue", queue).raw("answers", '[' + records.join(',') + ']').take());
    else
        out.line(u"Answers for %1: %2."_s.arg(queue, texts.isEmpty() ? u"none"_s : texts.join(u". "_s)));
}

} // namespace

std::vector<CommandOption> forMark()
{
    const auto checkGroup = [](const QString &value) { return value.isEmpty() ? u"a consumer group"_s : QString(); };
    return {
        {QueueAnswers::nameOf(Question::ToleratesRepeats), u"GROUP"_s,
         u"This consumer group may get a message again that it has processed."_s, true, checkGroup},
        {QueueAnswers::nameOf(Question::IndependentEvents), {}, u"The order of the queue's events does not matter."_s},
        {QueueAnswers::nameOf(Question::IgnoresRoutingKey), {}, u"The queue's consumers ignore the routing key."_s},
        {QueueAnswers::nameOf(Question::AcceptsPlainText), {}, u"The queue may store decrypted payloads."_s},
        {u"show-answers"_s, {}, u"Print the queue's saved answers."_s},
        {u"forget-answers"_s, {}, u"Remove them."_s}};
}

bool areGiven(const CommandArguments &arguments)
{
    return std::ranges::any_of(forMark(), [&arguments](const CommandOption &each) { return arguments.has(each.name); });
}

QCoro::Task<ExitCode> mark(CommandContext *context, ConnectionProfile profile)
{
    const CommandArguments &arguments = context->arguments();
    QueueAnswers answers = QueueAnswers::of(profile.options);
    QString queue = arguments.words.value(0);
    // A stored name needs no connection: its queue may no longer exist.
    if (!std::ranges::contains(answers.all(), queue, &Answer::queue)) {
        const auto opened = co_await context->open(profile);
        if (!opened)
            co_return opened.error();
        Broker *broker = (*opened)->broker.get();
        if (const ExitCode known = co_await checkQueue(context, broker, queue); known != ExitCode::Done)
            co_return known;
        queue = broker->canonicalName(queue).value_or(queue);
    }
    const std::vector<Answer> given = answersIn(arguments, queue);
    const bool forgets = arguments.has(u"forget-answers"_s);
    const auto edit = [&](QMap<QString, QString> &options) {
        const QueueAnswers stored = answers = QueueAnswers::of(options);
        for (const Answer &answer : stored.all()) {
            if (forgets && answer.queue == queue)
                answers.remove(answer);
        }
        for (const Answer &answer : given)
            answers.add(answer);
        answers.writeTo(options);
    };
    if (forgets || !given.empty()) {
        if (const auto saved = context->changeOptions(profile.id, edit); !saved)
            co_return context->out().fail(saved.error());
    }
    printAnswers(context->out(), queue, answers);
    co_return ExitCode::Done;
}

QString commandFor(const Finding &finding)
{
    QString options;
    for (const Answer &answer : QueueAnswers::neededFor(finding)) {
        options += u" --"_s + QueueAnswers::nameOf(answer.question);
        if (!answer.subject.isEmpty())
            options += u' ' + platform::shellWord(answer.subject);
    }
    return options.isEmpty() ? QString() : u"mark "_s + platform::shellWord(finding.queue()) + options;
}

ExitCode save(CommandContext &context, CommandConnection &connection, const std::vector<Finding> &findings)
{
    const auto edit = [&findings](QMap<QString, QString> &options) {
        QueueAnswers answers = QueueAnswers::of(options);
        for (const Finding &finding : findings)
            answers.addFor(finding);
        answers.writeTo(options);
    };
    edit(connection.profile.options);
    if (findings.empty() || connection.profile.temporary)
        return ExitCode::Done;
    const auto saved = context.changeOptions(connection.profile.id, edit);
    return saved ? ExitCode::Done : context.out().fail(saved.error());
}

} // namespace dlo::answeroptions
