// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/fixoffer.h"

#include "payload/fix/stepvalues.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/queueexpectations.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/migration/signatures.h"
#include "messages/groups/maskedgroups.h"
#include "messages/groups/similarletters.h"
#include "redrive/plan/changescope.h"
#include "triage/repair/batchsuggestion.h"
#include "triage/repair/editreadings.h"
#include "triage/repair/fixtrial.h"
#include "triage/repair/headeredit.h"
#include "triage/repair/suggestion.h"
#include "triage/repair/typicalmessage.h"

#include <QRegularExpression>

#include <algorithm>

namespace dlo {

namespace {

std::expected<std::vector<Change>, EditRejection> readPayloadEdit(const MessageEdit &edit,
                                                                  const MessageDecoder &decoder)
{
    Expectations expected = expectationsFor(edit.letter, decoder);
    // Other dead letters show no rule, but they do show that each message has its own value in a field.
    if (const auto &queues = decoder.settings().expectations; expected.isEmpty() && queues
        && queues->of(edit.letter.address.queue).source() == Expectations::Source::DeadLetters)
        expected = queues->of(edit.letter.address.queue);
    return readEdit(edit.payload, diagnose(edit.letter, decoder).faults, expected);
}

std::expected<std::vector<Change>, EditRejection> readMessageEdit(const MessageEdit &edit,
                                                                  const MessageDecoder &decoder)
{
    const auto steps = edit.headers ? readHeaderEdit(edit.letter.headers, *edit.headers, decoder) : FixSteps();
    if (!steps)
        return std::unexpected(EditRejection{steps.error()});
    auto readings = readPayloadEdit(edit, decoder);
    if (steps->empty())
        return readings;
    if (!readings && readings.error().reason == NoFix::Unchanged)
        readings = std::vector{Change()};
    if (!readings)
        return readings;
    for (Change &reading : *readings) {
        ChangeSpecification both = reading.specification();
        both.steps.insert(both.steps.end(), steps->begin(), steps->end());
        const auto change = Change::of(both);
        if (!change)
            return std::unexpected(EditRejection{NoFix::TooLarge});
        reading = *change;
    }
    return readings;
}

QStringList timeFormatsOf(const Change &fix)
{
    QStringList formats;
    for (const FixStep &each : fix.specification().steps) {
        if (const auto *conversion = std::get_if<step::Convert>(&each);
            conversion && conversion->to == step::Convert::To::Date)
            formats += conversion->fromFormat;
    }
    formats.removeDuplicates();
    return formats;
}

class OfferSearch
{
public:
    using Offer = std::optional<FixOffer>;
    using Source = FixOffer::Source;

    OfferSearch(const FixSources &sources, const EntryList &all, const std::atomic_bool &cancelled)
        : m_sources(sources)
        , m_decoder(sources.rules.decoder())
        , m_all(all)
        , m_cancelled(cancelled)
    { }

    [[nodiscard]] bool isForShown(const FixOffer &offer) const
    {
        const LetterEntry &shown = m_sources.shown;
        return shown && shown.queue() == offer.fix.queue
            && CauseKey::versioned(causeOf(shown, m_decoder)) == offer.fix.cause;
    }

    [[nodiscard]] Offer ofEdit(Source source, const MessageEdit &edit) const
    {
        // The list may have only cipher text, which gives another cause.
        const bool isShown = source == Source::Edit && m_sources.shown;
        const DeadLetter listed = isShown ? m_sources.shown.letter() : edit.letter;
        FixOffer offer{.source = source,
                       .fix = {.queue = listed.address.queue, .cause = storedCauseOf(listed, m_decoder)},
                       .candidates = similarLetters(m_all, listed, m_decoder, Similarity::AnyEventType)};
        if (offer.candidates.empty() || m_cancelled)
            return std::nullopt;
        const auto readings = readMessageEdit(edit, m_decoder);
        if (!readings) {
            offer.noFix = readings.error().reason;
            offer.individualFields = readings.error().individualFields;
        } else if (settle(offer, *readings, false)) {
            if (isForShown(offer))
                offer.example = exampleOf(offer.fix.change, isShown ? edit.letter : shownLetter(), m_sources.rules);
            count(offer);
        }
        offer.includesShown = isShown && (offer.matching != 0 || offer.noFix == NoFix::IndividualValue);
        if (offer.includesShown)
            offer.candidates = withShownFirst(offer.candidates);
        return offer;
    }

    //! The newest of \a fixes for the cause of the shown message that changes any of its messages.
    [[nodiscard]] Offer ofStored(Source source, const std::vector<SavedFix> &fixes) const
    {
        for (auto fix = fixes.crbegin(); fix != fixes.crend(); ++fix) {
            if (fix->queue != m_sources.shown.queue())
                continue;
            FixOffer offer{
                .source = source, .fix = *fix, .candidates = messagesOfCause(fix->cause), .includesShown = true};
            if (offer.candidates.empty() || (source == Source::Held && !isSameFault(*fix)) || swapsDayAndMonth(offer))
                continue;
            if (effectOfFix(fix->change, m_sources.shown, m_sources.rules) != FixEffect::Spared)
                offer.example = exampleOf(fix->change, shownLetter(), m_sources.rules);
            count(offer);
            if (offer.matching != 0)
                return offer;
        }
        return std::nullopt;
    }

    [[nodiscard]] Offer ofEvidence() const
    {
        DeadLetter letter = shownLetter();
        Diagnosis diagnosis = diagnose(letter, m_decoder);
        const bool isShownCulprit = diagnosis.verdict == Diagnosis::Verdict::Blamed;
        if (!isShownCulprit) {
            const auto culprits = culpritsAmong(similarLetters(m_all, m_sources.shown.letter(), m_decoder), studied,
                                                m_decoder, m_cancelled);
            if (culprits.empty())
                return std::nullopt;
            letter = typicalMessage(culprits.front(), culprits, m_decoder).letter();
            diagnosis = diagnose(letter, m_decoder);
        }
        auto payload
            = diagnosis.isBrokenJson() || !diagnosis.faults.empty() ? readPayload(letter, m_decoder) : std::nullopt;
        if (!payload)
            return std::nullopt;
        FixOffer offer{
            .source = Source::Suggested,
            .fix = {.queue = letter.address.queue, .cause = CauseKey::versioned(causeOf(m_sources.shown, m_decoder))},
            .includesShown = true};
        offer.candidates = messagesOfCause(offer.fix.cause);
        const auto others = culpritsAmong(offer.candidates, studied, m_decoder, m_cancelled);
        const auto suggestion = suggestFor({payload->text, diagnosis}, others, expectationsFor(letter, m_decoder));
        if (!suggestion)
            return std::nullopt;
        if (suggestion->isInsideQuotes)
            payload->decoders.push_back(DecoderId::JsonInString);
        std::vector<Change> readings;
        for (const FixSteps &steps : suggestion->readings) {
            const auto fix = Change::of({.steps = steps,
                                         .decoders = payload->decoders,
                                         .decrypted = payload->isDecrypted && containPayloadValues(steps)});
            const auto changes
                = [&](const DeadLetter &each) { return exampleOf(*fix, each, m_sources.rules).has_value(); };
            if (fix
                && (changes(letter)
                    || (listsSeveralFaults(diagnosis) && std::ranges::any_of(others, changes, &LetterEntry::letter))))
                readings.push_back(*fix);
        }
        if (readings.empty())
            return std::nullopt;
        offer.evidence = suggestion->evidence;
        if (settle(offer, readings, suggestion->needsAnswer)) {
            if (isShownCulprit)
                offer.example = exampleOf(offer.fix.change, letter, m_sources.rules);
            count(offer);
        }
        return offer;
    }

private:
    static constexpr size_t studied = 200; //!< messages whose values a suggestion takes into account
    static constexpr size_t tried = 1'000; //!< messages on which readings are compared, or that are counted at once

    static bool listsSeveralFaults(const Diagnosis &diagnosis)
    {
        return diagnosis.error.violations.size() > 1 && !diagnosis.isBrokenJson();
    }

    [[nodiscard]] std::optional<Suggestion> suggestFor(const Culprit &first, const std::vector<LetterEntry> &others,
                                                       const Expectations &expected) const
    {
        const bool mayDiffer = listsSeveralFaults(first.diagnosis);
        std::vector<Culprit> culprits{first};
        QByteArrayList similar;
        for (const LetterEntry &entry : others) {
            const auto other = m_cancelled ? std::nullopt : readPayload(entry.letter(), m_decoder);
            if (other && mayDiffer)
                culprits.push_back({other->text, diagnose(entry, m_decoder)});
            else if (other)
                similar += other->text;
        }
        return mayDiffer ? suggestFixForAll(culprits, expected)
                         : suggestFix(first.text, first.diagnosis, similar, expected);
    }

    [[nodiscard]] DeadLetter shownLetter() const
    {
        return m_sources.opened ? *m_sources.opened : m_sources.shown.letter();
    }

    [[nodiscard]] LetterList withShownFirst(const LetterList &similar) const
    {
        std::vector<LetterEntry> entries{m_sources.shown};
        entries.insert(entries.end(), similar.begin(), similar.end());
        return entries;
    }

    //! Empty unless the shown message has \a cause. One from a masked incident file stands for every masked value.
    [[nodiscard]] LetterList messagesOfCause(const QString &cause) const
    {
        const LetterEntry &shown = m_sources.shown;
        if (hasCause(shown, cause, m_decoder))
            return withShownFirst(similarLetters(m_all, shown.letter(), m_decoder));
        const QRegularExpression masked(maskedCausePattern(cause));
        if (masked.pattern().isEmpty())
            return {};
        const SignatureNeed need = needSignatures(); // the file may be from an earlier release
        const auto matches = [&](const LetterEntry &entry) {
            if (entry.queue() != shown.queue() || entry.sourceQueue() != shown.sourceQueue()
                || !entry.handling().isOpen())
                return false;
            return otherNamesOf(entry, m_decoder).indexOf(masked) >= 0;
        };
        if (!matches(shown))
            return {};
        std::vector<LetterEntry> entries{shown};
        std::ranges::copy_if(m_all, std::back_inserter(entries), [&](const LetterEntry &entry) {
            return entry.group() == shown.group() && matches(entry) && entry.key() != shown.key();
        });
        return entries;
    }

    //! Whether \a stored is the cause of the shown message as this release or the last names it, and not a wider one.
    [[nodiscard]] bool isOwnName(const QString &stored) const
    {
        return stored == CauseKey::versioned(causeOf(m_sources.shown, m_decoder))
            || (!CauseKey::isVersioned(stored) && stored == signaturesOf(m_sources.shown, m_decoder).first());
    }

    //! Without an error text, one cause covers many faults. The fix must concern this one, and never scale blindly.
    [[nodiscard]] bool isSameFault(const SavedFix &held) const
    {
        using enum ErrorReading::Kind;
        const Diagnosis diagnosis = diagnose(shownLetter(), m_decoder);
        if (diagnosis.error.kind != Silent)
            return diagnosis.error.kind != Unrelated;
        if (!isOwnName(held.cause) && !diagnosis.faults.empty()) {
            const auto example = exampleOf(held.change, shownLetter(), m_sources.rules);
            return example && diagnosis.pointers().contains(example->pointer);
        }
        return std::ranges::none_of(held.change.specification().steps, [&diagnosis](const FixStep &each) {
            const auto *conversion = std::get_if<step::Convert>(&each);
            return conversion && conversion->to == step::Convert::To::Scale && conversion->fromFormat.isEmpty()
                && !std::ranges::contains(diagnosis.faults, conversion->place, &PayloadFault::field);
        });
    }

    //! Whether one of the messages can be read only with day and month in the other order.
    [[nodiscard]] bool swapsDayAndMonth(const FixOffer &offer) const
    {
        static const QRegularExpression order(QStringLiteral(R"(\A(dd?|MM?)(\W)(dd?|MM?)\b)"));
        ChangeSpecification swapped = offer.fix.change.specification();
        for (FixStep &each : swapped.steps) {
            if (auto *conversion = std::get_if<step::Convert>(&each))
                conversion->fromFormat.replace(order, QStringLiteral(R"(\3\2\1)"));
        }
        if (swapped == offer.fix.change.specification())
            return false;
        const auto rival = Change::of(swapped);
        return rival && std::ranges::any_of(sampleOf(offer.candidates, tried), [&](const LetterEntry &entry) {
                   return !exampleOf(offer.fix.change, entry.letter(), m_sources.rules)
                       && exampleOf(*rival, entry.letter(), m_sources.rules);
               });
    }

    //! Gives \a offer its change, or else a question.
    bool settle(FixOffer &offer, const std::vector<Change> &readings, bool needsAnswer) const
    {
        if (m_sources.answer && std::ranges::contains(readings, *m_sources.answer)) {
            offer.fix.change = *m_sources.answer;
        } else if (readings.size() == 1 && !needsAnswer) {
            offer.fix.change = readings.front();
        } else {
            std::vector<LetterEntry> sample = culpritsAmong(offer.candidates, tried, m_decoder, m_cancelled);
            // An edit also applies to the messages that could not be tested.
            if (sample.empty()
                || (offer.source != Source::Suggested && sample.size() < std::min(tried, offer.candidates.size())))
                std::ranges::copy(sampleOf(offer.candidates, tried), std::back_inserter(sample));
            FixQuestion question = distinctReadings(readings, sample, m_sources.rules, m_cancelled);
            if (needsAnswer || question.answers.size() > 1)
                offer.question = std::move(question);
            else
                offer.fix.change = question.answers.front().change;
        }
        return !offer.question;
    }

    void count(FixOffer &offer) const
    {
        const bool canWait = offer.candidates.size() > tried && offer.example;
        offer.matching.reset();
        if (!canWait)
            std::tie(offer.matching, offer.leftovers) = countMatching(offer, m_sources.rules, m_cancelled);
    }

    const FixSources &m_sources;
    const MessageDecoder &m_decoder;
    const EntryList &m_all;
    const std::atomic_bool &m_cancelled;
};

} // namespace

std::expected<SavedFix, NoFix> fixOfEdit(const MessageEdit &edit, const MessageDecoder &decoder)
{
    const auto readings = readMessageEdit(edit, decoder);
    if (!readings)
        return std::unexpected(readings.error().reason);
    if (timeFormatsOf(readings->front()) != timeFormatsOf(readings->back())) // day and month are equal in this message
        return std::unexpected(NoFix::NotReproducible);
    return SavedFix{
        .queue = edit.letter.address.queue, .cause = storedCauseOf(edit.letter, decoder), .change = readings->front()};
}

std::optional<FixOffer> findFixOffer(const FixSources &sources, const EntryList &all, const std::atomic_bool &cancelled)
{
    using enum FixOffer::Source;
    const OfferSearch search(sources, all, cancelled);
    if (auto offer = sources.edit ? search.ofEdit(Edit, *sources.edit) : std::nullopt)
        return offer;
    auto sent = sources.sent ? search.ofEdit(SentEdit, *sources.sent) : std::nullopt;
    if (sent && sent->matching == 0 && !sent->question)
        sent.reset();
    if (sources.edit || !sources.shown || (sent && search.isForShown(*sent)))
        return sent;
    return search.ofStored(Saved, sources.saved)
        .or_else([&] { return search.ofStored(Held, sources.held); })
        .or_else([&] { return search.ofEvidence(); })
        .or_else([&] { return sent; });
}

std::pair<qsizetype, Leftovers> countMatching(const FixOffer &offer, const RepublishRules &rules,
                                              const std::atomic_bool &cancelled)
{
    qsizetype count = 0;
    Leftovers leftovers;
    const size_t edited = offer.source == FixOffer::Source::Edit && offer.includesShown ? 1 : 0;
    const auto entryAt = [&](size_t at) { return at < edited || cancelled ? LetterEntry() : offer.candidates[at]; };
    const auto effects = effectsOfFix(offer.fix.change, offer.candidates.size(), entryAt, rules);
    for (size_t at = 0; at < effects.size(); ++at) {
        const std::optional<FixEffect> effect = effects[at];
        count += effect == FixEffect::Repaired ? 1 : 0;
        leftovers.unneeded += effect == FixEffect::Unneeded ? 1 : 0;
        leftovers.spared += effect == FixEffect::Spared ? 1 : 0;
        if (effect == FixEffect::StillInvalid && leftovers.count++ == 0)
            leftovers.first = offer.candidates[at];
    }
    return {count, leftovers};
}

} // namespace dlo
