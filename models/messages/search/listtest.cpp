// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/listtest.h"

#include "brokers/failures/writerencoding.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/headerfield.h"
#include "payload/fields/embeddedvalues.h"
#include "messages/search/fieldproposal.h"
#include "messages/search/messagefields.h"
#include "messages/search/searchcontext.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

ListScope ListScope::ofPath(const FieldPath &path)
{
    return {.kind = Kind::Path, .name = path.text(), .path = path};
}

ListScope ListScope::ofHeader(const QString &header)
{
    const QString key = fieldKey(header);
    if (key.isEmpty() || !key.front().isLetter())
        return {};
    const bool isWord = std::ranges::all_of(header, [](QChar c) { return c.isLetterOrNumber() || c == u'_'; });
    return {.kind = Kind::Name, .name = isWord ? header : key};
}

ListScope ListScope::ofField(const QString &name)
{
    if (name.startsWith(u'/') || name.startsWith(u'$') || !headerNameIn(name).isEmpty()) {
        if (const auto path = FieldPath::parse(name))
            return ofPath(*path);
    }
    return {.kind = name.isEmpty() ? Kind::Any : Kind::Part, .name = name};
}

QString ListScope::text() const
{
    if (kind == Kind::Any)
        return u"any"_s;
    return path.header().isEmpty() ? name : u"header:"_s + SearchContext::written(path.header());
}

ListTest::ListTest(ListScope scope, ValueSet::Pointer values)
    : m_scope(std::move(scope))
    , m_values(std::move(values))
    , m_key(fieldKey(m_scope.name))
    , m_subject(fieldSubject(m_scope.name))
{ }

QString ListTest::term() const
{
    return m_scope.text() + u" in ("_s + m_values->text() + u')';
}

ListTest::Outcome ListTest::find(FieldReader &message) const
{
    Outcome outcome = m_scope.kind == ListScope::Kind::Path ? findAtPath(message) : findInFields(message);
    std::ranges::sort(outcome.hits);
    const auto repeats = std::ranges::unique(outcome.hits);
    outcome.hits.erase(repeats.begin(), repeats.end());
    return outcome;
}

ListTest::Outcome ListTest::findAtPath(FieldReader &message) const
{
    Outcome outcome;
    const auto lookUp = [&](QByteArrayView value) {
        if (const qsizetype index = m_values->indexOf(value); index >= 0)
            outcome.hits.push_back({index, m_scope.name});
    };
    if (const QString &header = m_scope.path.header(); !header.isEmpty()) {
        const std::vector<Header> own = message.letter().headers();
        if (const auto value = headerValue(own, header))
            lookUp(*value);
        if (const auto value = outcome.hits.empty() ? headerValue(message.packedHeaders(), header) : std::nullopt)
            lookUp(*value);
        outcome.isComplete = header != failures::springTypeHeader || !failures::mayHaveLostType(own);
        return outcome;
    }
    const FieldReader::Found found = message.find(m_scope.path);
    const auto lookUpValue = [&](const JsonIndex &json, JsonIndex::Token selected) {
        const auto lookUpToken = [&](JsonIndex::Token, JsonIndex::Token value) {
            if (json.isString(value))
                lookUp(exactstring::unescape(json.token(value)));
            else if (!json.isContainer(value))
                lookUp(json.token(value));
            return true;
        };
        if (json.isArray(selected))
            json.forEach(selected, lookUpToken);
        else
            lookUpToken(selected, selected);
    };
    for (const JsonIndex::Token value : found.values)
        lookUpValue(*found.json, value);
    outcome.isComplete
        = visitEmbeddedValues(message, m_scope.path, !found.values.empty(), lookUpValue) && found.isComplete;
    if (!found.values.empty() || !message.mayHideFields())
        return outcome;
    // Broken JSON and XML have no paths, but the field's name may still stand before its value.
    outcome.isComplete = false;
    visitPayloadFields(message, [&](const MessageField &field) {
        if (field.part == MessageField::Part::Word && !field.label.isEmpty() && !m_subject.isEmpty()
            && fieldKey(field.name()) == m_key) {
            outcome.isComplete = found.isComplete;
            lookUp(field.value);
        }
    });
    return outcome;
}

ListTest::Outcome ListTest::findInFields(FieldReader &message) const
{
    Outcome outcome;
    const bool isPart = m_scope.kind == ListScope::Kind::Part;
    const FieldVisitor lookUp = [&](const MessageField &field) {
        const qsizetype index = m_values->indexOf(field.value);
        if (index < 0)
            return;
        QString name = field.name();
        if (!isPart || name == m_scope.name || m_scope.name == u"payload:"
            || (field.part == MessageField::Part::Word
                && m_scope.name == u"payload:"_s + QString::fromUtf8(field.label))
            || (m_scope.name == u"header:" && field.part == MessageField::Part::Header))
            outcome.hits.push_back({index, std::move(name)});
    };
    const bool isPayload = isPart && m_scope.name.startsWith(u"payload:");
    if (!isPayload)
        visitMetadataFields(message.letter(), lookUp);
    if (isPart && m_scope.name.startsWith(u"header:"))
        visitHeaderFields(message.packedHeaders(), lookUp);
    if (isPart && m_scope.name.endsWith(failures::springTypeHeader))
        outcome.isComplete = !failures::mayHaveLostType(message.letter().headers());
    if (isPayload || !isPart) {
        visitPayloadFields(message, lookUp);
        outcome.isComplete = isPayloadReadable(message);
    }
    if (m_scope.kind == ListScope::Kind::Name && !outcome.hits.empty()) {
        // Nothing says which field a bare word of an embedded text belongs to, as in CSV or an encoded value.
        const auto mayHoldField = [this](const QByteArray &text) {
            return m_values->indexOf(text) >= 0 || (!startsLikeJson(text) && text.contains(m_scope.name.toUtf8()));
        };
        if (std::ranges::contains(outcome.hits, u"payload:"_s, &Hit::field)
            && std::ranges::any_of(message.embedded().texts, mayHoldField))
            outcome.isComplete = false;
        outcome.isComplete = keepNamed(outcome.hits, message) && outcome.isComplete;
    }
    return outcome;
}

bool ListTest::keepNamed(std::vector<Hit> &hits, FieldReader &message) const
{
    QString named = fieldWithSubject(message, m_subject);
    // "orderNumber" stands in for "orderId" only in a message that lacks it.
    if (!named.isEmpty() && fieldKey(named) != m_key) {
        visitPayloadFields(message, [&](const MessageField &field) {
            if (fieldKey(field.name()) == m_key)
                named = field.name();
        });
    }
    // The fields that "id" may mean, such as "/order/id", by fieldKey().
    QSet<QString> namesakes;
    if (m_subject.isEmpty()) {
        visitPayloadFields(message, [&](const MessageField &field) {
            if (field.label.compare(m_key.toUtf8(), Qt::CaseInsensitive) == 0)
                namesakes.insert(fieldKey(field.name()));
        });
    }
    bool isCertain = true;
    std::erase_if(hits, [&](const Hit &hit) {
        const QString key = fieldKey(hit.field);
        if (key == m_key || hit.field == named || (m_key == u"id" && hit.field == u"id:")
            || namesakes == QSet<QString>{key})
            return false;
        if (isDistinctive(m_values->values()[hit.value]) && (named.isEmpty() || fieldSubject(hit.field) == m_subject))
            return false;
        const bool isInPayload
            = hit.field.startsWith(u'/') || hit.field.startsWith(u'$') || hit.field.startsWith(u"payload:");
        const bool mayBeMeant = named.isEmpty() && isInPayload && !isQuantityName(hit.field);
        isCertain = isCertain && !mayBeMeant;
        return true;
    });
    return isCertain;
}

} // namespace dlo
