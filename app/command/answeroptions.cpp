// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/answeroptions.h"

#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "command/repeatedoptions.h"
#include "base/platform/shell.h"
#include "triage/notes/decisionstore.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::answeroptions {

namespace {

using Answer = QueueAnswers::Answer;

QueueAnswers answersIn(const CommandArguments &arguments, const QString &queue)
{
    QueueAnswers given;
    for (const Question question : QueueAnswers::questions) {
        for (const QString &subject : arguments.values(QueueAnswers::nameOf(question)))
            given.add({queue, question, subject});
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
    out.result(u"Answers for %1: %2."_s.arg(queue, texts.isEmpty() ? u"none"_s : texts.join(u". "_s)),
               JsonRecord().text("queue", queue).array("answers", records).take());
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
    if (const ExitCode loaded = co_await context->syncDecisions(); loaded != ExitCode::Done)
        co_return loaded;
    DecisionStore &store = context->decisions();
    const DecisionScope scope{.connections = {profile.id}};
    const QueueAnswers answers = store.answers(scope);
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
    QueueAnswers forgotten;
    for (const Answer &answer : answers.all()) {
        if (arguments.has(u"forget-answers"_s) && answer.queue == queue)
            forgotten.add(answer);
    }
    store.setAnswers(scope, answersIn(arguments, queue), forgotten);
    if (const ExitCode saved = co_await context->syncDecisions(); saved != ExitCode::Done)
        co_return saved;
    printAnswers(context->out(), queue, store.answers(scope));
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
    return options.isEmpty() ? QString() : u"mark"_s + nameAndOptions(finding.queue(), options);
}

void save(CommandContext &context, const CommandConnection &connection, const std::vector<Finding> &findings)
{
    QueueAnswers answers;
    for (const Finding &finding : findings)
        answers.addFor(finding);
    context.decisions().setAnswers(context.decisionScope(connection), answers);
}

} // namespace dlo::answeroptions
