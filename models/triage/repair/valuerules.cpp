// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/valuerules.h"

#include "payload/fix/convert/timetext.h"
#include "payload/fields/jsonequal.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Finds the single steps between two values by trying them.
class RuleSearch
{
public:
    using Convert = step::Convert;
    using To = Convert::To;

    RuleSearch(const QByteArray &before, const QByteArray &after, const Violation &violation)
        : m_before(before)
        , m_after(after)
        , m_old(textOfValue(before))
        , m_new(textOfValue(after))
        , m_violation(violation)
    { }

    ValueRules run()
    {
        for (const auto search : {&RuleSearch::tryConversions, &RuleSearch::tryTimes, &RuleSearch::tryArithmetic,
                                  &RuleSearch::tryTextEdits}) {
            if (m_evident.empty())
                (this->*search)();
        }
        return m_evident.empty() ? ValueRules{m_possible, false} : ValueRules{m_evident, true};
    }

private:
    bool offer(const FixStep &candidate, bool isEvident = true)
    {
        const QByteArray result = resultsForValues({candidate}, {m_before}).constFirst();
        const bool fits = result != m_before && valueform::typeOf(result) == valueform::typeOf(m_after)
            && jsonequal::haveSameContent(result, m_after);
        if (fits)
            (isEvident ? m_evident : m_possible).push_back({candidate});
        return fits;
    }

    void tryConversions()
    {
        if (m_violation.rule == Violation::Rule::NotAllowed
            && offer(Convert{.to = To::Allowed, .values = m_violation.allowed}))
            return;
        // The edit shows which sign is the decimal one, so that "1,250" need not be refused elsewhere.
        for (const QString &sign : {u"."_s, u","_s}) {
            if ((m_old.contains(u'.') || m_old.contains(u',') || m_old.trimmed().contains(u' '))
                && offer(Convert{.to = To::Number, .fromFormat = sign}))
                return;
        }
        for (const To to : {To::Number, To::Text, To::Boolean, To::Integer, To::Trim, To::Upper, To::Lower, To::Unquote,
                            To::Quote, To::Element}) {
            if (offer(Convert{.to = to}))
                return;
        }
        offer(Convert{.to = To::Array});
        for (const QString &separator : {u","_s, u";"_s, u"|"_s})
            offer(Convert{.to = To::Split, .values = {separator}});
        if (m_evident.empty())
            offer(Convert{.to = To::Split, .values = {u" "_s}});
    }

    //! The zones in which \a local is the edited time.
    [[nodiscard]] QStringList zonesFor(const timetext::Time &local, const timetext::Time &edited) const
    {
        if (local.offset || !edited.offset)
            return {QString()};
        const qint64 offset = edited.clock.addSecs(-*edited.offset).secsTo(local.clock);
        if (offset == 0)
            return {u"UTC"_s};
        if (offset % 900 != 0 || std::abs(offset) > QTimeZone::MaxUtcOffsetSecs)
            return {};
        return {QString::fromUtf8(QTimeZone::systemTimeZoneId()), timetext::offsetText(int(offset))};
    }

    void tryTimes()
    {
        using namespace timetext;
        const QStringList sources = formatsOf(m_old.trimmed());
        for (const QString &written : sources.isEmpty() ? QStringList() : formatsOf(m_new)) {
            static const QRegularExpression unpadded(uR"(\b([dMH])\b)"_s);
            QStringList targets{QString(written).replace(unpadded, uR"(\1\1)"_s), written};
            if (written == iso) {
                targets = {iso, isoUtc, isoLocal, isoDate, u"yyyy-MM-dd HH:mm:ss"_s};
                for (const auto ending : {"Z"_L1, ".zzzZ"_L1, "'+00:00'"_L1, ".zzz'+00:00'"_L1})
                    targets += "yyyy-MM-ddTHH:mm:ss"_L1 + ending;
            }
            for (const QString &source : sources) {
                for (const QString &zone : zonesFor(*read(m_old.trimmed(), source), *read(m_new, written))) {
                    for (const QString &target : std::as_const(targets)) {
                        if (offer(Convert{.to = To::Date, .fromFormat = source, .toFormat = target, .zone = zone}))
                            break;
                    }
                }
            }
        }
    }

    void tryArithmetic()
    {
        const double ratio = m_after.toDouble() / m_before.toDouble();
        if (!std::isfinite(ratio) || ratio <= 0)
            return;
        const bool hasPoint = m_before.contains('.');
        const bool isEvident = hasPoint || m_after.contains('.') || QString(m_old).remove(u'0').size() >= 3;
        const int exponent = int(std::lround(std::log10(ratio)));
        // Whole numbers in other messages may be in the new unit already.
        offer(Convert{.to = To::Scale, .fromFormat = u"."_s, .amount = exponent}, isEvident);
        offer(Convert{.to = To::Scale, .amount = exponent}, isEvident);
        const int places = int(m_new.section(u'.', 1).size());
        offer(Convert{.to = To::Round, .amount = places}, places >= 2);
    }

    void tryCutting()
    {
        const int length = int(m_new.toUcs4().size());
        const bool isTooLong = m_violation.rule == Violation::Rule::TooLong;
        const bool isUsualLimit = length >= 20 && (length % 5 == 0 || length % 16 == 0);
        if (const int limit = m_violation.limit.toInt();
            offer(Convert{.to = To::Cut, .amount = length}, isTooLong || isUsualLimit) && isTooLong && limit > length)
            m_evident.push_back({Convert{.to = To::Cut, .amount = limit}});
    }

    void tryTextEdits()
    {
        if (!m_before.startsWith('"') || !m_after.startsWith('"') || m_new.isEmpty()
            || valueform::isPlaceholder(m_before))
            return;
        const QString gone = signsOnlyIn(m_old, m_new);
        const QString added = signsOnlyIn(m_new, m_old);
        if (offer(Convert{.to = To::Strip, .values = {gone}}))
            return;
        if (gone.size() == 1 && added.size() <= 1
            && offer(step::Replace{
                .find = step::Replace::Find::Text, .what = gone, .with = added.isEmpty() ? u" "_s : added}))
            return;
        tryCutting();
        static const QRegularExpression label(uR"(\A\p{L}*[^\p{L}\d\s]+\z)"_s); // "ORD-", "https://" or "+"
        if (const qsizetype at = m_new.indexOf(m_old); at >= 0) {
            const QStringList ends{m_new.first(at), m_new.sliced(at + m_old.size())};
            offer(Convert{.to = To::Affix, .values = ends}, ends[0].contains(label) && ends[1].isEmpty());
        } else if (const QString prefix = m_old.left(m_old.size() - m_new.size()); m_old.endsWith(m_new)) {
            offer(step::Replace{.find = step::Replace::Find::Expression,
                                .what = u'^' + QRegularExpression::escape(prefix)},
                  prefix.contains(label));
        }
        if (m_evident.empty())
            tryCorrectedWord();
    }

    //! "gmial" in an address, or "http" in a link.
    void tryCorrectedWord()
    {
        static const QRegularExpression boundary(uR"(\W+)"_s);
        const QStringList oldWords = m_old.split(boundary);
        const QStringList newWords = m_new.split(boundary);
        const auto [was, now] = std::ranges::mismatch(oldWords, newWords);
        if (oldWords.size() > 1 && was != oldWords.end() && now != newWords.end() && was->size() > 2
            && differsByOneLetter(*was, *now) && std::ranges::none_of(*was, [](QChar c) { return c.isDigit(); }))
            offer(
                step::Replace{.find = step::Replace::Find::Expression, .what = uR"(\b%1\b)"_s.arg(*was), .with = *now});
    }

    static QString signsOnlyIn(const QString &text, const QString &other)
    {
        const QSet<QChar> present(other.begin(), other.end());
        QString signs;
        for (const QChar c : text) {
            if (!c.isLetterOrNumber() && !c.isSurrogate() && !present.contains(c) && !signs.contains(c))
                signs += c;
        }
        return signs;
    }

    QByteArray m_before;
    QByteArray m_after;
    QString m_old;
    QString m_new;
    const Violation &m_violation;
    Readings m_evident;
    Readings m_possible;
};

//! Steps that often come before another one.
FixSteps preparationsFor(const QByteArray &before, const QByteArray &after)
{
    using enum step::Convert::To;
    FixSteps steps;
    for (const auto to : {Trim, Upper, Lower, Number, Integer, Text, Element})
        steps.emplace_back(step::Convert{.to = to});
    // Exactly this unit or currency, so that another one is refused.
    static const QRegularExpression unit(uR"(\A\p{L}{1,8}[-_](?=\d)|\A[^\d-]{1,5}(?=-?\d)|(?<=\d)\D{1,8}\z)"_s);
    if (const auto match = unit.match(textOfValue(before));
        match.hasMatch() && valueform::isNumeric(valueform::typeOf(after)))
        steps.emplace_back(step::Replace{.find = step::Replace::Find::Text, .what = match.captured()});
    return steps;
}

} // namespace

FixSteps asPaddedCode(qsizetype width)
{
    FixSteps steps{step::Convert{.to = step::Convert::To::Text}};
    for (qsizetype zeros = 1; zeros <= 3 && zeros + 2 < width; ++zeros)
        steps.emplace_back(step::Replace{.find = step::Replace::Find::Expression,
                                         .what = uR"(^\d{%1}$)"_s.arg(width - zeros),
                                         .with = QString(zeros, u'0') + uR"(\0)"_s});
    return steps;
}

ValueRules rulesBetween(const QByteArray &before, const QByteArray &after, const Violation &violation)
{
    ValueRules single = RuleSearch(before, after, violation).run();
    if (single.areEvident)
        return single;
    if (const FixSteps padding = asPaddedCode(after.size() - 2);
        after.startsWith("\"0") && resultsForValues(padding, {before}).contains(after))
        return {{padding}, true};
    for (const FixStep &first : preparationsFor(before, after)) {
        const QByteArray between = resultsForValues({first}, {before}).constFirst();
        if (between.isNull() || between == before)
            continue;
        if (const ValueRules second = RuleSearch(between, after, violation).run(); second.areEvident)
            return {combined({{first}}, second.readings), true};
    }
    return single;
}

} // namespace dlo
