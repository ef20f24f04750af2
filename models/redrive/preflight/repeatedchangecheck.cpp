// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redrive/preflight/repeatedchangecheck.h"

namespace dlo {

void RepeatedChangeCheck::add(const CheckedMessage &message)
{
    const QByteArrayList &alteredAgain = message.message.alteredAgain;
    if (message.changedPaths.isEmpty() && alteredAgain.isEmpty())
        return;
    const bool isCopy = context().isCopy(message);
    if (alteredAgain.isEmpty() && !isCopy && recordedChanges(message.message.content.ownHeaders).isEmpty())
        return;
    QByteArrayList paths = alteredAgain.isEmpty() ? message.changedPaths : alteredAgain;
    if (!m_messages.empty() && m_messages.back().paths == paths)
        paths = m_messages.back().paths; // shares the memory
    m_messages.push_back({message.row, paths, message.evidence.traits});
    m_facts.push_back({!alteredAgain.isEmpty(), isCopy, message.evidence});
}

bool RepeatedChangeCheck::mayHaveChange(const Facts &facts, const EarlierChanges::Message &traced) const
{
    using enum EarlierChanges::Change;
    // Without headers, the ID of a copy does not say what was changed.
    if (facts.evidence.recordsChange || traced.change == Unknown
        || (traced.isFromForeignCopy && !can().deadLetterQueues))
        return true;
    return plan().followsDecisions && (facts.isCopy || traced.change != None || !facts.evidence.isUntouched);
}

QCoro::Task<> RepeatedChangeCheck::finish()
{
    if (m_messages.empty())
        co_return;
    EarlierChanges earlier(context().plan, RepublishRules::of(broker(), plan().ids), std::move(m_messages));
    const bool isTraced = (co_await earlier.trace(context().journal, context().origin.broker)).has_value();
    Finding::Rows twice;
    Finding::Rows possibly;
    bool lacksEvidence = false;
    for (size_t at = 0; at < m_facts.size(); ++at) {
        const EarlierChanges::Message &traced = earlier.messages()[at];
        const Facts &facts = m_facts[at];
        if (traced.change == EarlierChanges::Change::Same) {
            twice.push_back(traced.row);
        } else if (facts.isAlteredAgain && (!isTraced || mayHaveChange(facts, traced))) {
            possibly.push_back(traced.row);
            lacksEvidence = lacksEvidence || (plan().followsDecisions && !facts.evidence.isUntouched);
        }
    }
    findings().addRows(finding::changedTwice, std::move(twice));
    const QString why = tr("Their consumer may drop the headers that mark a copy. A fix that also sets a version field "
                           "shows where it has been applied.");
    if (!possibly.empty())
        findings().add(
            Finding::about(finding::mayChangeTwice, std::move(possibly)).because(lacksEvidence ? why : QString()));
}

} // namespace dlo
