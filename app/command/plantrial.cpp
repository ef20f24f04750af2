// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/plantrial.h"

#include "journal/journal.h"
#include "command/origin.h"
#include "command/preflightoutput.h"
#include "command/progressline.h"
#include "command/rewritewarning.h"
#include "change/decodedpayload.h"
#include "payload/decode/recordenvelope.h"
#include "session/schemastore.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

PlanTrial::PlanTrial(CommandContext &context, CommandConnection &connection, const SavedPlan &plan)
    : m_context(context)
    , m_broker(connection.broker.get())
    , m_change(plan.head.change)
    , m_report(context.out(), qsizetype(plan.letters.size()))
    , m_trial(context.withKeys(plan.redrivePlan()), originOf(connection.profile), context.journalForReading())
{
    m_trial.setBroker(connection.broker.get());
    m_trial.setSchemaFiles(SchemaStore::filesOf(context.journalFile(), context.savedIdsOf(connection.profile)));

    connect(&m_trial, &Preflight::stateChanged, this, &PlanTrial::onState);
    connect(&context, &CommandContext::interrupted, &m_trial, &Preflight::cancel);
}

PlanTrial::~PlanTrial() = default;

QCoro::Task<void> PlanTrial::check()
{
    ProgressLine line(m_context.out());
    line.follow([this] {
        return u"Checking: %1 of %2"_s.arg(m_trial.report().counts.ended()).arg(m_trial.plan().letters.size());
    });
    m_trial.start();
    co_await m_over;
    preflightoutput::warn(m_context.out(), m_trial.report(), m_trial.plan().action);
    if (m_change != Change() && m_trial.report().changed > 0)
        co_await warnOfRewriting(&m_context, m_broker, m_trial.plan());
}

QCoro::Task<ExitCode> PlanTrial::run()
{
    connect(&m_trial, &Preflight::progressed, this, &PlanTrial::onProgress);
    co_await check();
    PreflightReport report = m_trial.report();
    for (PreflightReport::Sample &sample : report.samples) {
        for (QByteArray *payload : {&sample.before, &sample.after}) {
            if (const auto decoded = DecodedPayload::of(*payload, m_change.specification().decoders))
                *payload = decoded->text();
        }
        const auto before = RecordEnvelope::of(sample.before);
        const auto after = RecordEnvelope::of(sample.after);
        if (before && after && before->value != after->value && before->key == after->key
            && before->headers == after->headers) {
            sample.before = before->value.value_or(QByteArray());
            sample.after = after->value.value_or(QByteArray());
        }
    }
    m_report.sum(std::nullopt, report.counts, m_trial.haltReason(), report.alsoRemoved, &report);
    co_return m_report.result(report.counts, m_trial.haltReason(), m_trial.haltError());
}

QCoro::Task<void> PlanTrial::warn()
{
    m_trial.setMode(Preflight::Mode::Preview);
    co_await check();
    if (m_trial.haltReason() != HaltReason::None)
        m_context.out().warn(
            u"preflight-incomplete"_s,
            u"Could not check all effects of the run in advance (%1)."_s.arg(codeName(m_trial.haltReason())));
}

void PlanTrial::onState()
{
    const auto state = m_trial.state();
    const bool over = state == Preflight::State::Stopped || state == Preflight::State::Finished;
    if (over && !std::exchange(m_isOver, true))
        QMetaObject::invokeMethod(this, [this] { m_over.open(); }, Qt::QueuedConnection);
}

void PlanTrial::onProgress(const QList<qsizetype> &rows)
{
    for (const qsizetype row : rows)
        m_report.row(row, m_trial.plan().letters[std::size_t(row)], m_trial.row(row), true);
    if (m_context.out().isBroken())
        QMetaObject::invokeMethod(&m_trial, &Preflight::cancel, Qt::QueuedConnection);
}

} // namespace dlo
