// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/valuesuggestion.h"

#include "payload/fix/convert/timetext.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/payloadprofile.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class ConversionAdvisor
{
public:
    using Advice = std::optional<Suggestion>;

    ConversionAdvisor(const PayloadFault &fault, const QByteArrayList &values, const PayloadProfile *profile)
        : m_field(fault.field)
        , m_violation(fault.violation)
        , m_values(values)
        , m_text(textOfValue(values.constFirst()))
        , m_profile(profile)
        , m_healthy(profile && profile->at(fault.field) ? *profile->at(fault.field) : FieldProfile())
        , m_type(fault.violation.expected == Type::Any ? m_healthy.usualType(majority) : fault.violation.expected)
        , m_format(wantedFormat())
    { }

    [[nodiscard]] Advice run() const
    {
        if (m_text.contains(QChar::Null))
            return advise({.to = To::Strip, .values = {QString(QChar::Null)}}, Kind::Format,
                          m_violation.rule == Rule::NulCharacter ? m_healthy.nonNull() : 0);
        if (m_violation.actual == Type::Null || withoutPadding(m_text).isEmpty() || m_violation.rule == Rule::Empty)
            return std::nullopt;
        if (Advice trimming = trim())
            return trimming;
        if (const QString target = timeTarget();
            !target.isEmpty() && (m_violation.actual != Type::String || !isQuotedCount()))
            return time(target);
        if (!valueform::hasType(m_values.constFirst(), m_type))
            return type();
        return m_violation.rule == Rule::TooLong || m_violation.rule == Rule::TooShort ? std::nullopt : spelling();
    }

private:
    using Convert = step::Convert;
    using Format = Violation::Format;
    using Kind = Evidence::Kind;
    using Rule = Violation::Rule;
    using To = Convert::To;
    using Type = Violation::Type;
    static constexpr int majority = 70; // percent

    [[nodiscard]] Format wantedFormat() const
    {
        if (m_healthy.usualFormat(majority) != Format::Any)
            return m_healthy.usualFormat(majority);
        // A bound such as the year 2100, or that of a 32-bit integer.
        const double limit = m_violation.limit.toDouble();
        if (m_violation.rule == Rule::TooLarge && limit > 2e9 && limit < 3e11 && fieldrole::isTime(m_field)
            && valueform::formatOf(m_values.constFirst()) == Format::EpochMilliseconds)
            return Format::EpochSeconds;
        // Healthy messages without that format show that the consumer has a pattern of its own.
        return hasSamples() ? Format::Any : m_violation.format;
    }

    [[nodiscard]] bool hasSamples() const
    {
        return m_healthy.nonNull() >= FieldProfile::fewest && m_profile->source() != Expectations::Source::Schema;
    }

    [[nodiscard]] bool isQuotedCount() const
    {
        return m_text.toLongLong() != 0 && valueform::formatOf(m_text.toUtf8()) == m_format;
    }

    [[nodiscard]] QByteArray first(const Convert &conversion) const
    {
        return resultsForValues({conversion}, m_values.first(1)).constFirst();
    }

    [[nodiscard]] Evidence evidence(Kind kind, int agreeing) const
    {
        if (agreeing < FieldProfile::fewest)
            return {};
        // An array has several values in one message.
        const int total = std::min(m_healthy.nonNull(), m_healthy.messages);
        return {kind, m_profile->source(),
                int(qint64(std::min(agreeing, m_healthy.nonNull())) * total / std::max(m_healthy.nonNull(), 1)), total};
    }

    [[nodiscard]] Advice advise(const Convert &conversion, Kind kind, int agreeing) const
    {
        const QByteArray result = first(conversion);
        if (result.isNull() || result == m_values.constFirst() || !valueform::hasType(result, m_type)
            || m_healthy.brokenLimit(result))
            return std::nullopt;
        return Suggestion{{placedAt({conversion}, m_field)}, evidence(kind, agreeing)};
    }

    [[nodiscard]] Advice adviseType(const Convert &conversion) const
    {
        return advise(conversion, Kind::Type, m_healthy.countOf(m_type));
    }

    [[nodiscard]] QStringList allowed() const
    {
        return m_violation.rule == Rule::NotAllowed && !m_violation.allowed.isEmpty() ? m_violation.allowed
                                                                                      : m_healthy.enumeration();
    }

    [[nodiscard]] bool matchesPattern(const QByteArray &json) const
    {
        const QRegularExpression pattern(m_violation.limit);
        return m_violation.rule == Rule::Pattern && pattern.isValid() && !m_text.contains(pattern)
            && textOfValue(json).contains(pattern);
    }

    //! Whether a healthy value has the same runs of digits, letters and signs.
    [[nodiscard]] bool looksHealthy(const QByteArray &json) const
    {
        const auto outline = [](const QByteArray &value) {
            static const QRegularExpression digits(uR"(\d+)"_s);
            static const QRegularExpression word(uR"([\p{L}9]{2,}|\p{L})"_s);
            return textOfValue(value).replace(digits, u"9"_s).replace(word, u"a"_s);
        };
        return std::ranges::contains(m_healthy.values.keys(), outline(json), outline);
    }

    [[nodiscard]] Advice trim() const
    {
        const QByteArray result = first({.to = To::Trim});
        if (result.isNull() || result == m_values.constFirst())
            return std::nullopt;
        const QString text = textOfValue(result);
        bool helps = m_violation.rule == Rule::WhiteSpace || matchesPattern(result) || looksHealthy(result);
        if (m_violation.rule == Rule::TooLong)
            helps = std::ranges::all_of(
                resultsForValues({Convert{.to = To::Trim}}, m_values),
                [this](const QByteArray &each) { return textOfValue(each).size() <= m_violation.limit.toInt(); });
        else if (m_format != Format::Any)
            helps = valueform::formatOf(result) == m_format;
        else if (m_violation.rule == Rule::NotAllowed)
            helps = m_violation.allowed.isEmpty() && allowed().contains(text);
        return helps ? advise({.to = To::Trim}, Kind::Format, m_healthy.nonNull() - m_healthy.padded) : std::nullopt;
    }

    [[nodiscard]] QString timeTarget() const
    {
        switch (m_format) {
        case Format::DateTime:
            // If it is ISO 8601 already, the consumer accepts only "Z".
            return valueform::formatOf(m_values.constFirst()) == m_format && m_violation.rule == Rule::Format
                ? timetext::isoUtc
                : timetext::iso;
        case Format::LocalDateTime:
            return timetext::isoLocal;
        case Format::Date:
            return timetext::isoDate;
        case Format::EpochSeconds:
            return fieldrole::isIdentifier(m_field) || fieldrole::isMoney(m_field) ? QString() : timetext::seconds;
        case Format::EpochMilliseconds:
            return fieldrole::isIdentifier(m_field) ? QString() : timetext::milliseconds;
        default:
            return {};
        }
    }

    [[nodiscard]] Advice time(const QString &target) const
    {
        const bool wantsZone = m_format != Format::Date && m_format != Format::LocalDateTime;
        Suggestion suggestion{.evidence = evidence(Kind::Format, m_healthy.formats.value(m_format))};
        for (const QString &source : timetext::formatsOf(m_text.trimmed())) {
            const auto read = timetext::read(m_text.trimmed(), source);
            // A time of day or a zone is neither made up nor dropped.
            if (read->hasTimeOfDay == (m_format == Format::Date) || (read->offset && !wantsZone))
                continue;
            suggestion.needsAnswer = wantsZone && !read->offset;
            for (const QString &zone : suggestion.needsAnswer
                     ? QStringList{u"UTC"_s, QString::fromUtf8(QTimeZone::systemTimeZoneId())}
                     : QStringList{QString()}) {
                const Convert conversion{
                    .place = m_field, .to = To::Date, .fromFormat = source, .toFormat = target, .zone = zone};
                if (const QByteArray result = first(conversion);
                    result != m_values.constFirst() && valueform::formatOf(result) == m_format)
                    suggestion.readings.push_back({conversion});
            }
        }
        return suggestion.readings.empty() ? std::nullopt : Advice(suggestion);
    }

    [[nodiscard]] bool anyValueHas(const QRegularExpression &pattern) const
    {
        return std::ranges::any_of(m_values, [&](const QByteArray &value) {
            return value.startsWith('"') && textOfValue(value).contains(pattern);
        });
    }

    [[nodiscard]] Advice type() const
    {
        if (valueform::quotedContainer(m_values.constFirst()))
            return adviseType({.to = To::Unquote});
        if (m_type == Type::Object && m_values.constFirst() == "[]" && !m_field.isEmpty()) // PHP's empty map
            return Suggestion{{{step::Set{m_field, "{}", "[]"}}}, evidence(Kind::Type, m_healthy.countOf(m_type))};
        if (m_violation.actual == Type::Array)
            return adviseType({.to = To::Element});
        switch (m_type) {
        case Type::Boolean:
            return adviseType({.to = To::Boolean});
        case Type::Integer:
        case Type::Number:
            return number();
        case Type::String:
            return string();
        case Type::Array:
            return array();
        default:
            return std::nullopt;
        }
    }

    //! The typical value is far from that of healthy messages, as with euros in place of cents.
    [[nodiscard]] bool mayHaveOtherUnit() const
    {
        const auto median = [](const QByteArrayList &numbers) {
            std::vector<double> sizes;
            for (const QByteArray &number : numbers) {
                if (number.toDouble() != 0)
                    sizes.push_back(std::abs(number.toDouble()));
            }
            std::ranges::sort(sizes);
            return sizes.empty() ? 0 : sizes[sizes.size() / 2];
        };
        constexpr double factor = 30;
        const double healthy = median(m_healthy.values.keys());
        const double own = median(resultsForValues({Convert{.to = To::Number}}, m_values));
        return healthy > 0 && own > 0 && !fieldrole::isIdentifier(m_field)
            && (own * factor < healthy || own > healthy * factor);
    }

    [[nodiscard]] Advice number() const
    {
        static const QRegularExpression anySign(u"[.,]"_s);
        static const QRegularExpression comma(u","_s);
        static const QRegularExpression decimalPoint(uR"(\A-?(?:0\.|\d{4,}\.|\d+\.(?!\d{3}\b)))"_s);
        const bool isMoney = fieldrole::isMoney(m_field);
        if ((isMoney || m_violation.actual == Type::Number) && mayHaveOtherUnit())
            return std::nullopt;
        if (m_violation.actual == Type::Number) { // 12.0 may be 1200 cents
            const bool allAreWhole = !resultsForValues({Convert{.to = To::Integer}}, m_values).contains(QByteArray());
            return allAreWhole && !isMoney ? adviseType({.to = To::Integer}) : std::nullopt;
        }
        if ((m_type == Type::Integer || (isMoney && !m_healthy.types.contains(Type::Number))) && anyValueHas(anySign))
            return std::nullopt;
        // "1.250" is ambiguous, unless the other values show what the point means.
        const bool needsSign = resultsForValues({Convert{.to = To::Number}}, m_values).contains(QByteArray());
        return adviseType({.to = To::Number,
                           .fromFormat = needsSign && !isMoney && anyValueHas(decimalPoint) && !anyValueHas(comma)
                               ? u"."_s
                               : QString()});
    }

    [[nodiscard]] Advice string() const
    {
        const QByteArrayList healthy = m_healthy.values.keys();
        if (m_format != Format::Any || m_violation.rule == Rule::NotAllowed
            || (!healthy.isEmpty() && !looksHealthy(m_values.constFirst())))
            return std::nullopt;
        // Such text has a form that only healthy messages can show.
        if (healthy.isEmpty()
            && (m_violation.actual == Type::Number || fieldrole::isVersion(m_field) || fieldrole::isMoney(m_field)
                || fieldrole::mayHaveLeadingZeros(m_field)
                || (!fieldrole::isIdentifier(m_field) && !timetext::formatsOf(m_text).isEmpty())))
            return std::nullopt;
        // A number has lost the leading zeros of a code.
        const auto hasWidth
            = [&healthy](const QByteArray &value) { return value.size() == healthy.constFirst().size(); };
        const auto isShorter = [&healthy](const QByteArray &value) {
            return !value.isNull() && value.size() < healthy.constFirst().size();
        };
        if (healthy.size() >= FieldProfile::fewest && std::ranges::all_of(healthy, hasWidth)
            && std::ranges::any_of(resultsForValues({Convert{.to = To::Text}}, m_values), isShorter))
            return std::nullopt;
        return adviseType({.to = To::Text});
    }

    [[nodiscard]] Advice array() const
    {
        static const QRegularExpression list(uR"([,;|]|\A\s*(\z|\[))"_s);
        const FieldProfile *elements = m_profile ? m_profile->at(m_field + "/*"_L1) : nullptr;
        // PHP writes an array with gaps as an object.
        static const QRegularExpression indexed(uR"(\A\{\s*("\d+"|\}))"_s);
        if (m_text.contains(indexed)
            || (elements && !valueform::hasType(m_values.constFirst(), elements->usualType(majority))))
            return std::nullopt;
        static const QRegularExpression space(u" "_s);
        const bool spacesMaySeparate
            = anyValueHas(space) && !(elements && elements->values.keys().join().contains(' '));
        if (!anyValueHas(list))
            return spacesMaySeparate ? std::nullopt : adviseType({.to = To::Array});
        QString signs = u",;|["_s;
        signs.removeIf([all = m_values.join()](QChar sign) { return !all.contains(sign.toLatin1()); });
        const bool separates = signs.size() == 1 && signs != u"[" && elements
            && elements->values.size() >= FieldProfile::fewest
            && !elements->values.keys().join().contains(signs.toLatin1());
        return separates ? adviseType({.to = To::Split, .values = {signs}}) : std::nullopt;
    }

    [[nodiscard]] Advice spelling() const
    {
        const Convert listed{.to = To::Allowed, .values = allowed()};
        const bool isStated = !m_violation.allowed.isEmpty();
        const bool isComplete = isStated || m_healthy.isClosed;
        const QByteArrayList known = resultsForValues({listed}, m_values);
        const QByteArrayList healthy = m_healthy.values.keys();
        for (const To to : {To::Upper, To::Lower}) {
            const Convert recasing{.to = to};
            if (matchesPattern(first(recasing)))
                return advise(recasing, Kind::Error, 0);
            // A sample need not have every allowed value, but it shows their case.
            const bool showsCase = !isComplete && resultsForValues({recasing}, healthy) == healthy
                && known.count(QByteArray()) * 2 <= known.size();
            const auto agrees = [&](const QByteArray &result, const QByteArray &wanted) {
                return wanted.isNull() ? showsCase && !result.contains(' ') && !result.contains('-') : result == wanted;
            };
            if (std::ranges::equal(resultsForValues({recasing}, m_values), known, agrees))
                return advise(recasing, Kind::Format, isStated ? 0 : m_healthy.nonNull());
        }
        return advise(listed, Kind::Format, isStated ? 0 : m_healthy.nonNull());
    }

    QString m_field;
    const Violation &m_violation;
    const QByteArrayList &m_values;
    QString m_text; //!< of the first value
    const PayloadProfile *m_profile;
    FieldProfile m_healthy;
    Type m_type;
    Format m_format;
};

} // namespace

std::optional<Suggestion> suggestConversion(const PayloadFault &fault, const QByteArrayList &values,
                                            const PayloadProfile *profile)
{
    return values.isEmpty() ? std::nullopt : ConversionAdvisor(fault, values, profile).run();
}

} // namespace dlo
