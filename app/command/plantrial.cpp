// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/plantrial.h"

#include "base/core/job.h"
#include "brokers/messageidentity.h"
#include "command/acceptedmapping.h"
#include "command/planreport.h"
#include "command/stoponinterrupt.h"
#include "journal/journal.h"
#include "command/preflightoutput.h"
#include "command/progressline.h"
#include "payload/fields/decodedmessage.h"
#include "payload/decode/recordenvelope.h"
#include "redrive/plan/changescope.h"
#include "session/schemastore.h"
#include "triage/decisions/waitingmessages.h"
#include "views/common/text/decodersentences.h"

#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The other consumer groups in which a message has a dead letter among \a listed.
PreflightContext::SiblingSource siblingsIn(const std::shared_ptr<const EntryList> &listed)
{
    QMultiHash<quint32, size_t> rows;
    for (size_t row = 0; const LetterEntry &entry : *listed)
        rows.insert(entry.block().messageHash(entry.at()), row++);
    return [listed, rows](const LetterKey &key) {
        QStringList groups;
        for (auto [at, end] = rows.equal_range(LetterBlock::messageHashOf(key)); at != end; ++at) {
            if (const LetterEntry &other = (*listed)[*at]; other.group() != key.group && shareAddress(other.key(), key))
                groups += other.group();
        }
        return groups;
    };
}

Preflight *preflightOn(CommandContext &context, CommandConnection &connection, RedrivePlan plan, QObject *parent)
{
    auto *pass = new Preflight(std::move(plan), originOf(connection), context.journalForReading(), parent);
    pass->setBroker(connection.broker.get());
    pass->setSchemaFiles(SchemaStore::filesOf(context.journalFile(), context.savedIdsOf(connection.profile)));
    pass->setWaits(
        waitsIn(context.decisions(), context.decisionScope(connection), RepublishRules::of(connection.broker.get())));
    return pass;
}

} // namespace

PlanTrial::PlanTrial(CommandContext &context, CommandConnection &connection, const SavedPlan &plan)
    : m_context(context)
    , m_connection(connection)
    , m_broker(connection.broker.get())
    , m_change(plan.head.change)
    , m_check(context.withKeys(plan.redrivePlan()), context.decisions().answers(context.decisionScope(connection)),
              std::bind_front(&PlanTrial::makePreflight, this))
{
    connect(&context, &CommandContext::interrupted, &m_check, &PlanCheck::cancel);
}

PlanCheck *PlanTrial::makeCheck(CommandContext &context, CommandConnection &connection, RedrivePlan plan,
                                QObject *parent)
{
    return new PlanCheck(std::move(plan), context.decisions().answers(context.decisionScope(connection)),
                         std::bind_front(preflightOn, std::ref(context), std::ref(connection)), parent);
}

Preflight *PlanTrial::makePreflight(RedrivePlan plan, QObject *parent)
{
    Preflight *pass = preflightOn(m_context, m_connection, std::move(plan), parent);
    if (const auto &list = m_connection.listed) {
        pass->setListed(*list);
        if (!m_broker->info().capabilities.deadLetterQueues)
            pass->setUnlistedSiblings(siblingsIn(list->entries));
    }
    m_checkedRows.clear();
    connect(pass, &Preflight::progressed, this, [this](const QList<qsizetype> &rows) { m_checkedRows += rows; });
    return pass;
}

QCoro::Task<> PlanTrial::runCheck(Preflight::Mode mode)
{
    ProgressLine line(m_context.out());
    line.follow([this] {
        const Preflight &pass = m_check.preflight();
        if (const qint64 read = pass.report().sourceRead; read > 0)
            return u"Looking for newer events: %1 read"_s.arg(read);
        return u"Checking: %1 of %2"_s.arg(pass.counts().ended()).arg(pass.plan().letters.size());
    });
    m_check.setMode(mode);
    if (m_context.isInterrupted())
        m_check.cancel();
    co_await m_check.runToEnd();
}

QCoro::Task<> PlanTrial::check()
{
    return runCheck(Preflight::Mode::Preview);
}

QCoro::Task<> PlanTrial::warn()
{
    preflightoutput::warn(m_context.out(), m_check);
    if (const PlannedLetters &letters = m_check.plan().letters; !letters.empty())
        acceptedmapping::printHint(m_context, m_check.whole().report().proposal, letters[0].address.queue);
    if ((m_change == Change() && !m_check.plan().parts) || m_check.report().changed == 0)
        co_return;
    auto rewrites = onWorker(rewritesUneditedFields, m_check.preflight().plan(), RepublishRules::of(m_broker),
                             stopOnInterrupt(&m_context));
    if (co_await rewrites)
        m_context.out().warn(u"fields-rewritten"_s, sentences::rewriting(std::array{DecoderId::Registry}));
}

void PlanTrial::showNotes()
{
    for (const Finding &finding : m_check.report().findings) {
        if (!finding.hasRemedy())
            preflightoutput::show(m_context.out(), finding);
    }
}

QCoro::Task<> PlanTrial::showFindings()
{
    co_await warn();
    showNotes();
}

PreflightReport PlanTrial::readableReport() const
{
    PreflightReport report = m_check.report();
    for (PreflightReport::Sample &sample : report.samples) {
        for (QByteArray *payload : {&sample.before, &sample.after}) {
            if (const auto decoded = DecodedMessage::through(*payload, m_change.specification().decoders))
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
    return report;
}

QCoro::Task<> PlanTrial::showPreview()
{
    const PreflightReport report = readableReport();
    std::vector<quint32> sampleRows;
    sampleRows.reserve(report.samples.size());
    const Selection selection(m_check.letters());
    for (const PreflightReport::Sample &sample : report.samples)
        sampleRows.push_back(quint32(selection.rowOf(sample.letter).value_or(0)));
    PlanReport output(m_context, 0);
    co_await output.loadNames(m_broker, m_check.letters().only(std::move(sampleRows)));
    output.preview(report);
}

bool PlanTrial::leavesNothing() const
{
    return m_check.state() == PlanCheck::State::Finished && m_check.leftOutCount() > 0 && m_check.report().ready() == 0;
}

ExitCode PlanTrial::failAllLeftOut()
{
    return m_context.out().fail(ExitCode::Refused, u"Nothing was sent: every message is left out or refused."_s,
                                {.code = u"all-skipped"_s});
}

QCoro::Task<ExitCode> PlanTrial::refusal()
{
    const bool isFinished = m_check.state() == PlanCheck::State::Finished;
    if (isFinished && !leavesNothing())
        co_return ExitCode::Done;
    const Preflight &pass = m_check.preflight();
    PlanReport output(m_context, std::ssize(m_check.letters()));
    RedriveCounts counts = pass.counts();
    if (isFinished) {
        co_await output.loadNames(m_broker, m_check.plan().letters);
        for (const qsizetype row : std::as_const(m_checkedRows))
            output.row(row, m_check.letters().entry(std::size_t(row)), pass.row(row));
        output.leftOut(m_check);
    } else {
        counts = {};
        counts.add(std::ssize(m_check.plan().letters));
    }
    output.sum(std::nullopt, counts, pass.haltReason());
    const ExitCode code = output.result(counts, pass.haltReason(), pass.haltError());
    co_return isFinished &&code != ExitCode::Unknown ? failAllLeftOut() : code;
}

QCoro::Task<ExitCode> PlanTrial::run()
{
    co_await runCheck(Preflight::Mode::DryRun);
    const Preflight &pass = m_check.preflight();
    PlanReport output(m_context, std::ssize(m_check.letters()));
    co_await output.loadNames(m_broker, m_check.plan().letters);
    m_context.out().gather([&] {
        for (const qsizetype row : std::as_const(m_checkedRows)) {
            if (!m_context.out().isBroken() && !m_context.isInterrupted())
                output.row(row, m_check.letters().entry(std::size_t(row)), pass.row(row), true);
        }
        output.leftOut(m_check);
    });
    co_await warn();
    if (m_context.out().isJson()) // as text, the notes are part of the report
        showNotes();
    const PreflightReport report = readableReport();
    output.sum(std::nullopt, report.counts, pass.haltReason(), report.alsoRemoved, &report);
    const ExitCode code = output.result(report.counts, pass.haltReason(), pass.haltError());
    co_return leavesNothing() && code != ExitCode::Unknown ? failAllLeftOut() : code;
}

} // namespace dlo
