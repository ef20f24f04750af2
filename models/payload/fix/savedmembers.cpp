// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/savedmembers.h"

#include "payload/fields/exactstring.h"
#include "base/json/formatversion.h"
#include "base/json/jsoncheck.h"
#include "base/json/jsonwrite.h"

namespace dlo::savedmembers {

void Writer::add(QByteArrayView name, const QByteArray &token)
{
    jsonwrite::appendName(m_text, name);
    m_text += token;
}

QByteArray Writer::tokenOf(const QByteArray &text)
{
    return exactstring::quoted(text);
}

void Writer::json(const QByteArray &name, const std::optional<QByteArray> &value)
{
    constexpr int deepest = 4;
    if (!value)
        return;
    if (const auto report = jsoncheck::check(*value, deepest);
        report.fault == jsoncheck::Fault::None && report.loneSurrogate < 0)
        add(name, *value);
    else
        member(QByteArray(name + "Json"), *value);
}

void Writer::payloads(const step::Payloads &step)
{
    auto all = step.headersByMessage;
    all.insert(step.byMessage);
    std::vector<Writer> objects;
    for (const QString &message : all.keys()) {
        objects.emplace_back().member("message", message);
        if (step.byMessage.contains(message))
            objects.back().bytes(step.byMessage[message]);
        if (step.headersByMessage.contains(message))
            objects.back().json("headers", step.headersByMessage[message]);
    }
    array("payloads", objects);
}

void Writer::bytes(const QByteArray &value)
{
    const bool isText = value.isValidUtf8();
    if (const QByteArray text = isText ? tokenOf(value) : QByteArray();
        isText && text.size() <= value.size() / 3 * 4 + 6)
        add("text", text);
    else
        member("base64", value.toBase64());
}

Reader::Reader(const JsonIndex &index, Token object)
    : m_index(index)
    , m_object(object)
    , m_name(object == 0 ? "" : "steps")
{
    if (!expectType(index.isObject(object), object))
        return;
    index.forEach(object, [&](Token name, Token value) {
        if (const QByteArray text = exactstring::unescape(index.token(name)); !m_unread.try_emplace(text, value).second)
            fail(ChangeError::Code::DuplicateMember, name, text);
        return !m_error;
    });
}

void Reader::fail(ChangeError::Code code, Token at, const QByteArray &detail)
{
    constexpr qsizetype longestDetail = 100;
    m_error = m_error.value_or(ChangeError{.code = code,
                                           .part = ChangeError::Part::Saved,
                                           .offset = m_index.begin(at),
                                           .detail = QString::fromUtf8(detail.left(longestDetail))});
}

void Reader::failAsUnknown(ChangeError::Code code, Token value)
{
    fail(code, value,
         m_index.isString(value) ? exactstring::unescape(m_index.token(value)) : m_index.value(value).toByteArray());
}

bool Reader::expectType(bool isRight, Token value)
{
    if (!isRight)
        fail(ChangeError::Code::WrongType, value, m_name);
    return isRight;
}

std::optional<ChangeError> Reader::finish()
{
    if (!m_unread.empty())
        fail(ChangeError::Code::UnknownMember, m_unread.begin()->second, m_unread.begin()->first);
    return m_error;
}

std::optional<Reader::Token> Reader::take(const QByteArray &name, Need need)
{
    m_name = name;
    const auto found = m_unread.extract(name);
    if (found.empty() && need == Need::Required)
        fail(ChangeError::Code::MissingMember, m_object, name);
    return found.empty() || m_error ? std::nullopt : std::optional(found.mapped());
}

int Reader::version(int newest)
{
    const auto value = take("version", Need::Required);
    const int number = value ? formatVersionOf(m_index.token(*value)).value_or(0) : 0;
    if (value && expectType(number > 0, *value) && number > newest)
        failAsUnknown(ChangeError::Code::UnknownVersion, *value);
    return number;
}

std::vector<Reader::Token> Reader::elements(const QByteArray &name)
{
    std::vector<Token> tokens;
    member(name, tokens);
    return tokens;
}

void Reader::json(const QByteArray &name, QByteArray &value)
{
    if (const QByteArray quoted = name + "Json"; m_unread.contains(quoted))
        member(quoted, value);
    else if (const auto token = take(name, Need::Required))
        value = m_index.value(*token).toByteArray();
}

void Reader::json(const QByteArray &name, std::optional<QByteArray> &value)
{
    if (m_unread.contains(name) || m_unread.contains(name + "Json"))
        json(name, value.emplace());
}

void Reader::bytes(QByteArray &value)
{
    const auto encoded = take("base64", Need::Optional);
    if (!encoded)
        return member("text", value);
    read(*encoded, value);
    if (const auto decoded = QByteArray::fromBase64Encoding(value, QByteArray::AbortOnBase64DecodingErrors))
        value = *decoded;
    else
        fail(ChangeError::Code::BadText, *encoded, m_name);
}

void Reader::payloads(step::Payloads &step)
{
    for (const Token object : elements("payloads")) {
        Reader each(m_index, object);
        QString message;
        each.member("message", message);
        if (step.byMessage.contains(message) || step.headersByMessage.contains(message))
            each.fail(ChangeError::Code::BadText, object, "message");
        std::optional<QByteArray> headers;
        each.json("headers", headers);
        if (headers)
            step.headersByMessage.insert(message, *headers);
        if (!headers || !each.m_unread.empty())
            each.bytes(step.byMessage[message]);
        m_error = each.finish();
        if (m_error)
            return;
    }
}

size_t Reader::indexIn(Words words, Token value)
{
    QByteArray text;
    read(value, text);
    const auto found = std::ranges::find_if(words, [&text](const char *word) { return text == word; });
    if (found != words.end())
        return size_t(found - words.begin());
    failAsUnknown(ChangeError::Code::UnknownKind, value);
    return 0;
}

void Reader::read(Token value, QByteArray &text)
{
    if (!expectType(m_index.isString(value), value))
        return;
    text = exactstring::unescape(m_index.token(value));
    if (exactstring::hasLoneSurrogate(text))
        fail(ChangeError::Code::BadText, value, m_name);
}

void Reader::read(Token value, QString &text)
{
    QByteArray utf8;
    read(value, utf8);
    text = exactstring::shown(utf8);
}

void Reader::read(Token value, bool &flag)
{
    flag = m_index.token(value) == "true";
    expectType(flag || m_index.token(value) == "false", value);
}

void Reader::read(Token value, int &number)
{
    bool isInteger = false;
    number = m_index.token(value).toInt(&isInteger);
    expectType(isInteger, value);
}

void Reader::read(Token value, DecoderId &id)
{
    QString name;
    read(value, name);
    if (const auto found = decoder::named(name))
        id = *found;
    else
        failAsUnknown(ChangeError::Code::UnknownKind, value);
}

void Reader::read(Token value, Base64Style &style)
{
    QByteArray words;
    read(value, words);
    if (const auto found = Base64Style::fromText(words))
        style = *found;
    else
        failAsUnknown(ChangeError::Code::UnknownKind, value);
}

} // namespace dlo::savedmembers
