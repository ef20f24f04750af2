// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/jsondoc.h"

#include "base/json/jsonscanner.h"

#include <QLocale>

#include <cmath>
#include <limits>

namespace dlo::practice {

namespace {

JsonDoc::Kind kindOfValue(char first)
{
    switch (first) {
    case '{':
        return JsonDoc::Kind::Object;
    case '[':
        return JsonDoc::Kind::Array;
    case '"':
        return JsonDoc::Kind::String;
    case 't':
        return JsonDoc::Kind::True;
    case 'f':
        return JsonDoc::Kind::False;
    case 'n':
        return JsonDoc::Kind::Null;
    default:
        return JsonDoc::Kind::Number;
    }
}

//! The message quotes the byte at \a offset, even if that is only a part of a character.
JsonDoc::Failure syntaxErrorAt(const QByteArray &text, qsizetype offset)
{
    const QByteArrayView before = QByteArrayView(text).first(offset);
    const qsizetype line = before.count('\n') + 1;
    const qsizetype column = offset - before.lastIndexOf('\n');
    return {"[json.exception.parse_error.101] parse error at line " + QByteArray::number(line) + ", column "
                + QByteArray::number(column) + ": syntax error; last read: '" + text.mid(offset, 1) + '\'',
            line, column};
}

QByteArray decodeJsonString(QByteArrayView token)
{
    return jsonstring::unescape(token, jsonstring::LoneSurrogate::Replace);
}

} // namespace

std::expected<JsonDoc, JsonDoc::Failure> JsonDoc::parse(QByteArray text, Rules rules)
{
    JsonDoc doc;
    doc.m_text = text.startsWith("\xef\xbb\xbf") ? text.sliced(3) : std::move(text);
    std::vector<Node> &nodes = doc.m_nodes;
    std::vector<std::size_t> containers; // those that are open
    auto sink = [&](JsonTokenKind token, qsizetype offset, qsizetype size) {
        if (closesContainer(token)) {
            nodes[containers.back()].end = quint32(offset + size);
            nodes[containers.back()].next = quint32(nodes.size());
            containers.pop_back();
        } else if (token != JsonTokenKind::Colon && token != JsonTokenKind::Comma) {
            if (opensContainer(token))
                containers.push_back(nodes.size());
            nodes.push_back({kindOfValue(doc.m_text.at(offset)), quint32(offset), quint32(offset + size),
                             quint32(nodes.size() + 1)});
        }
    };
    const JsonScan scan = JsonScanner(doc.m_text, sink, std::numeric_limits<int>::max()).run();
    if (!scan.result)
        return std::unexpected(syntaxErrorAt(doc.m_text, scan.stoppedAt));
    doc.m_hasLoneSurrogate = scan.loneSurrogate >= 0;
    doc.m_hasNulCharacter = scan.nulCharacter >= 0;
    if (rules == Rules::Verbatim)
        return doc;
    if (doc.m_hasLoneSurrogate)
        return std::unexpected(syntaxErrorAt(doc.m_text, scan.loneSurrogate));
    for (quint32 index = 0; index < nodes.size(); ++index) {
        if (const Value value(&doc, index); value.is(Kind::Number) && !std::isfinite(doubleOf(value.raw())))
            return std::unexpected(
                Failure{"[json.exception.out_of_range.406] number overflow parsing '" + value.raw() + '\''});
    }
    return doc;
}

JsonDoc::Kind JsonDoc::Value::kind() const
{
    return node().kind;
}

JsonDoc::Value JsonDoc::Value::operator[](QByteArrayView key) const
{
    Value found;
    if (!isObject())
        return found;
    for (quint32 i = m_index + 1; i < node().next;) {
        const quint32 valueIndex = i + 1;
        const Node &name = m_doc->m_nodes[i];
        const QByteArrayView token = QByteArrayView(m_doc->m_text).sliced(name.begin, name.end - name.begin);
        const bool plain = !token.contains('\\');
        if (plain ? token.sliced(1, token.size() - 2) == key : QByteArrayView(decodeJsonString(token)) == key)
            found = Value(m_doc, valueIndex);
        i = m_doc->m_nodes[valueIndex].next;
    }
    return found;
}

std::vector<JsonDoc::Value> JsonDoc::Value::children() const
{
    std::vector<Value> result;
    if (!isObject() && !isArray())
        return result;
    const quint32 step = isObject() ? 1 : 0;
    for (quint32 i = m_index + 1; i < node().next;) {
        result.emplace_back(m_doc, i + step);
        i = m_doc->m_nodes[i + step].next;
    }
    return result;
}

std::vector<std::pair<QByteArray, JsonDoc::Value>> JsonDoc::Value::members() const
{
    std::vector<std::pair<QByteArray, Value>> result;
    if (!isObject())
        return result;
    for (quint32 i = m_index + 1; i < node().next;) {
        result.emplace_back(Value(m_doc, i).text(), Value(m_doc, i + 1));
        i = m_doc->m_nodes[i + 1].next;
    }
    return result;
}

QByteArray JsonDoc::Value::raw() const
{
    return isValid() ? m_doc->m_text.sliced(node().begin, node().end - node().begin) : QByteArray();
}

QByteArray JsonDoc::Value::text() const
{
    if (!isString())
        return {};
    return decodeJsonString(QByteArrayView(m_doc->m_text).sliced(node().begin, node().end - node().begin));
}

std::optional<qint64> JsonDoc::Value::integer() const
{
    bool fits = false;
    const qint64 number = is(Kind::Number) ? raw().toLongLong(&fits) : 0;
    return fits ? std::optional(number) : std::nullopt;
}

std::optional<bool> JsonDoc::Value::boolean() const
{
    if (is(Kind::True))
        return true;
    if (is(Kind::False))
        return false;
    return std::nullopt;
}

double doubleOf(const QByteArray &number)
{
    // Not from_chars: what it cannot hold it leaves alone, too large or too small.
    return QLocale::c().toDouble(QString::fromLatin1(number));
}

} // namespace dlo::practice
