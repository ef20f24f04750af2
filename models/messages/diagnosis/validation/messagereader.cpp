// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/messagereader.h"

#include "messages/diagnosis/validation/errorformats.h"
#include "messages/diagnosis/validation/phrases.h"
#include "messages/diagnosis/validation/quotedtext.h"
#include "messages/diagnosis/validation/typenames.h"

#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::validation {

namespace {

struct FoundPhrase
{
    PatternMatch match;
    bool isDistinctive;
};

std::vector<FoundPhrase> phrasesIn(QStringView text)
{
    std::vector<FoundPhrase> found;
    const auto beginOf = [](const FoundPhrase &phrase) { return phrase.match.begin; };
    for (const PatternMatch &match : distinctivePhrases().matchAll(text))
        found.push_back({match, true});
    for (const PatternMatch &match : commonPhrases().matchAll(text))
        found.insert(std::ranges::upper_bound(found, match.begin, {}, beginOf), {match, false});

    // A phrase that begins inside quotes is part of a value.
    QuoteSkipper quotes(text);
    qsizetype at = 0;
    std::erase_if(found, [&](const FoundPhrase &phrase) {
        while (at < phrase.match.begin)
            at = quotes.next(at);
        return at > phrase.match.begin && phrase.match.pattern->rule != Violation::Rule::Syntax;
    });
    return found;
}

void addMissingParts(PatternMatch &match, const PatternMatch &other)
{
    for (size_t part = 0; part < match.parts.size(); ++part) {
        if (match.parts[part].isEmpty() && !other.parts[part].isNull())
            match.parts[part] = other.parts[part];
    }
}

void addSubject(PatternMatch &phrase, PatternMatch subject)
{
    // "data" is Ajv's name for the payload, but Ajv never says "data.total is required".
    const auto rule = phrase.pattern->rule;
    if ((rule == Violation::Rule::Missing || rule == Violation::Rule::Empty) && !phrase.has(Part::Names)
        && subject.has(Part::Path) && subject.has(Part::Field))
        subject.parts[size_t(Part::Path)] = subject[Part::Field];
    addMissingParts(phrase, subject);
}

QString plainBound(QStringView number)
{
    QString digits = number.toString().remove(u',');
    if (digits.contains(u'e', Qt::CaseInsensitive))
        return QString::number(digits.toDouble(), 'f', QLocale::FloatingPointShortest);
    return digits;
}

void readRejectedValue(Violation &violation, const PatternMatch &match)
{
    using enum Violation::Type;
    if (match.has(Part::Value))
        violation.value = match[Part::Value].toString();
    if (const QStringView literal = match[Part::Literal]; !literal.isEmpty()) {
        violation.value = unquoted(literal);
        if (isQuote(literal.front())) {
            violation.actual = String;
        } else if (literal.back().isDigit()) {
            violation.actual = Number;
        } else if (const auto type = typeNamed(literal); type == Null || type == Boolean) {
            violation.actual = type;
            violation.value = type == Null ? u"null"_s : violation.value->toLower();
        }
    }
    if (violation.actual == Any && match.has(Part::Actual))
        violation.actual = typeNamed(match[Part::Actual]);
    if (violation.actual == Integer) // so that 20 and 20.5 are the same fault
        violation.actual = Number;
}

//! A message with two bounds does not always tell which was crossed.
void readBounds(Violation &violation, const PatternMatch &match)
{
    using enum Violation::Rule;
    const bool isLength = violation.rule == TooLong;
    const QString least = plainBound(match[Part::Min]);
    const QString most = plainBound(match[Part::Max]);
    std::optional<double> size;
    if (match.has(Part::Size))
        size = plainBound(match[Part::Size]).toDouble();
    else if (violation.value)
        size = isLength ? double(violation.value->size()) : violation.value->toDouble();

    if (most.isEmpty() || (size && !least.isEmpty() && *size <= least.toDouble())) {
        violation.rule = isLength ? TooShort : TooSmall;
        violation.limit = least;
    } else if (size || least.isEmpty() || (isLength && least == u"0")) {
        violation.limit = most;
    } else {
        violation.rule = Invalid;
        violation.detail
            = (isLength ? u"length must be between %1 and %2"_s : u"must be between %1 and %2"_s).arg(least, most);
    }
}

//! Enumerations are often written as a pattern such as ^(OPEN|CLOSED)$.
void readAlternatives(Violation &violation)
{
    static const QRegularExpression words(uR"(\A\^?(?:\((?:\?:)?)?([\w-]++(?:\|[\w-]++)++)\)?\$?\z)"_s);
    if (const auto match = words.match(violation.limit); match.hasMatch()) {
        violation.rule = Violation::Rule::NotAllowed;
        violation.allowed = match.captured(1).split(u'|');
        violation.limit.clear();
    }
}

QString unqualified(QStringView name)
{
    static const QRegularExpression last(uR"(\b(\w++)\W*+\z)"_s);
    return last.matchView(name).captured(1);
}

void readExpectation(Violation &violation, const PatternMatch &match, QStringView defaultType)
{
    using enum Violation::Rule;
    if (match.has(Part::Layout))
        return expectLayout(violation, unquoted(match[Part::Layout]));
    if (expectNamed(violation, match[Part::Type]) || expectNamed(violation, defaultType) || violation.rule != Type)
        return;
    // One of the application's own types, which may be a class or an enumeration.
    if (violation.path ? violation.path->isEmpty() : violation.actual == Violation::Type::String) {
        violation.expected = Violation::Type::Object;
    } else if (!match.has(Part::Actual)) {
        violation.rule = Invalid;
        violation.detail = u"not a valid "_s + unqualified(match[Part::Type]);
    }
}

QString wordsWithoutValues(QStringView words, const std::optional<QString> &value)
{
    static const QRegularExpression wrapper(
        uR"((?s)\A.*(?:Exception|Error|problem): |\A(?:Value error|Assertion failed), )"_s);
    static const QRegularExpression values(
        uR"((?<!\w)(?:"[^"]*+"?|'.*?(?:'(?!\w)|\z)|`[^`]*+`|[\[{].*)|(?<!\S)[^\s\d@]*+[\d@]\S*+|(?<=got ).+)"
        uR"(|(?<=: )\S++\z)"_s);
    constexpr qsizetype longest = 120;
    QString text = words.toString().remove(wrapper).simplified();
    const QString rejected = value.value_or(QString()).simplified();
    if (const qsizetype at = rejected.isEmpty() ? -1 : (u' ' + text + u' ').lastIndexOf(u' ' + rejected + u' ');
        at >= 0)
        text.replace(at, rejected.size(), u'…');
    return text.replace(values, u"…"_s).left(longest);
}

Violations forEachNamedMember(const Violation &violation, const PatternMatch &match)
{
    Violations violations;
    for (QString name : listItems(match[Part::Names])) {
        if (name.startsWith(u'.') || (name.startsWith(u'$') && match.has(Part::Owner))) // Ajv 6 and PHP
            name.removeFirst();
        Violation &member = violations.emplace_back(violation);
        if (!member.path) {
            member.path = pathSegments(name);
            member.isPathPartial = true;
        } else if (!member.path->endsWith(name)) { // some validators include it in the path
            member.path->append(name);
        }
    }
    if (violations.empty())
        violations.push_back({.rule = violation.rule});
    return violations;
}

Violations violationsFrom(const PatternMatch &match, const std::optional<QStringList> &path)
{
    using enum Violation::Rule;
    Violation violation{.rule = match.pattern ? match.pattern->rule : Invalid, .path = path};
    const QStringView defaultType = match.pattern ? match.pattern->type : QStringView();
    if (match.has(Part::Path) || (!path && match.has(Part::Field))) {
        violation.isPathPartial = !match.has(Part::Path);
        violation.path = pathSegments(match[violation.isPathPartial ? Part::Field : Part::Path]);
    }
    if (violation.rule == Invalid) {
        for (const QStringView code : match[Part::Code].split(u", ", Qt::SkipEmptyParts)) {
            // A value of the wrong type breaks the other rules too.
            if (Violation coded{.path = violation.path, .isPathPartial = violation.isPathPartial};
                applyRuleCode(coded, code) && (violation.rule == Invalid || coded.rule == Type))
                violation = std::move(coded);
        }
    }
    if (violation.rule == Syntax || match[Part::Code] == u"json_invalid")
        return {{.rule = Syntax}};

    violation.line = match[Part::Line].toInt();
    violation.column = match[Part::Column].toInt();
    if (violation.rule != Missing && violation.rule != Unknown)
        readRejectedValue(violation, match);
    if (match.has(Part::Type) || match.has(Part::Layout) || !defaultType.isEmpty())
        readExpectation(violation, match, defaultType);
    if (match.has(Part::Owner))
        violation.owner = unqualified(match[Part::Owner]);
    if (match.has(Part::Allowed))
        violation.allowed = listItems(match[Part::Allowed]);
    if (match.has(Part::Min) || match.has(Part::Max))
        readBounds(violation, match);
    else if (match.has(Part::Limit))
        violation.limit = violation.rule == Pattern ? unquoted(match[Part::Limit]) : plainBound(match[Part::Limit]);
    if (violation.rule == Invalid && violation.detail.isEmpty())
        violation.detail = match.has(Part::Words) ? wordsWithoutValues(match[Part::Words], violation.value)
                                                  : match[Part::Code].toString();
    if (violation.rule == Pattern)
        readAlternatives(violation);
    if (match.has(Part::Names))
        return forEachNamedMember(violation, match);
    if ((violation.rule == Missing || violation.rule == Unknown)
        && (violation.path == QStringList() || match[Part::Code] == u"additionalProperties"))
        violation.path.reset(); // the name was cut off
    return {violation};
}

} // namespace

Violations readMessage(const PatternMatch &message, const std::optional<QStringList> &path)
{
    const QStringView written = message[Part::Words].trimmed();
    const bool isQuoted = !written.isEmpty() && quotationEnd(written, 0) == written.size();
    const QString words = isQuoted ? unquoted(written) : written.toString();
    const auto phrases = phrasesIn(words);
    if (phrases.empty())
        return violationsFrom(message, path);
    // The words of a wrapper, such as "invalid JSON: ", come before those of the validator.
    const auto precise = std::ranges::find_if(phrases, [&](const FoundPhrase &phrase) {
        return phrase.isDistinctive && QStringView(words).first(phrase.match.begin).endsWith(u": ");
    });
    PatternMatch match = (precise == phrases.end() || phrases.front().isDistinctive ? phrases.front() : *precise).match;
    addMissingParts(match, message);
    // Jackson's path ends at the object whose constructor complained.
    static const QRegularExpression argument(uR"(, problem: ([a-z]\w*+) \z)"_s);
    if (const auto named = argument.matchView(QStringView(words).first(match.begin)); named.hasMatch())
        match.parts[size_t(Part::Names)] = named.capturedView(1);
    return violationsFrom(match, path);
}

Violations readSentences(QStringView text)
{
    constexpr qsizetype longestSubject = 300;
    Violations violations;
    qsizetype from = 0;
    for (auto &[match, isDistinctive] : phrasesIn(text)) {
        if (match.begin < from || violations.size() >= mostViolations)
            continue;
        const auto subjects = subjectFormats().matchFirst(text.first(match.begin).sliced(from).right(longestSubject));
        if (!isDistinctive && (subjects.empty() || match.pattern->rule == Violation::Rule::Syntax))
            continue;
        if (!isDistinctive && violations.empty()) {
            // As in "401 Unauthorized: token is required".
            const qsizetype subject = std::max(from, match.begin - longestSubject) + subjects.front().begin;
            if (!unrelatedErrors().matchFirst(text.first(subject)).empty())
                return {};
        }
        // In Go's "insert: value too long", the first word is no field.
        const bool isContext = isDistinctive && text[match.begin].isLower() && text.first(match.begin).endsWith(u": ");
        if (!subjects.empty() && !match.has(Part::Field) && (!isContext || subjects.front()[Part::Path].contains(u'/')))
            addSubject(match, subjects.front());
        match.parts[size_t(Part::Words)] = text.first(match.end).sliced(match.begin);
        std::ranges::move(violationsFrom(match, std::nullopt), std::back_inserter(violations));
        from = match.end;
    }
    return violations;
}

} // namespace dlo::validation
