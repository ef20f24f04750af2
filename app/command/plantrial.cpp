// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/plantrial.h"

#include "brokers/messageidentity.h"
#include "command/acceptedmapping.h"
#include "journal/journal.h"
#include "command/origin.h"
#include "command/preflightoutput.h"
#include "command/progressline.h"
#include "command/rewritewarning.h"
#include "content/decodedmessage.h"
#include "payload/decode/recordenvelope.h"
#include "session/schemastore.h"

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

} // namespace

PlanTrial::PlanTrial(CommandContext &context, CommandConnection &connection, const SavedPlan &plan)
    : m_context(context)
    , m_broker(connection.broker.get())
    , m_change(plan.head.change)
    , m_report(context, qsizetype(plan.letters.size()))
    , m_trial(context.withKeys(plan.redrivePlan()), originOf(connection), context.journalForReading())
{
    m_trial.setBroker(connection.broker.get());
    m_trial.setSchemaFiles(SchemaStore::filesOf(context.journalFile(), context.savedIdsOf(connection.profile)));
    if (const auto &list = connection.listed) {
        m_trial.setListed(*list);
        if (!m_broker->info().capabilities.deadLetterQueues)
            m_trial.setUnlistedSiblings(siblingsIn(list->entries));
    }
    connect(&context, &CommandContext::interrupted, &m_trial, &Preflight::cancel);
}

PlanTrial::~PlanTrial() = default;

Preflight *PlanTrial::begin()
{
    m_progress.emplace(m_context.out()).follow([this] {
        return u"Checking: %1 of %2"_s.arg(m_trial.report().counts.ended()).arg(m_trial.plan().letters.size());
    });
    if (m_context.isInterrupted())
        m_trial.cancel();
    return &m_trial;
}

QCoro::Task<> PlanTrial::warn(preflightoutput::Skipping skipping)
{
    m_progress.reset();
    preflightoutput::warn(m_context.out(), m_trial.report(), m_trial.plan().action, skipping);
    if (const PlannedLetters &letters = m_trial.plan().letters; !letters.empty())
        acceptedmapping::printHint(m_context, m_trial.report().proposal, letters[0].address.queue);
    if (m_change != Change() && m_trial.report().changed > 0)
        co_await warnOfRewriting(&m_context, m_broker, m_trial.plan());
}

void PlanTrial::showNotes()
{
    for (const Finding &finding : m_trial.report().findings) {
        if (finding.isNote())
            preflightoutput::show(m_context.out(), finding);
    }
}

PreflightReport PlanTrial::readableReport() const
{
    PreflightReport report = m_trial.report();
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

QCoro::Task<> PlanTrial::check()
{
    m_trial.setMode(Preflight::Mode::Preview);
    co_await begin()->runToEnd();
    m_progress.reset();
}

QCoro::Task<> PlanTrial::showPreview()
{
    const PreflightReport report = readableReport();
    std::vector<quint32> sampleRows;
    sampleRows.reserve(report.samples.size());
    const Selection selection(m_trial.plan().letters);
    for (const PreflightReport::Sample &sample : report.samples)
        sampleRows.push_back(quint32(selection.rowOf(sample.letter).value_or(0)));
    co_await m_report.loadNames(m_broker, m_trial.plan().letters.only(std::move(sampleRows)));
    m_report.preview(report);
}

ExitCode PlanTrial::refusal(bool needsConfirmation)
{
    if (m_trial.haltReason() == HaltReason::ServerRedriveRunning)
        return m_report.result({}, HaltReason::ServerRedriveRunning, std::nullopt);
    // A preflight that could not finish has not found out what needs confirmation.
    if (const auto &error = m_trial.haltError(); needsConfirmation && error && m_broker->preview())
        return m_context.out().fail(*error, m_context.journalFile());
    if (needsConfirmation && !m_trial.report().findings.toConfirm().isEmpty())
        return m_context.out().fail(ExitCode::Refused,
                                    u"Nothing was sent. Fix the cause first, or use --yes-redrive-again."_s,
                                    {.code = u"needs-confirmation"_s});
    return ExitCode::Done;
}

QCoro::Task<ExitCode> PlanTrial::run()
{
    co_await m_report.loadNames(m_broker, m_trial.plan().letters);
    connect(&m_trial, &Preflight::progressed, this, &PlanTrial::onProgress);
    co_await begin()->runToEnd();
    co_await warn(preflightoutput::Skipping::Possible);
    if (m_context.out().isJson()) // as text, the notes are part of the report
        showNotes();
    const PreflightReport report = readableReport();
    m_report.sum(std::nullopt, report.counts, m_trial.haltReason(), report.alsoRemoved, &report);
    co_return m_report.result(report.counts, m_trial.haltReason(), m_trial.haltError());
}

QCoro::Task<std::expected<QSet<quint32>, ExitCode>> PlanTrial::rowsOf(QStringList codes)
{
    co_await begin()->runToEnd();
    m_progress.reset();
    if (m_trial.state() != Preflight::State::Finished) {
        const auto &error = m_trial.haltError();
        co_return std::unexpected(
            error ? m_context.out().fail(*error, m_context.journalFile())
                  : m_context.out().fail(ExitCode::Refused,
                                         u"Nothing was sent: the check for messages to leave out did not finish."_s,
                                         {.code = u"preflight-incomplete"_s}));
    }
    QSet<quint32> rows;
    for (const Finding &finding : m_trial.report().findings) {
        if (codes.contains(finding.code()) && !finding.isNote())
            rows.unite({finding.rows().begin(), finding.rows().end()});
    }
    co_return rows;
}

QCoro::Task<> PlanTrial::showFindings(preflightoutput::Skipping skipping)
{
    co_await warn(skipping);
    showNotes();
    if (m_trial.haltReason() != HaltReason::None)
        m_context.out().warn(
            u"preflight-incomplete"_s,
            u"Could not check all effects of the run in advance (%1)."_s.arg(codeName(m_trial.haltReason())));
}

void PlanTrial::onProgress(const QList<qsizetype> &rows)
{
    for (const qsizetype row : rows)
        m_report.row(row, m_trial.plan().letters[std::size_t(row)], m_trial.row(row), true);
    if (m_context.out().isBroken())
        QMetaObject::invokeMethod(&m_trial, &Preflight::cancel, Qt::QueuedConnection);
}

} // namespace dlo
