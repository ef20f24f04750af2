// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/frameworkcheck.h"

#include "base/core/job.h"

#include <algorithm>

namespace dlo {

void FrameworkCheck::add(const CheckedMessage &message)
{
    if (context().isRestore(message))
        return;
    for (const FindingType *type : message.cautions)
        m_cautions[type].push_back(message.row);
    if (message.discardedAfter && *message.discardedAfter <= clockOf(broker()).now())
        m_cautions[&finding::taskExpired].push_back(message.row);
    for (const QString &name : message.replayedRetryState)
        ++m_replayedRetryState[name];
    if (!message.replayedRetryState.isEmpty())
        m_withRetryState.push_back(message.row);
}

void FrameworkCheck::proposeMapping(PreflightReport &report, const RedrivePlan &plan, const RepublishRules &rules,
                                    const std::stop_token &stop)
{
    const std::size_t size = plan.pushes() && rules.decoder().mayUnwrap() ? plan.letters.size() : 0;
    // A restore changes nothing.
    if (size == 0 || plan.copy.restores || (plan.to && plan.to->queue == plan.letters[0].address.queue))
        return;
    const std::size_t sampled = std::min(size, MappingProposal::sampleSize);
    std::vector<DeadLetter> sample;
    sample.reserve(sampled);
    for (std::size_t i = 0; i < sampled; ++i)
        sample.push_back(plan.letters[i * size / sampled]);
    const MappingProposal &proposal = report.proposal = rules.proposeMapping(sample);
    if (proposal.lines.isEmpty())
        return;
    Finding::Rows rows;
    for (std::size_t row = 0; row < size && !stop.stop_requested(); ++row) {
        const MappingProposal own = MappingProposal::of(plan.letters[row], rules.reading());
        if (own.lines.value(0) == proposal.lines.constFirst())
            rows.push_back(quint32(row));
    }
    const bool isHarm = proposal.changesCopy && !rows.empty();
    report.findings.add(
        Finding::about(finding::unmappedFailure, std::move(rows), {proposal.lines.join(QStringLiteral("; "))})
            .because(proposal.sample())
            .harmsIf(isHarm));
}

QCoro::Task<> FrameworkCheck::finish()
{
    for (const auto &[type, rows] : m_cautions)
        findings().addRows(*type, rows);
    findings().addRows(finding::replaysRetryState, std::move(m_withRetryState),
                       {namelist::withCounts(m_replayedRetryState)});
    if (!can().deadLetterQueues || !plan().pushes())
        co_return;
    const PreflightReport found = co_await onWorker(
        [plan = context().plan, rules = RepublishRules::of(broker(), plan().ids), stop = context().stop.get_token()] {
            PreflightReport proposed;
            proposeMapping(proposed, *plan, rules, stop);
            return proposed;
        });
    report().proposal = found.proposal;
    for (const Finding &finding : found.findings)
        findings().add(finding);
}

} // namespace dlo
