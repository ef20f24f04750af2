// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/causestep.h"

#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/culprits.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/groups/groupreader.h"
#include "triage/repair/typicalmessage.h"

#include <algorithm>
#include <limits>

namespace dlo {

namespace {

//! Empty unless a CSV file with one row for each message would repair every fault.
QStringList fieldsToFillIn(const Diagnosis &diagnosis)
{
    QStringList fields;
    for (const PayloadFault &fault : diagnosis.faults) {
        if (fault.basis == PayloadFault::Basis::Hint)
            continue;
        if (fault.violation.rule != Violation::Rule::Missing || fault.foundAt || fault.field.isEmpty()
            || fault.field.contains(u'*'))
            return {};
        fields.append(fault.field);
    }
    return fields;
}

//! The wrappers of one root exception can differ, and then say different things.
FailureClass classOfAll(const LetterList &letters, const MessageDecoder &decoder)
{
    const auto classOf = [&decoder](const LetterEntry &letter) { return failureCauseOf(letter, decoder).failureClass; };
    const FailureClass first = classOf(letters[0]);
    return std::ranges::all_of(letters, [&](const LetterEntry &letter) { return classOf(letter) == first; })
        ? first
        : FailureClass::Unclassified;
}

CauseStep stepForLetters(const LetterList &letters, FixSources sources, const std::atomic_bool &cancelled)
{
    if (letters.empty())
        return {};
    const LetterEntry oldest = oldestLetter(letters);
    std::vector<LetterEntry> similar;
    std::ranges::copy_if(letters, std::back_inserter(similar), [&oldest](const LetterEntry &letter) {
        return letter.queue() == oldest.queue() && letter.group() == oldest.group();
    });
    const auto excluded = qsizetype(letters.size() - similar.size());
    sources.shown = typicalMessage(oldest, similar, sources.rules.decoder());
    if (const auto offer = findFixOffer(sources, similar, cancelled)) {
        if (offer->question) // It is asked beside the message.
            return {};
        if (offer->matching == 0)
            return {.kind = CauseStep::Kind::EditOne};
        return {.kind = CauseStep::Kind::ReviewFix,
                .fix = offer->fix,
                .source = offer->source,
                .evidence = offer->evidence,
                .letters = offer->candidates,
                .excluded = excluded,
                .valid = offer->leftovers.unneeded + offer->leftovers.spared};
    }
    const MessageDecoder &decoder = sources.rules.decoder();
    VerdictTally verdicts;
    std::vector<LetterEntry> valid;
    std::ranges::copy_if(letters, std::back_inserter(valid), [&](const LetterEntry &letter) {
        return !cancelled && verdicts.add(letter, decoder) == Diagnosis::Verdict::LooksValid;
    });
    if (!valid.empty())
        return {.kind = CauseStep::Kind::RedriveValid, .letters = std::move(valid), .valid = verdicts.valid};
    switch (verdicts.classOf(classOfAll(letters, decoder))) {
    case FailureClass::Unclassified:
        return {};
    case FailureClass::Outage:
        return {.kind = CauseStep::Kind::Redrive, .letters = letters};
    case FailureClass::Bug:
        return {.kind = CauseStep::Kind::RedriveAfterDeploy, .letters = letters};
    case FailureClass::Permanent:
        return {.kind = CauseStep::Kind::FailsAgain};
    case FailureClass::BadData:
        break;
    }
    const QStringList fields = fieldsToFillIn(diagnose(oldest, decoder));
    if (fields.isEmpty())
        return {.kind = CauseStep::Kind::EditOne};

    return {.kind = CauseStep::Kind::FillIn,
            .fix = {.queue = oldest.queue(), .cause = CauseKey::versioned(causeOf(oldest, decoder))},
            .missingFields = fields,
            .letters = std::move(similar),
            .excluded = excluded};
}

} // namespace

LetterEntry oldestLetter(const LetterList &letters)
{
    const auto order = [](const LetterEntry &letter) {
        constexpr EpochMs unknown = std::numeric_limits<EpochMs>::max();
        return std::tuple(letter.ageFrom().value_or(unknown), letter.enqueuedAt().value_or(unknown),
                          letter.listPosition());
    };
    return letters.empty() ? LetterEntry() : *std::ranges::min_element(letters, {}, order);
}

CauseSteps findCauseSteps(const LetterSnapshot &snapshot, const QByteArrayList &keys, const FixSources &sources,
                          const std::atomic_bool &cancelled)
{
    GroupReader reader({}, snapshot.search.decoder());
    std::vector<qsizetype> keyOfGroup;
    std::vector<std::vector<quint32>> rows(size_t(keys.size()));
    for (size_t row = 0; row < snapshot.letters->size() && !cancelled; ++row) {
        const LetterEntry &letter = (*snapshot.letters)[row];
        if (!letter.handling().isOpen() || !snapshot.has(letter))
            continue;
        const quint32 group = reader.numberOf(letter);
        if (group == keyOfGroup.size())
            keyOfGroup.push_back(keys.indexOf(reader.groups()[group].key));
        if (keyOfGroup[group] >= 0)
            rows[size_t(keyOfGroup[group])].push_back(quint32(row));
    }
    CauseSteps steps;
    for (qsizetype at = 0; at < keys.size() && !cancelled; ++at)
        steps.insert(keys[at], stepForLetters({*snapshot.letters, std::move(rows[size_t(at)])}, sources, cancelled));
    return steps;
}

} // namespace dlo
