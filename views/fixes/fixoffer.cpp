// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/fixes/fixoffer.h"

#include "brokers/failures/errorsignature.h"
#include "change/fixsummary.h"
#include "change/values/conversion.h"
#include "letters/groups/maskedgroups.h"
#include "letters/groups/similarletters.h"
#include "plan/changescope.h"

#include <QRegularExpression>

#include <algorithm>

namespace dlo {

namespace {

qsizetype countFixMatches(const Change &fix, const LetterList &letters, const RepublishRules &rules,
                          const std::atomic_bool &cancelled)
{
    qsizetype count = 0;
    for (size_t at = 0; at < letters.size() && !cancelled; ++at)
        count += fixMayMatch(fix, letters[at].letter(), rules) ? 1 : 0;
    return count;
}

LetterList withShownFirst(const LetterEntry &shown, const LetterList &similar)
{
    std::vector<LetterEntry> entries{shown};
    entries.insert(entries.end(), similar.begin(), similar.end());
    return entries;
}

//! An edit that only adds or removes the quotes of a number means the same for any other number.
Change generalised(const Change &fix)
{
    const auto steps = summariseFix(fix);
    if (steps.size() != 1 || steps.front().kind != FixOperation::Kind::Replace)
        return fix;
    const FixOperation &step = steps.front();
    const auto isQuoted = [](const QString &text, const QString &number) {
        return text == u'"' + number + u'"' && numberFromText(number.toUtf8(), false).has_value();
    };
    const bool isToNumber = isQuoted(step.oldValue, step.newValue);
    if (!isToNumber && !isQuoted(step.newValue, step.oldValue))
        return fix;
    ChangeSpecification conversion = fix.specification();
    conversion.kind = ChangeSpecification::Kind::Convert;
    conversion.text.clear();
    conversion.convert = {step.path, isToNumber ? ConvertSpecification::To::Number : ConvertSpecification::To::Text};
    return Change::of(conversion).value_or(fix);
}

std::optional<FixOffer> offerOfEdit(FixOffer::Source source, const MessageEdit &edit, const EntryList &all,
                                    const RepublishRules &rules, const std::atomic_bool &cancelled)
{
    FixOffer offer{
        .source = source, .headersEdited = edit.headersEdited, .candidates = similarLetters(all, edit.letter)};
    if (offer.candidates.empty() || cancelled)
        return std::nullopt;
    if (const auto fix = fixOfEdit(edit)) {
        offer.fix = *fix;
        offer.matching = countFixMatches(offer.fix.change, offer.candidates, rules, cancelled);
    } else {
        offer.noFix = fix.error();
    }
    return offer;
}

//! Empty unless \a shown has \a cause. One from a masked incident file stands for every value that was masked in it.
LetterList messagesOfCause(const QString &cause, const LetterEntry &shown, const EntryList &all)
{
    if (hasErrorSignature(shown.error(), cause))
        return withShownFirst(shown, similarLetters(all, shown.letter()));
    const QRegularExpression masked(maskedCausePattern(cause));
    const auto matches = [&](const LetterEntry &entry) {
        return entry.queue() == shown.queue() && entry.handling().isOpen()
            && masked.match(entry.signatures().current).hasMatch();
    };
    if (masked.pattern().isEmpty() || !matches(shown))
        return {};
    std::vector<LetterEntry> entries{shown};
    std::ranges::copy_if(all, std::back_inserter(entries), [&](const LetterEntry &entry) {
        return entry.group() == shown.group() && matches(entry) && entry.key() != shown.key();
    });
    return entries;
}

//! The newest saved fix for the failure cause of \a shown that matches any of its messages.
std::optional<FixOffer> offerOfSaved(const std::vector<SavedFix> &saved, const LetterEntry &shown, const EntryList &all,
                                     const RepublishRules &rules, const std::atomic_bool &cancelled)
{
    for (auto fix = saved.crbegin(); fix != saved.crend(); ++fix) {
        const LetterList candidates
            = fix->queue == shown.queue() ? messagesOfCause(fix->cause, shown, all) : LetterList();
        if (const auto matching = countFixMatches(fix->change, candidates, rules, cancelled); matching > 0)
            return FixOffer{.source = FixOffer::Source::Saved,
                            .fix = *fix,
                            .candidates = candidates,
                            .includesShown = true,
                            .matching = matching};
    }
    return std::nullopt;
}

} // namespace

std::expected<SavedFix, NoFix> fixOfEdit(const MessageEdit &edit)
{
    return deriveFix(edit.payload).transform([&edit](const Change &fix) {
        return SavedFix{
            .queue = edit.letter.address.queue, .cause = errorSignature(edit.letter.error), .change = generalised(fix)};
    });
}

std::optional<FixOffer> findFixOffer(const FixSources &sources, const EntryList &all, const std::atomic_bool &cancelled)
{
    if (sources.edit) {
        if (auto offer = offerOfEdit(FixOffer::Source::Edit, *sources.edit, all, sources.rules, cancelled)) {
            offer->includesShown = sources.shown && offer->matching > 0;
            if (offer->includesShown)
                offer->candidates = withShownFirst(sources.shown, offer->candidates);
            return offer;
        }
    }
    if (sources.sent) {
        auto offer = offerOfEdit(FixOffer::Source::SentEdit, *sources.sent, all, sources.rules, cancelled);
        if (offer && offer->matching > 0)
            return offer;
    }
    if (sources.edit || !sources.shown)
        return std::nullopt;
    return offerOfSaved(sources.saved, sources.shown, all, sources.rules, cancelled);
}

} // namespace dlo
