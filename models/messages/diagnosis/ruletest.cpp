// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/ruletest.h"

#include "messages/diagnosis/validation/typenames.h"
#include "payload/fields/jsondecimal.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/valueform.h"
#include "base/json/jsonindex.h"

#include <QDate>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::ruletest {

namespace {

using Rule = Violation::Rule;
using Type = Violation::Type;

QRegularExpression inAnyCase(const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
}

Result keptIf(bool isKept, Result otherwise = Result::Broken)
{
    return isKept ? Result::Kept : otherwise;
}

bool isContainerType(Type type)
{
    return type == Type::Array || type == Type::Object;
}

//! The messages of a cause have the same few patterns.
const QRegularExpression &compiledPattern(const QString &pattern)
{
    constexpr qsizetype mostPatterns = 64;
    thread_local QHash<QString, QRegularExpression> recent;
    if (recent.size() > mostPatterns)
        recent.clear();
    return *(recent.contains(pattern) ? recent.find(pattern) : recent.emplace(pattern, pattern));
}

class RuleTest
{
public:
    RuleTest(const Violation &violation, QByteArrayView json, QStringView errorText)
        : m_violation(violation)
        , m_json(json)
        , m_error(errorText)
        , m_type(valueform::typeOf(json))
        , m_text(textOfValue(json))
    { }

    [[nodiscard]] Result run() const
    {
        switch (m_violation.rule) {
        case Rule::Type:
            return type();
        case Rule::Missing:
        case Rule::Empty:
            return presence();
        case Rule::NotAllowed:
            return enumeration();
        case Rule::Format:
            return m_type == Type::String ? format() : Result::Unknown;
        case Rule::Pattern:
            return m_type == Type::String ? pattern() : Result::Unknown;
        case Rule::TooLong:
        case Rule::TooShort:
        case Rule::TooLarge:
        case Rule::TooSmall:
        case Rule::Invalid:
            return limits();
        case Rule::NulCharacter:
            return keptIf(!m_text.contains(QChar::Null));
        case Rule::WhiteSpace:
            return keptIf(m_text == withoutPadding(m_text));
        case Rule::Unknown:
        case Rule::Syntax:
            break;
        }
        return Result::Unknown;
    }

private:
    [[nodiscard]] bool says(const QRegularExpression &words) const { return words.matchView(m_error).hasMatch(); }

    [[nodiscard]] Result type() const
    {
        static const auto parsesText = inAnyCase(
            uR"(unable to (?:parse|interpret)|from String "|not convert string|input string|invalid literal|strconv\.)"_s);
        const Type expected = m_violation.expected;
        const Type rejected = m_violation.actual;
        const bool hasRejectedType = rejected == m_type || (rejected == Type::Number && m_type == Type::Integer);
        if (expected == Type::Any) // a type of the application
            return rejected != Type::Any && hasRejectedType && !m_violation.value ? Result::Broken : Result::Unknown;
        if (valueform::hasType(m_json, expected))
            return expected == Type::Integer ? integerRange() : Result::Kept;
        if (m_type == Type::String && says(parsesText) && !isContainerType(expected)) {
            const bool isReadable
                = valueform::hasType(m_text.toUtf8(), expected) && jsontext::validate(m_text.toUtf8());
            return keptIf(isReadable, valueform::isNumeric(expected) ? Result::Broken : Result::Unknown);
        }
        if (expected == Type::Integer && m_type == Type::Number) // most validators accept 12.0
            return std::trunc(m_json.toDouble()) == m_json.toDouble() ? Result::Unknown : Result::Broken;
        // Many consumers accept null, and convert one scalar to another.
        const bool isOtherShape = m_type != Type::Null && (isContainerType(m_type) || isContainerType(expected));
        const bool isStrict = rejected == Type::Any && m_type != Type::Null && !m_violation.value;
        return hasRejectedType || isOtherShape || isStrict ? Result::Broken : Result::Unknown;
    }

    //! Parsers report an overflow as a wrong type.
    [[nodiscard]] Result integerRange() const
    {
        static const auto narrow = inAnyCase(uR"(\b(?:[us]?byte(?!\[| offset)|u?short|(?:u?int|[iu])(?:8|16))\b)"_s);
        static const auto medium = inAnyCase(uR"(\b(?:u?int|[iu])32\b|`int`|an int\b|lang\.Integer)"_s);
        static const auto noSign
            = inAnyCase(uR"(\b(?:uint\d*|u(?:8|16|32|64|size|short|long)|byte(?!\[| offset))\b)"_s);
        const double number = m_json.toDouble();
        const int bits = says(narrow) ? 7 : says(medium) ? 31 : 63;
        return keptIf(std::abs(number) < std::ldexp(1, bits) && (number >= 0 || !says(noSign)), Result::Unknown);
    }

    [[nodiscard]] Result presence() const
    {
        static const auto wantsMember = inAnyCase(uR"(Field required|required propert|missing|undefined|KeyError)"_s);
        static const auto wantsContent = inAnyCase(uR"(blank|empty|required)"_s);
        static const auto wantsNonZero = inAnyCase(uR"('required\w*' tag|' must not be empty)"_s);
        const bool needsOnlyMember = m_violation.rule == Rule::Missing && says(wantsMember);
        if (m_type == Type::Null)
            return needsOnlyMember ? Result::Unknown : Result::Broken;
        if (size() == 0 || withoutPadding(m_text).isEmpty())
            return keptIf(needsOnlyMember || !says(wantsContent), Result::Unknown);
        const bool isZero = m_json == "false" || (valueform::isNumeric(m_type) && m_json.toDouble() == 0)
            || m_text.startsWith(u"00000000-0000-") || m_text.startsWith(u"0001-01-01");
        return keptIf(!isZero || !says(wantsNonZero));
    }

    [[nodiscard]] Result enumeration() const
    {
        if (m_violation.allowed.isEmpty() || m_type == Type::Null)
            return Result::Unknown;
        if (!m_violation.allowed.contains(m_text))
            return Result::Broken;
        // The list has no quotes, so it does not tell 3 from "3".
        const bool isAmbiguous = m_type == Type::String && jsontext::validate(m_text.toUtf8())
            && !m_error.contains(u'"' + m_text + u'"') && !m_error.contains(u'\'' + m_text + u'\'');
        return keptIf(!isAmbiguous, Result::Unknown);
    }

    //! Validators differ in the details, so only the plainest form of a format is sure to be accepted.
    [[nodiscard]] Result format() const
    {
        using enum Violation::Format;
        static const auto namesIso = inAnyCase(uR"(\biso|8601|isDateString)"_s);
        const auto isTemporal = [](Violation::Format each) { return each >= DateTime && each <= Date; };
        const Violation::Format own = valueform::formatOf(m_json);
        const bool isAnyTime = m_violation.detail == validation::anyDateOrTime;
        if (m_violation.format == Any && !(isAnyTime && (says(namesIso) || m_violation.value)))
            return Result::Unknown;
        const Violation::Format wanted = isAnyTime ? own : m_violation.format;
        if (isAnyTime && !isTemporal(own))
            return says(namesIso) ? Result::Broken : Result::Unknown;
        if (own != wanted)
            return (isTemporal(own) && isTemporal(wanted)) || wanted == Uri ? Result::Unknown : Result::Broken;
        const bool rejectsFormat
            = m_violation.value && valueform::formatOf(QByteArray('"' + m_violation.value->toUtf8() + '"')) == own;
        return keptIf(!rejectsFormat && isPlainForm(own), Result::Unknown);
    }

    [[nodiscard]] bool isPlainForm(Violation::Format format) const
    {
        using enum Violation::Format;
        static const QRegularExpression time(uR"((?:\A|T)(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,6})?Z?\z)"_s);
        static const QRegularExpression uuid(uR"(\A.{14}([1-8]).{4}[89abAB])"_s);
        static const QRegularExpression email(
            uR"(\A\w++(?:[.+-]\w++)*+@(?:[a-z\d]++(?:-[a-z\d]++)*+\.)++[a-z]{2,}\z)"_s);
        static const QRegularExpression link(uR"(\Ahttps://[a-z\d][a-z\d.-]*+(?:/[\w./?=&~-]*+)?\z)"_s);
        static const auto namesVersion = inAnyCase(uR"(uuid ?(?:v|version )?(\d))"_s);
        switch (format) {
        case Uuid: {
            const QString version = uuid.match(m_text).captured(1);
            return !version.isEmpty()
                && (!says(namesVersion) || namesVersion.matchView(m_error).captured(1) == version);
        }
        case Email:
            return m_text.contains(email);
        case Uri:
            return m_text.contains(link);
        case Time:
            return m_text.contains(time);
        default:
            return QDate::fromString(m_text.left(10), Qt::ISODate).isValid()
                && (format == Date || m_text.contains(time));
        }
    }

    [[nodiscard]] Result pattern() const
    {
        QString stated = m_violation.limit;
        if (stated.contains(uR"(\\)") && !QString(stated).remove(uR"(\\)"_s).contains(u'\\')) // printed with escapes
            stated.replace(uR"(\\)"_s, uR"(\)"_s);
        if (m_error.contains(QString(m_violation.limit + "/i"_L1)))
            stated.prepend("(?i)"_L1);
        if (stated.isEmpty() || !compiledPattern(stated).isValid())
            return Result::Unknown;
        const auto matchesAll = [whole = QRegularExpression::anchoredPattern(stated)](const QString &text) {
            return text.contains(compiledPattern(whole));
        };
        // Engines disagree on the classes of other characters, and on whether a part of the text may match.
        const bool isAscii = std::ranges::all_of(m_text, [](QChar c) { return c.unicode() < 0x80; });
        if ((!isAscii && stated.contains(u'\\')) || (m_violation.value && matchesAll(*m_violation.value)))
            return Result::Unknown;
        const auto found = compiledPattern(stated).match(m_text);
        return keptIf(matchesAll(m_text), found.isValid() && !found.hasMatch() ? Result::Broken : Result::Unknown);
    }

    //! Of a string, in code points, or of a container.
    [[nodiscard]] std::optional<qsizetype> size() const
    {
        if (m_type == Type::String)
            return m_text.toUcs4().size();
        if (!isContainerType(m_type))
            return std::nullopt;
        const auto container = JsonIndex::ofView(m_json);
        return container ? std::optional(std::ssize(container->values(0))) : std::nullopt;
    }

    //! A violation has only the bound that was crossed, or both in its detail.
    [[nodiscard]] std::pair<QString, QString> bounds() const
    {
        static const auto range = inAnyCase(uR"(between `?(-?\d++(?:\.\d++)?)`? and `?(-?\d++(?:\.\d++)?))"_s);
        static const auto sign = inAnyCase(uR"(be (?:a )?positive|not be negative)"_s);
        const Rule rule = m_violation.rule;
        const QString &limit = m_violation.limit;
        const bool isUpper = rule == Rule::TooLong || rule == Rule::TooLarge;
        for (const QRegularExpressionMatch &match :
             range.globalMatchView(rule == Rule::Invalid ? QStringView(m_violation.detail) : m_error)) {
            if (rule == Rule::Invalid || match.captured(isUpper ? 2 : 1) == limit)
                return {match.captured(1), match.captured(2)};
        }
        if (isUpper)
            return {{}, limit};
        return {rule == Rule::TooSmall && limit.isEmpty() && says(sign) ? u"0"_s : limit, {}};
    }

    [[nodiscard]] Result limits() const
    {
        const auto [least, most] = bounds();
        const bool isOfLength = m_violation.rule == Rule::TooLong || m_violation.rule == Rule::TooShort
            || m_violation.detail.startsWith(u"length");
        if (!valueform::isNumber(least.toLatin1()) && !valueform::isNumber(most.toLatin1()))
            return Result::Unknown;
        const Result above = isOfLength ? length(least, false) : bound(least, false);
        const Result below = isOfLength ? length(most, true) : bound(most, true);
        if (above == Result::Broken || below == Result::Broken)
            return Result::Broken;
        return keptIf(above == below && above == Result::Kept, Result::Unknown);
    }

    [[nodiscard]] Result length(const QString &limit, bool isUpper) const
    {
        static const auto countsBytes = inAnyCase(uR"(byte|ORA-12899)"_s);
        const auto own = size();
        if (limit.isEmpty() || !own)
            return keptIf(limit.isEmpty(), Result::Unknown);
        if (!isUpper)
            return keptIf(*own >= limit.toLongLong());
        if (*own > limit.toLongLong())
            return Result::Broken;
        const qsizetype units = says(countsBytes) ? m_text.toUtf8().size() : m_text.size();
        return keptIf(m_type != Type::String || units <= limit.toLongLong(), Result::Unknown);
    }

    [[nodiscard]] Result bound(const QString &limit, bool isUpper) const
    {
        if (limit.isEmpty() || !valueform::isNumber(limit.toLatin1()) || !valueform::isNumeric(m_type))
            return keptIf(limit.isEmpty(), Result::Unknown);
        const auto order = jsondecimal::compare(m_json, limit.toLatin1());
        if (std::is_neq(order))
            return keptIf(isUpper ? std::is_lt(order) : std::is_gt(order));
        static const auto inclusive = inAnyCase(
            uR"((?:[<>]=|or equal to|at most|at least|no(?:t be)? (?:greater|more|less) than|exceed|between|\d and|want)"
            uR"(|(?<!equal to the |exclusive )(?:max|min)imum(?: value)? of) ?['`]?(-?\d[\d,]*+(?:\.\d++)?))"
            uR"(|not be negative)"_s);
        static const auto exclusive = inAnyCase(
            uR"((?:[<>]|(?<!not )(?:be|value is) (?:less|greater) than|(?:equal to the|exclusive) (?:max|min)imum)"
            uR"((?: value)? of) ?['`]?(-?\d[\d,]*+(?:\.\d++)?)|be (?:a )?positive)"_s);
        const auto states = [&](const QRegularExpression &words) {
            for (const QRegularExpressionMatch &match : words.globalMatchView(m_error)) {
                if (match.captured(1).remove(u',').toDouble() == limit.toDouble())
                    return true;
            }
            return false;
        };
        return states(inclusive) == states(exclusive) ? Result::Unknown : keptIf(states(inclusive));
    }

    const Violation &m_violation;
    QByteArrayView m_json;
    QStringView m_error;
    Type m_type;
    QString m_text;
};

} // namespace

Result of(const Violation &violation, QByteArrayView json, QStringView errorText)
{
    return RuleTest(violation, json, errorText).run();
}

} // namespace dlo::ruletest
