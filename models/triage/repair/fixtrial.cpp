// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/fixtrial.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/headerfield.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/culprits.h"
#include "redrive/plan/messagechange.h"
#include "redrive/redriveplan.h"
#include "triage/repair/editdifference.h"

#include <ranges>
#include <set>

namespace dlo {

namespace {

//! Decoded texts, since each encryption gives other bytes.
struct TrialTexts
{
    QByteArray before = {};
    QByteArray after = {};
};

std::expected<TrialTexts, Refusal::Code> tryFix(const Change &fix, const DeadLetter &letter,
                                                const RepublishRules &rules)
{
    const DeadLetter message = rules.decoder().unwrapped(letter);
    const auto payload = RedrivePlan::ownPayload(message);
    if (!payload)
        return std::unexpected(Refusal::Code::NotDecodable);
    const SchemaContext context = rules.changeContextOf(message);
    const auto changed = applyChange(fix, message, rules);
    if (!changed || changed->unchanged)
        return std::unexpected(changed ? Refusal::Code::NothingFound : changed.error().code);
    const auto before = fix.decoded(*payload, changed->decoders, context);
    const auto after = fix.decoded(changed->bytes, changed->decoders, context);
    if (!before || !after)
        return std::unexpected(Refusal::Code::NotDecodable);
    return TrialTexts{before->text(), after->text()};
}

QString onOneLine(QString text)
{
    constexpr qsizetype longest = 200;
    if (text.size() > longest)
        text = text.first(longest - (text.at(longest - 1).isHighSurrogate() ? 1 : 0)) + u'…';
    for (QChar &c : text) {
        if (c < u' ')
            c = QChar(0x2400 + c.unicode()); // its control picture
    }
    return text.replace(QChar::ByteOrderMark, QLatin1StringView("<BOM>"));
}

//! The text around the first byte that differs.
FixExample excerptOf(const TrialTexts &texts)
{
    constexpr qsizetype context = 16;
    const qsizetype first = std::ranges::mismatch(texts.before, texts.after).in1 - texts.before.begin();
    const auto around = [first](QByteArrayView text) {
        const auto boundary = [text](qsizetype at) {
            at = std::clamp<qsizetype>(at, 0, text.size());
            while (at < text.size() && (quint8(text[at]) & 0xc0) == 0x80)
                ++at;
            return at;
        };
        return onOneLine(exactstring::shown(text.first(boundary(first + context)).sliced(boundary(first - context))));
    };
    return {.before = around(texts.before), .after = around(texts.after)};
}

std::vector<EditDifference> differencesOf(const TrialTexts &texts)
{
    constexpr size_t enough = 20;
    const auto before = JsonIndex::of(texts.before);
    const auto after = JsonIndex::of(texts.after);
    return (before && after ? differencesBetween(*before, *after, enough) : std::nullopt)
        .value_or(std::vector<EditDifference>());
}

FixExample exampleAt(const QString &pointer, const TrialTexts &texts)
{
    const auto valueIn = [&pointer](const QByteArray &text) {
        const auto document = JsonIndex::of(text);
        const auto values = document ? pointerpattern::values(*document, pointer) : std::vector<JsonIndex::Token>();
        return values.empty()
            ? QString()
            : onOneLine(QString::fromUtf8(jsontext::minify(document->value(values.front())).value_or(QByteArray())));
    };
    return {pointer, valueIn(texts.before), valueIn(texts.after)};
}

std::optional<FixExample> headerExampleOf(const Change &fix, const DeadLetter &letter, const RepublishRules &rules)
{
    const DeadLetter message = rules.decoder().unwrapped(letter);
    const auto after = applyChange(fix, message, rules).value_or(Changed()).headers;
    const QStringList names = after ? changedHeaderNames(message.headers, *after) : QStringList();
    if (names.isEmpty())
        return std::nullopt;
    const auto valueIn = [&names](const std::vector<Header> &headers) {
        const auto value = headerValue(headers, names.front());
        return value ? onOneLine(u'"' + exactstring::shown(*value) + u'"') : QString();
    };
    return FixExample{headerPlace(names.front()), valueIn(message.headers), valueIn(*after)};
}

//! What one reading makes of each message.
struct TrialRecord
{
    Change reading = {};
    std::vector<size_t> results = {}; //!< hashes; 0 for a message that stays
    std::set<size_t> unconvertible = {}; //!< rows

    [[nodiscard]] bool rulesOut(const TrialRecord &other) const
    {
        return std::ranges::includes(other.unconvertible, unconvertible)
            && std::ranges::any_of(other.unconvertible, [this](size_t row) { return results[row] != 0; });
    }
};

//! Each answer shows the first place at which the results differ.
FixQuestion questionAbout(const LetterEntry &message, const std::vector<TrialRecord> &records,
                          const RepublishRules &rules)
{
    QByteArray original;
    QByteArrayList results;
    for (const TrialRecord &record : records) {
        const TrialTexts texts = tryFix(record.reading, message.letter(), rules).value_or(TrialTexts());
        original = texts.before.isNull() ? original : texts.before;
        results += texts.after;
    }
    std::ranges::replace(results, QByteArray(), original);
    const auto other = std::ranges::find_if(std::as_const(results),
                                            [&](const QByteArray &each) { return each != results.constFirst(); });
    const auto differences = differencesOf({results.constFirst(), other == results.cend() ? original : *other});
    FixQuestion question{.message = message};
    for (size_t at = 0; at < records.size(); ++at) {
        const TrialTexts texts{original, results.at(qsizetype(at))};
        question.answers.push_back(
            {records[at].reading,
             differences.empty() ? excerptOf(texts) : exampleAt(differences.front().pointer, texts)});
    }
    return question;
}

} // namespace

std::vector<LetterEntry> sampleOf(const LetterList &letters, size_t most)
{
    constexpr qsizetype mostBytes = qsizetype(8) * 1024 * 1024;
    const size_t count = std::min(letters.size(), most);
    std::vector<LetterEntry> sample;
    for (qsizetype bytes = 0; sample.size() < count && bytes < mostBytes;) {
        sample.push_back(letters[sample.size() * letters.size() / count]);
        bytes += sample.back().payload().value_or(QByteArrayView()).size();
    }
    return sample;
}

std::vector<LetterEntry> culpritsAmong(const LetterList &letters, size_t most, const MessageDecoder &decoder,
                                       const std::atomic_bool &cancelled)
{
    const auto isCulprit = [&](const LetterEntry &letter) {
        return !cancelled && verdictOn(letter, decoder) == Diagnosis::Verdict::Blamed;
    };
    if (std::vector<LetterEntry> sample = sampleOf(letters, most); std::ranges::all_of(sample, isCulprit))
        return sample;
    std::vector<LetterEntry> culprits;
    for (size_t row = 0; row < letters.size() && culprits.size() < most && !cancelled; ++row) {
        if (isCulprit(letters[row]))
            culprits.push_back(letters[row]);
    }
    return sampleOf(std::move(culprits), most);
}

std::optional<FixExample> exampleOf(const Change &fix, const DeadLetter &letter, const RepublishRules &rules)
{
    const auto texts = tryFix(fix, letter, rules);
    if (!texts)
        return fix.changesHeaders() ? headerExampleOf(fix, letter, rules) : std::nullopt;
    const auto differences = differencesOf(*texts);
    if (differences.empty() || differences.front().pointer.isEmpty())
        return excerptOf(*texts);
    FixExample example = exampleAt(differences.front().pointer, *texts);
    const QByteArray value = differences.front().before + differences.front().after;
    const bool isMoved = std::ranges::contains(differences, value, &EditDifference::before)
        && std::ranges::contains(differences, value, &EditDifference::after);
    if (isMoved) {
        example = exampleAt(std::ranges::find(differences, value, &EditDifference::before)->pointer, *texts);
        example.after = example.before;
    }
    return example;
}

FixQuestion distinctReadings(const std::vector<Change> &readings, const std::vector<LetterEntry> &letters,
                             const RepublishRules &rules, const std::atomic_bool &cancelled)
{
    std::vector<TrialRecord> all;
    for (const Change &reading : readings) {
        TrialRecord record{reading, std::vector<size_t>(letters.size())};
        for (size_t row = 0; row < letters.size() && !cancelled; ++row) {
            if (const auto texts = tryFix(reading, letters[row].letter(), rules))
                record.results[row] = qHash(texts->after) | 1;
            else if (texts.error() == Refusal::Code::NotDecodable) // nothing shows that the readings agree
                record.results[row] = row == 0 ? all.size() * 2 : 0;
            else if (texts.error() == Refusal::Code::NotConvertible)
                record.unconvertible.insert(row);
        }
        if (!std::ranges::contains(all, record.results, &TrialRecord::results))
            all.push_back(std::move(record));
    }
    std::vector<TrialRecord> records;
    std::ranges::copy_if(all, std::back_inserter(records), [&all](const TrialRecord &record) {
        return std::ranges::none_of(all, [&record](const TrialRecord &other) { return other.rulesOut(record); });
    });
    const size_t telling = std::ranges::max(std::views::iota(size_t(0), letters.size()), {}, [&records](size_t row) {
        std::set<size_t> results;
        for (const TrialRecord &record : records)
            results.insert(record.results[row]);
        return results.size();
    });
    return questionAbout(letters[telling], records, rules);
}

} // namespace dlo
