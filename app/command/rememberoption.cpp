// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/rememberoption.h"

#include "base/core/job.h"
#include "command/answeroptions.h"
#include "command/causejson.h"
#include "command/jsonrecord.h"
#include "redrive/preflight/plancheck.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/decisiontexts.h"
#include "payload/masking/maskstore.h"
#include "command/decidedreading.h"
#include "triage/notes/decisionstore.h"

#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The first of \a names that no decision of \a causes has or had.
QString unknownCondition(QStringList names, const ReviewedCauses &causes)
{
    for (const ReviewedCause &cause : causes)
        names.removeIf([&](const QString &name) { return cause.decision.conditions().removed.contains(name); });
    return names.value(0);
}

} // namespace

std::vector<CommandOption> RememberOption::options()
{
    return {{u"remember"_s,
             {},
             u"Record this as the decision for the selected causes, for --decided and the window. Not "
             "with --id, --limit, --since, --until or --passed-by."_s},
            {.name = u"without-condition"_s,
             .value = u"NAME"_s,
             .meaning = u"With --remember: remove a condition of a delete or fix, such as /tenant or fields."_s,
             .repeats = true,
             .mayStartWithSlash = true}};
}

ExitCode RememberOption::checkUsage() const
{
    const CommandArguments &arguments = m_context.arguments();
    if (arguments.has(u"without-condition"_s) && !arguments.has(u"remember"_s))
        return m_context.out().failUsage(u"--without-condition requires --remember."_s);
    for (const QString &name : {u"id"_s, u"limit"_s, u"since"_s, u"until"_s, u"state"_s, u"passed-by"_s}) {
        if (arguments.has(u"remember"_s) && arguments.has(name))
            return m_context.out().failUsage(
                u"--remember cannot be used with --%1, because later messages are selected only by their cause and --filter."_s
                    .arg(name));
    }
    return ExitCode::Done;
}

QCoro::Task<ExitCode> RememberOption::prepare(CommandConnection *connection, PlanDraft draft, ReviewedMessages messages)
{
    if (!m_context.arguments().has(u"remember"_s))
        co_return ExitCode::Done;
    CommandOutput &out = m_context.out();
    if (const ExitCode loaded = co_await m_context.syncDecisions(); loaded != ExitCode::Done)
        co_return loaded;
    m_head = decisiontexts::named(draft.plan().head);
    m_head.broker = connection->key ? *connection->key : QString();
    messages.letters = draft.scope()->letters;
    messages.defaultPace = draft.defaultPace();
    messages.removedConditions = m_context.arguments().values(u"without-condition"_s);
    QSettings settings(m_context.folders().config + u"/window.ini"_s, QSettings::IniFormat);
    const QHash<QString, MaskRules> masks = maskstore::load(settings);
    for (const QString &id : m_context.savedIdsOf(connection->profile))
        messages.masks = messages.masks + masks.value(id);
    auto causes
        = co_await onWorker(reviewedCauses, messages, m_head,
                            m_context.decisions().decisions(m_context.decisionScope(*connection)), draft.rules());
    if (!causes || m_head.change.specification().decrypted)
        co_return out.fail(
            ExitCode::Refused,
            u"Nothing was sent: the decision cannot be remembered. "_s
                + (causes ? u"The fix may contain decrypted values, which only the window writes to disk, on request."_s
                          : decisiontexts::obstacle(causes.error())),
            {.code = u"cannot-remember"_s});
    if (const QString name = unknownCondition(messages.removedConditions, *causes); !name.isEmpty())
        co_return out.failUsage(
            u"The decision has no condition \"%1\". --remember --dry-run lists its conditions."_s.arg(name));
    for (const ReviewedCause &cause : *causes) {
        JsonRecord json;
        json.text("queue", cause.queue)
            .text("cause", cause.decision.cause)
            .raw("decision", decisionJson(cause.decision));
        QStringList parts{decisiontexts::line(cause.decision), decisiontexts::scope(cause.decision)};
        parts.removeAll(QString());
        out.note(u"The run records a decision for \"%1\": %2"_s.arg(causetexts::title(cause.decision.cause),
                                                                    parts.join(u" · "_s)),
                 json.takeAs("remember"));
    }
    m_connection = connection;
    m_causes = *std::move(causes);
    co_return ExitCode::Done;
}

void RememberOption::record(qint64 run, const PlanCheck &check)
{
    // Allowing these old events says nothing about the next ones.
    std::vector<Finding> allowed;
    std::ranges::copy_if(check.report().findings, std::back_inserter(allowed), [&check](const Finding &each) {
        return each.isHarm() && !check.isLeftOut(each) && each.type().question != Question::IndependentEvents;
    });
    const CommandConnection *connection = std::exchange(m_connection, nullptr);
    if (!connection)
        return;
    answeroptions::save(m_context, *connection, allowed);
    remember(m_context.decisions(), m_context.decisionScope(*connection), withoutKeptWaits(m_causes, check), m_head,
             run);
}

QCoro::Task<ExitCode> RememberOption::result()
{
    if (m_causes.empty())
        co_return ExitCode::Done;
    co_return co_await m_context.syncDecisions();
}

} // namespace dlo
