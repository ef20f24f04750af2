// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planfixes.h"

#include "command/commandcontext.h"
#include "command/commandfiles.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/stoponinterrupt.h"
#include "plan/changescope.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace dlo::planfixes {

QCoro::Task<std::vector<DeadLetter>> repairedBy(CommandContext *context, Broker *broker, Change fix,
                                                std::optional<QString> cause, std::vector<DeadLetter> candidates)
{
    const qint64 all = std::ssize(candidates);
    auto future = QtConcurrent::run(scopeOfFix, fix, cause, std::move(candidates), RepublishRules::of(broker),
                                    stopOnInterrupt(context));
    FixScope scope = co_await qCoro(future).takeResult();
    const qint64 matched = std::ssize(scope.letters);
    QString text = u"The fix matches %1 of %2%3."_s.arg(QString::number(matched),
                                                        counted(scope.ofCause, u"message", u"messages"),
                                                        cause ? u" with its failure cause"_s : QString());
    QStringList groups;
    for (const DeadLetter &letter : scope.letters) {
        if (!groups.contains(letter.failedGroup()))
            groups += letter.failedGroup();
    }
    if (groups.size() > 1)
        text += u" They are in the consumer groups %1; use --group for only one."_s.arg(groups.join(", "_L1));
    JsonRecord json;
    json.number("matched", matched).number("ofCause", scope.ofCause).number("read", all);
    json.number("stillInvalid", scope.stillInvalid.size());
    if (!scope.stillInvalid.isEmpty())
        context->out().warn(
            u"still-invalid"_s,
            u"Left out %1 that would still break the rule. The first is %2."_s.arg(
                counted(scope.stillInvalid.size(), u"message", u"messages"), scope.stillInvalid.first()));
    if (matched == 0)
        context->out().warn(u"fix-no-match"_s, text);
    else
        context->out().note(text, JsonRecord().raw("fix", json.take()).take());
    co_return std::move(scope.letters);
}

std::expected<std::optional<EditedExport>, ExitCode> readEditedExport(CommandContext &context)
{
    if (!context.arguments().has(u"edited-export"_s))
        return std::nullopt;
    const QString file = context.arguments().value(u"edited-export"_s);
    if (const auto claimed = commandfiles::claim(context, file); !claimed)
        return std::unexpected(claimed.error());
    auto edited = EditedExport::read(file, userfile::Source::Any);
    if (!edited)
        return std::unexpected(commandfiles::fail(context, edited.error()));
    return *std::move(edited);
}

QCoro::Task<std::expected<EditedExport::Fix, ExitCode>> fixOfExport(CommandContext *context, Broker *broker,
                                                                    EditedExport edited,
                                                                    std::vector<DeadLetter> candidates)
{
    auto matching = QtConcurrent::run(
        [&, rules = RepublishRules::of(broker)] { return edited.fixFor(std::move(candidates), rules); });
    auto fix = co_await qCoro(matching).takeResult();
    if (!fix)
        co_return std::unexpected(commandfiles::fail(*context, fix.error()));
    for (const FileFault &problem : fix->problems)
        context->out().warn(u"edited-row"_s, problem.sentence());
    JsonRecord json;
    json.number("edited", std::ssize(fix->letters))
        .number("unchanged", fix->unchanged)
        .number("problems", std::ssize(fix->problems));
    context->out().note(u"The file changes %1. Left out %2 and %3."_s.arg(
                            counted(std::ssize(fix->letters), u"message", u"messages"),
                            counted(fix->unchanged, u"unchanged row", u"unchanged rows"),
                            counted(std::ssize(fix->problems), u"row with a problem", u"rows with problems")),
                        JsonRecord().raw("editedExport", json.take()).take());
    co_return *std::move(fix);
}

} // namespace dlo::planfixes
