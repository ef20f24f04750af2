// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repair/causestep.h"

#include "diagnosis/cause.h"
#include "diagnosis/diagnosis.h"
#include "letters/groups/groupreader.h"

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
    sources.shown = oldest;
    if (const auto offer = findFixOffer(sources, similar, cancelled)) {
        if (offer->question || offer->matching == 0) // The question is asked beside the message.
            return {};
        return {.kind = CauseStep::Kind::ReviewFix,
                .fix = offer->fix,
                .source = offer->source,
                .evidence = offer->evidence,
                .letters = offer->candidates,
                .excluded = excluded};
    }
    const Diagnosis diagnosis = diagnose(oldest.letter(), sources.rules.decoder());
    if (diagnosis.error.kind == ErrorReading::Kind::Unrelated)
        return {.kind = CauseStep::Kind::Redrive, .letters = letters};
    const QStringList fields = fieldsToFillIn(diagnosis);
    if (fields.isEmpty())
        return {};
    return {.kind = CauseStep::Kind::FillIn,
            .fix = {.queue = oldest.queue(), .cause = causeOf(oldest, sources.rules.decoder())},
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
