// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/diagnose/diagnosisreport.h"

#include "base/core/messagememo.h"
#include "payload/chain/decoderchain.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/remainingfault.h"
#include "messages/groups/chunks.h"
#include "redrive/plan/changescope.h"
#include "redrive/plan/messagechange.h"
#include "triage/repair/typicalmessage.h"
#include "views/common/text/causetexts.h"

#include <map>

namespace dlo {

DiagnosisReport::DiagnosisReport(EntryList letters, FixSources sources, std::optional<EditFiles> edit)
    : m_letters(std::move(letters))
    , m_sources(std::move(sources))
    , m_edit(std::move(edit))
{ }

void DiagnosisReport::group(const std::atomic_bool &cancelled)
{
    std::map<std::tuple<QString, QString, QString>, std::size_t> numbers;
    const MessageDecoder &decoder = m_sources.rules.decoder();
    QThreadPool &pool = *QThreadPool::globalInstance();
    forEachChunk(pool, chunksOf(m_letters.size(), pool), [&](const Chunk &chunk) {
        for (std::size_t row = chunk.from; row < chunk.to && !cancelled; ++row)
            std::ignore = failureCauseOf(m_letters[row], decoder); // cached for the loop below
    });
    for (std::size_t row = 0; row < m_letters.size() && !cancelled; ++row) {
        const LetterEntry &entry = m_letters[row];
        const FailureCause &own = failureCauseOf(entry, decoder);
        const auto [found, isNew] = numbers.try_emplace({own.key, entry.queue(), entry.failedGroup()}, m_causes.size());
        if (isNew)
            m_causes.push_back({.text = own.key,
                                .title = causetexts::title(own.key),
                                .failureClass = own.failureClass,
                                .shown = entry});
        Cause &cause = m_causes[m_causeOfRow.emplace_back(found->second)];
        cause.letters.push_back(entry);
        if (cause.failureClass != own.failureClass)
            cause.failureClass = FailureClass::Unclassified;
        if (!cause.shown.handling().isOpen())
            cause.shown = entry;
    }
}

void DiagnosisReport::findOffers(const std::atomic_bool &cancelled)
{
    group(cancelled);
    const auto isEdited = [&](const LetterEntry &entry) {
        return !cancelled && m_edit && m_edit->isEditOf(entry.letter(), m_sources.rules.decoder());
    };
    std::vector<const Cause *> edited;
    for (Cause &cause : m_causes) {
        if (const auto found = std::ranges::find_if(cause.letters, isEdited); found != cause.letters.end()) {
            edited.push_back(&cause);
            cause.shown = *found;
        } else if (!m_edit && !cancelled) {
            const std::vector<LetterEntry> all(cause.letters.begin(), cause.letters.end());
            cause.shown = typicalMessage(cause.shown, all, m_sources.rules.decoder());
        }
    }
    for (Cause &cause : m_causes) {
        const auto sharesEdit = [&](const Cause *other) {
            return areRelated(cause, *other) && cause.shown.failedGroup() == other->shown.failedGroup();
        };
        if (!cancelled && (edited.empty() || std::ranges::any_of(edited, sharesEdit)))
            findOffer(cause, std::nullopt, cancelled);
    }
}

bool DiagnosisReport::areRelated(const Cause &one, const Cause &other) const
{
    const MessageDecoder &decoder = m_sources.rules.decoder();
    return one.shown.queue() == other.shown.queue()
        && (one.text == other.text
            || (m_edit
                && differsOnlyInEventType(failureCauseOf(one.shown, decoder), failureCauseOf(other.shown, decoder))));
}

void DiagnosisReport::answer(std::size_t cause, const Change &answer, const std::atomic_bool &cancelled)
{
    findOffer(m_causes[cause], answer, cancelled);
}

void DiagnosisReport::findOffer(Cause &cause, const std::optional<Change> &answer,
                                const std::atomic_bool &cancelled) const
{
    FixSources sources = m_sources;
    sources.answer = answer;
    if (m_edit) {
        const auto edit = m_edit->editOf(cause.shown.letter(), sources.rules.decoder());
        if (!edit) {
            cause.offer = FixOffer{.noFix = edit.error()};
            return;
        }
        sources.edit = *edit;
    }
    if (!sources.edit || sources.edit->letter.key() == cause.shown.key())
        sources.shown = cause.shown;
    cause.offer = findFixOffer(sources, cause.letters, cancelled);
    if (!sources.edit)
        return;
    if (cause.offer
        && (cause.offer->source != FixOffer::Source::Edit
            || (!sources.shown && cause.hasFix() && cause.offer->matching == 0)))
        cause.offer.reset();
    if (!cause.offer && sources.shown) { // it is the only message of its cause
        const auto fix = fixOfEdit(*sources.edit, sources.rules.decoder());
        cause.offer = fix ? FixOffer{.fix = *fix} : FixOffer{.noFix = fix.error()};
    }
}

bool DiagnosisReport::isDecrypted(const LetterEntry &entry) const
{
    const MessageDecoder &decoder = m_sources.rules.decoder();
    if (entry.protection() != Protection::Plain)
        return true;
    const auto chain = decoder.chainOf(decoder.unwrapped(entry.letter()));
    return chain && chain->mayDecrypt();
}

DiagnosisReport::Message DiagnosisReport::message(const LetterEntry &entry, const Cause &cause) const
{
    const MessageMemo memo;
    const RepublishRules &rules = m_sources.rules;
    Message message{.diagnosis = diagnose(entry, rules.decoder())};
    if (!cause.hasFix() || !entry.handling().isOpen())
        return message;
    const DeadLetter original = rules.decoder().unwrapped(entry.letter());
    const SchemaContext context = rules.changeContextOf(original);
    const Change &fix = cause.offer->fix.change;
    if (message.diagnosis.verdict == Diagnosis::Verdict::LooksValid
        && effectOfFix(fix, entry, rules) != FixEffect::Repaired)
        return message;
    const auto changed = applyChange(fix, original, rules);
    if (!changed && !message.diagnosis.faults.empty() && effectOfFix(fix, entry, rules) == FixEffect::StillInvalid)
        message.remainingFault = message.diagnosis.faults.front();
    if (!changed || (changed->unchanged && !changed->headers))
        return message;
    if (!changed->unchanged)
        message.remainingFault = remainingFault(entry, changed->bytes, rules.decoder());
    if (message.remainingFault)
        return message;
    message.repaired = changed->bytes;
    message.isDecrypted = fix.specification().decrypted || isDecrypted(entry);
    if (const auto decoded = fix.decoded(changed->bytes, changed->decoders, context);
        decoded && decoded->text() != changed->bytes)
        message.repairedText = decoded->text();
    return message;
}

} // namespace dlo
