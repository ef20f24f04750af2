// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/typenames.h"

#include <QHash>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::validation {

namespace {

template <typename Meaning>
QHash<QString, Meaning> meaningsByWord(std::initializer_list<std::pair<Meaning, QStringView>> rows)
{
    QHash<QString, Meaning> meanings;
    for (const auto &[meaning, words] : rows) {
        for (const QStringView word : words.split(u' '))
            meanings.insert(word.toString(), meaning);
    }
    return meanings;
}

QString lowerCaseLetters(QStringView name)
{
    return name.toString().removeIf([](QChar character) { return !character.isLetter(); }).toLower();
}

//! "int" for System.Nullable`1[System.Int32], and "list" for `java.util.List<Item>`.
QString simpleTypeName(QStringView name)
{
    static const QRegularExpression array(uR"(\A[`*]?\[|\[\][`.]?\z)"_s);
    static const QRegularExpression simple(
        uR"(\A[`*]?(?:System\.Nullable`1\[|VALUE_|START_|BEGIN_)?(?:\w++[.$\\](?=\w))*+([\w -]++))"_s);
    if (name.contains(u'[') && array.matchView(name).hasMatch())
        return u"array"_s;
    if (name.endsWith(u"time.Time") || name.contains(u"java.util.Date`"))
        return u"datetime"_s;
    const bool isPlain = std::ranges::all_of(name, [](QChar character) { return character.isLetterOrNumber(); });
    return lowerCaseLetters(isPlain ? name : simple.matchView(name).capturedView(1));
}

} // namespace

Violation::Type typeNamed(QStringView name)
{
    using enum Violation::Type;
    static const auto types = meaningsByWord<Violation::Type>({
        {Null, u"null none nonetype nil unit"},
        {Boolean, u"bool boolean true false"},
        {Integer, u"int integer uint sint long short byte smallint bigint biginteger i u isize usize numberint"},
        {Number, u"number numeric float double single real decimal bigdecimal f floating floatingpoint numberfloat"},
        {String, u"string str"},
        {Array,
         u"array list tuple set sequence collection arraylist linkedlist hashset linkedhashset jsonarray ilist "
         u"ienumerable icollection ireadonlylist ireadonlycollection immutablearray immutablelist iterable"},
        {Object, u"object dict dictionary idictionary map mapping hashmap linkedhashmap struct record jsonobject"},
    });
    return types.value(simpleTypeName(name), Any);
}

bool expectNamed(Violation &violation, QStringView name)
{
    using enum Violation::Format;
    static const auto formats = meaningsByWord<Violation::Format>({
        {DateTime,
         u"datetime instant offsetdatetime zoneddatetime datetimeoffset timestamp dateandtime datetimeimmutable "
         u"datetimeinterface"},
        {LocalDateTime, u"localdatetime"},
        {Date, u"date localdate dateonly"},
        {Time, u"time localtime timeonly"},
        {Any, u"temporal iso datestring"},
        {EpochSeconds, u"epochseconds unixtimestamp unixtimestampinseconds"},
        {EpochMilliseconds, u"unixtimestampinmilliseconds"},
        {Uuid, u"uuid guid"},
        {Email, u"email"},
        {Uri, u"uri url httpurl"},
    });
    if (const auto format = formats.constFind(simpleTypeName(name)); format != formats.cend()) {
        if (violation.rule != Violation::Rule::Missing)
            violation.rule = Violation::Rule::Format;
        violation.format = *format;
        if (*format == Any)
            violation.detail = anyDateOrTime.toString();
        return true;
    }
    violation.expected = typeNamed(name);
    return violation.expected != Violation::Type::Any;
}

void expectLayout(Violation &violation, const QString &layout)
{
    static const QRegularExpression iso(
        uR"(\A(?:2006-01-02|%Y-%m-%d|Y-m-d)(\\?T(?:15:04:05|%H:%M:%S|H:i:s)(?:\.9+)?(Z07:00|%z|\\?Z|P)?)?\z)"_s);
    using enum Violation::Format;
    if (const auto match = iso.match(layout); match.hasMatch())
        violation.format = match.hasCaptured(2) ? DateTime : match.hasCaptured(1) ? LocalDateTime : Date;
    else
        violation.detail = layout;
}

bool applyRuleCode(Violation &violation, QStringView code)
{
    using enum Violation::Rule;
    static const auto rules = meaningsByWord<Violation::Rule>({
        {Type, u"type invalidtype typemismatch"},
        {Missing, u"required requiredif requiredwith requiredwithout requiredunless missing missingargument defined"},
        {Unknown,
         u"additionalproperties whitelistvalidation unrecognizedkeys extraforbidden unexpectedkeywordargument"},
        {NotAllowed, u"enum const oneof in eq equals invalidvalue invalidenumvalue invalidliteral literalerror"},
        {Pattern, u"pattern regex matches"},
        {TooLong, u"maxlength maxitems arraymaxsize toolong stringtoolong"},
        {TooShort, u"minlength minitems arrayminsize tooshort stringtooshort"},
        {TooLarge, u"max maximum lt lte toobig"},
        {TooSmall, u"min minimum gt gte toosmall positive"},
        {Empty, u"notnull notblank notempty arraynotempty"},
    });
    if (code == u"oneOf") // JSON Schema's is a choice of schemas, unlike Go's "oneof"
        return false;
    if (code.size() > 2 && code.startsWith(u"is") && code[2].isUpper())
        code = code.sliced(2);
    violation.rule = rules.value(lowerCaseLetters(code), Invalid);
    // Go's tags describe strings: "datetime" has a layout that the error omits, and "iso4217" is no date.
    if (violation.rule != Invalid || code.startsWith(u"iso") || code == u"numeric" || code == u"number")
        return violation.rule != Invalid;
    if (!expectNamed(violation, code == u"datetime" ? QStringView(u"temporal") : code))
        return false;
    if (violation.rule == Invalid)
        violation.rule = Type;
    return true;
}

} // namespace dlo::validation
