// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/headerrules.h"

#include "base/json/jsoncheck.h"
#include "base/core/errorcode.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <charconv>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isInteger(QByteArrayView value)
{
    qint64 number = 0;
    const auto [end, error] = std::from_chars(value.begin(), value.end(), number);
    return error == std::errc() && end == value.end();
}

bool isNumber(QByteArrayView value)
{
    static const QRegularExpression form(uR"(\A[-+]?(\d++(\.\d++)?|\.\d++)([eE][-+]?\d++)?\z)"_s);
    return form.match(QString::fromLatin1(value)).hasMatch();
}

//! Empty: it is of that form.
QString misformed(HeaderForm form, const QByteArray &value)
{
    switch (form) {
    case HeaderForm::Bytes:
        break;
    case HeaderForm::Text:
        return value.isValidUtf8() ? QString() : codeName(ErrorCode::HeaderValueNotText);
    case HeaderForm::Integer:
        return isInteger(value) ? QString() : codeName(ErrorCode::HeaderValueNotInteger);
    case HeaderForm::Number:
        return isNumber(value) ? QString() : codeName(ErrorCode::HeaderValueNotNumber);
    case HeaderForm::Boolean:
        return value == "true" || value == "false" ? QString() : codeName(ErrorCode::HeaderValueNotBoolean);
    case HeaderForm::Json:
        return jsoncheck::check(value).fault == jsoncheck::Fault::None ? QString()
                                                                       : codeName(ErrorCode::HeaderValueNotJson);
    }
    return {};
}

bool isAsciiDotted(const QString &name)
{
    const auto fits = [](QChar c) {
        return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9') || c == u'_'
            || c == u'-' || c == u'.';
    };
    return std::ranges::all_of(name, fits) && !name.startsWith(u'.') && !name.endsWith(u'.') && !name.contains(".."_L1);
}

bool isAsciiLowerCase(const QString &name)
{
    return std::ranges::all_of(name, [](QChar c) {
        return (c >= u'a' && c <= u'z') || (c >= u'0' && c <= u'9') || c == u'_' || c == u'-' || c == u'.';
    });
}

bool isValidName(HeaderNames names, const QString &name)
{
    switch (names) {
    case HeaderNames::AsciiDotted:
        return isAsciiDotted(name);
    case HeaderNames::AsciiLowerCase:
        return isAsciiLowerCase(name);
    case HeaderNames::Any:
    case HeaderNames::NotEmpty:
        break;
    }
    return name.isValidUtf16();
}

//! Looks at one row after the other.
class Checker
{
public:
    Checker(const HeaderRules &rules, const std::vector<Header> &own)
        : m_rules(rules)
        , m_own(own)
    { }

    //! Left out of what is sent.
    [[nodiscard]] bool isLeftOut(const Header &header) const
    {
        return m_rules.isReserved(header.name) && std::ranges::find(m_own, header) != m_own.end();
    }

    [[nodiscard]] HeaderProblem check(const Header &header)
    {
        const auto *type = m_rules.type(header.type);
        auto problem = ofName(header, type);
        if (problem.code.isEmpty() && !m_rules.types.empty() && !type)
            problem.code = codeName(ErrorCode::HeaderTypeUnknown);
        return problem.code.isEmpty() ? ofValue(header, type) : problem;
    }

private:
    [[nodiscard]] HeaderProblem ofName(const Header &header, const HeaderType *type)
    {
        const bool isProperty = type && !type->names.isEmpty();
        if (m_rules.isReserved(header.name) || (type && type->readOnly && !std::ranges::contains(m_own, header)))
            return {.code = codeName(ErrorCode::HeaderNameReserved)};
        if (header.name.isEmpty() && (m_rules.names != HeaderNames::Any || isProperty))
            return {.code = codeName(ErrorCode::HeaderNameEmpty)};
        if (!isValidName(m_rules.names, header.name))
            return {.code = codeName(ErrorCode::HeaderNameInvalid)};
        if (m_rules.longestName > 0 && !(type && type->check) && header.name.toUtf8().size() > m_rules.longestName)
            return {.code = codeName(ErrorCode::HeaderNameTooLong), .limit = m_rules.longestName};
        if (isProperty && !type->names.contains(header.name))
            return {.code = codeName(ErrorCode::HeaderNameNotOfType)};
        auto &seen = isProperty ? m_properties : m_names;
        const bool repeated = seen.contains(header.name);
        seen.insert(header.name);
        if (repeated && (isProperty || !m_rules.duplicates))
            return {.code = codeName(ErrorCode::HeaderNameRepeated)};
        return {};
    }

    [[nodiscard]] HeaderProblem ofValue(const Header &header, const HeaderType *type) const
    {
        if (type && type->check) {
            const QString code = type->check(header);
            return {.code = code, .limit = code == ErrorCode::HeaderNameTooLong ? m_rules.longestName : 0};
        }
        if (!header.value)
            return {.code = m_rules.nulls ? QString() : codeName(ErrorCode::HeaderValueNull)};
        if (header.value->isEmpty() && !m_rules.empties)
            return {.code = codeName(ErrorCode::HeaderValueEmpty)};
        if (m_rules.longestValue > 0 && header.value->size() > m_rules.longestValue)
            return {.code = codeName(ErrorCode::HeaderValueTooLong), .limit = m_rules.longestValue};
        return {.code = misformed(type ? type->form : m_rules.untypedForm, *header.value)};
    }

    const HeaderRules &m_rules;
    const std::vector<Header> &m_own;
    QSet<QString> m_names;
    QSet<QString> m_properties;
};

qsizetype sizeOf(const Header &header)
{
    return header.name.toUtf8().size() + header.type.toUtf8().size() + (header.value ? header.value->size() : 0);
}

} // namespace

bool HeaderRules::isReserved(const QString &name) const
{
    const auto sensitivity = reservedInAnyCase ? Qt::CaseInsensitive : Qt::CaseSensitive;
    return std::ranges::any_of(reserved, [&](QStringView pattern) {
        return pattern.endsWith(u'*') ? name.startsWith(pattern.chopped(1), sensitivity)
                                      : pattern.compare(name, sensitivity) == 0;
    });
}

const HeaderType *HeaderRules::type(const QString &name) const
{
    const auto found = std::ranges::find_if(types, [&](const HeaderType &type) {
        return name == type.name || (type.takesLabel && name.startsWith(QString(type.name + u'.')));
    });
    return found == types.end() ? nullptr : &*found;
}

bool hasNullPayload(const DeadLetter &letter)
{
    return letter.payload.isPresent() && letter.payload.size() == 0
        && std::ranges::contains(letter.headers, Header{.name = nullPayloadRow, .type = u"record"_s});
}

namespace headerrules {

std::vector<HeaderProblem> problems(const HeaderRules &rules, const std::vector<Header> &headers,
                                    const std::vector<Header> &own)
{
    if (!rules.carried) {
        if (rules.neverDropped ? headers.empty() : headers == own)
            return {};
        return {{.code = codeName(ErrorCode::HeadersNotCarried)}};
    }
    std::vector<HeaderProblem> found;
    Checker checker(rules, own);
    qsizetype count = 0;
    qsizetype bytes = 0;
    for (int row = 0; const auto &header : headers) {
        if (!checker.isLeftOut(header)) {
            ++count;
            bytes += sizeOf(header);
            auto problem = checker.check(header);
            problem.row = row;
            if (!problem.code.isEmpty())
                found.push_back(std::move(problem));
        }
        ++row;
    }
    qsizetype ownCount = 0;
    qsizetype ownBytes = 0;
    if (rules.limitsAreDefaults) {
        ownCount = std::ssize(own);
        for (const auto &header : own)
            ownBytes += sizeOf(header);
    }
    if (rules.mostHeaders > 0 && count > std::max(rules.mostHeaders, ownCount))
        found.push_back({.code = codeName(ErrorCode::HeadersTooMany), .limit = rules.mostHeaders});
    if (rules.mostBytes > 0 && bytes > std::max(rules.mostBytes, ownBytes))
        found.push_back({.code = codeName(ErrorCode::HeadersTooLarge), .limit = rules.mostBytes});
    return found;
}

std::vector<Header> toSend(const HeaderRules &rules, const std::vector<Header> &headers)
{
    if (!rules.carried && rules.neverDropped)
        return headers;
    std::vector<Header> sent;
    if (rules.carried)
        std::ranges::copy_if(headers, std::back_inserter(sent),
                             [&](const Header &header) { return !rules.isReserved(header.name); });
    return sent;
}

bool isProblem(const QString &code)
{
    return code.startsWith("header-"_L1) || code.startsWith("headers-"_L1);
}

} // namespace headerrules

} // namespace dlo
