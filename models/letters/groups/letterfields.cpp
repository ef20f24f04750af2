// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/letterfields.h"

#include "content/exactstring.h"
#include "json/jsonindex.h"
#include "content/pointerpath.h"
#include "diagnosis/cause.h"

#include <QSet>

#include <algorithm>
#include <span>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using Token = JsonIndex::Token;

LetterFact fact(LetterField field, GroupValue value)
{
    LetterFact result{.field = std::move(field), .value = std::move(value)};
    result.key = char('A' + int(result.field.kind)) + result.field.name.toUtf8() + '\0';
    result.fieldKey = result.key.size();
    result.key += result.value.key;
    return result;
}

//! Members of a payload, each with the pointer that leads to it.
class Members
{
public:
    Members(const JsonIndex &document, std::vector<LetterFact> &facts)
        : m_document(document)
        , m_facts(facts)
    { }

    void read(Token container)
    {
        if (m_way.size() == size_t(letterfacts::maxDepth))
            return;
        const bool object = m_document.isObject(container);
        size_t number = 0;
        m_document.forEach(container, [&](Token name, Token value) {
            if (m_count == letterfacts::mostMembers || (!object && number == letterfacts::mostElements))
                return false;
            m_way.push_back(object ? exactstring::unescape(m_document.token(name)) : QByteArray::number(number));
            ++number;
            add(value);
            m_way.pop_back();
            return true;
        });
    }

private:
    void add(Token value)
    {
        // A name that would not come through a pointer in a QString, or is given twice, is not one field.
        const bool fine = !exactstring::hasLoneSurrogate(m_way.back());
        const QString pointer = pointerpath::write(m_way);
        if (!fine || m_seen.contains(pointer))
            return;
        m_seen.insert(pointer);
        ++m_count;
        const LetterField field{.kind = LetterField::Kind::Member, .name = pointer};
        if (!m_document.isContainer(value)) {
            m_facts.push_back(fact(field, GroupValue::ofToken(m_document.token(value))));
            return;
        }
        m_facts.push_back(
            fact(field,
                 GroupValue::ofKind(m_document.isObject(value) ? GroupValue::Kind::Object : GroupValue::Kind::Array)));
        read(value);
    }

    const JsonIndex &m_document;
    std::vector<LetterFact> &m_facts;
    pointerpath::Segments m_way;
    QSet<QString> m_seen;
    size_t m_count = 0;
};

void addMembers(const Slice &payload, std::vector<LetterFact> &facts)
{
    const QByteArrayView bytes = payload.view();
    if (bytes.isEmpty() || bytes.size() > letterfacts::largestPayload)
        return;
    const auto document = JsonIndex::of(QByteArray::fromRawData(bytes.data(), bytes.size()));
    if (document && document->count() > 0 && document->isContainer(0))
        Members(*document, facts).read(0);
}

void addHeaders(const std::vector<Header> &headers, std::vector<LetterFact> &facts)
{
    QSet<QString> seen;
    const size_t count = std::min(headers.size(), letterfacts::mostHeaders);
    for (const Header &header : std::span(headers).first(count)) {
        if (seen.contains(header.name))
            continue;
        seen.insert(header.name);
        const LetterField field{.kind = LetterField::Kind::Header, .name = header.name};
        const GroupValue value = header.value ? GroupValue::ofBytes(*header.value) : GroupValue::ofToken("null");
        facts.push_back(fact(field, value));
    }
}

} // namespace

std::vector<LetterFact> factsOf(const DeadLetter &letter)
{
    using Kind = LetterField::Kind;
    std::vector<LetterFact> facts;
    facts.reserve(32);
    const auto add = [&facts](Kind kind, const QString &text) {
        if (!text.isEmpty())
            facts.push_back(fact({.kind = kind}, GroupValue::ofText(text)));
    };
    add(Kind::Signature, letter.error.trimmed().isEmpty() ? QString() : causeOf(letter, {}));
    add(Kind::Queue, letter.address.queue);
    add(Kind::Group, letter.failedGroup());
    add(Kind::Partition, letter.address.partition ? *letter.address.partition : letter.address.partitionId);
    add(Kind::Producer, letter.producer);
    addHeaders(letter.headers, facts);
    addMembers(letter.payload, facts);
    return facts;
}

} // namespace dlo
