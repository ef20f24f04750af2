// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "base/json/jsonindex.h"

#include <map>
#include <span>

//! The members of one object in a saved change. Reader and Writer take the same calls, so the format is stated once.
namespace dlo::savedmembers {

enum class Need : std::uint8_t
{
    Required,
    Optional //!< left out if it has the default value of its type
};
using Words = std::span<const char *const>; //!< in the order of an enumeration

class Writer
{
public:
    template <typename Value>
    void member(QByteArrayView name, const Value &value, Need need = Need::Required)
    {
        if (need == Need::Required || value != Value())
            add(name, tokenOf(value));
    }
    template <typename Value>
    void word(QByteArrayView name, Words words, Value value, Need need = Need::Required)
    {
        if (need == Need::Required || value != Value())
            member(name, QByteArray(words[size_t(value)]));
    }
    //! As it is. What the reader of an enclosing file might refuse goes into a string, with "Json" after the name.
    void json(const QByteArray &name, const std::optional<QByteArray> &value);
    void bytes(const QByteArray &value); //!< as "text" or "base64"
    void payloads(const step::Payloads &step);
    void array(QByteArrayView name, const std::vector<Writer> &objects) { add(name, tokenOf(objects)); }
    [[nodiscard]] QByteArray text() const { return m_text + '}'; }

private:
    void add(QByteArrayView name, const QByteArray &token);
    static QByteArray tokenOf(const QByteArray &text);
    static QByteArray tokenOf(const QString &text) { return tokenOf(text.toUtf8()); }
    static QByteArray tokenOf(const std::optional<QString> &text) { return tokenOf(*text); }
    static QByteArray tokenOf(bool flag) { return flag ? "true" : "false"; }
    static QByteArray tokenOf(int number) { return QByteArray::number(number); }
    static QByteArray tokenOf(DecoderId id) { return tokenOf(QString(decoder::nameOf(id))); }
    static QByteArray tokenOf(const Base64Style &style) { return tokenOf(style.toText()); }
    static QByteArray tokenOf(const Writer &object) { return object.text(); }
    static QByteArray tokenOf(const std::ranges::range auto &list)
    {
        QByteArrayList tokens;
        for (const auto &each : list)
            tokens += tokenOf(each);
        return '[' + tokens.join(',') + ']';
    }

    QByteArray m_text = "{";
};

//! Keeps the first error, and reads nothing after it.
class Reader
{
public:
    using Token = JsonIndex::Token;

    Reader(const JsonIndex &index, Token object);

    void member(const QByteArray &name, auto &value, Need need = Need::Required)
    {
        if (const auto token = take(name, need))
            read(*token, value);
    }
    template <typename Value>
    void word(const QByteArray &name, Words words, Value &value, Need need = Need::Required)
    {
        if (const auto token = take(name, need))
            value = Value(indexIn(words, *token));
    }
    void json(const QByteArray &name, QByteArray &value);
    void json(const QByteArray &name, std::optional<QByteArray> &value);
    void bytes(QByteArray &value);
    void payloads(step::Payloads &step);
    [[nodiscard]] int version(int newest);
    [[nodiscard]] std::vector<Token> elements(const QByteArray &name);

    void fail(ChangeError::Code code, Token at, const QByteArray &detail);
    [[nodiscard]] std::optional<ChangeError> finish(); //!< a member that was not read is an error

private:
    std::optional<Token> take(const QByteArray &name, Need need);
    bool expectType(bool isRight, Token value);
    void failAsUnknown(ChangeError::Code code, Token value);
    size_t indexIn(Words words, Token value);
    void read(Token value, QByteArray &text);
    void read(Token value, QString &text);
    void read(Token value, std::optional<QString> &text) { read(value, text.emplace()); }
    void read(Token value, bool &flag);
    void read(Token value, int &number);
    void read(Token value, DecoderId &id);
    void read(Token value, Base64Style &style);
    static void read(Token value, Token &token) { token = value; }
    void read(Token value, std::ranges::range auto &list)
    {
        if (!expectType(m_index.isArray(value), value))
            return;
        m_index.forEach(value, [&](Token, Token element) {
            read(element, list.emplace_back());
            return !m_error;
        });
    }

    const JsonIndex &m_index;
    Token m_object;
    std::map<QByteArray, Token> m_unread;
    QByteArray m_name; //!< of the member that is being read
    std::optional<ChangeError> m_error;
};

} // namespace dlo::savedmembers
