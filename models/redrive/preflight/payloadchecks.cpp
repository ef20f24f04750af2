// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/payloadchecks.h"

#include "payload/fields/bodylayers.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/expectations.h"
#include "messages/diagnosis/payloadprofile.h"
#include "base/json/jsonindex.h"
#include "base/json/jsontext.h"

#include <QSet>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <deque>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! By name, or by index in an array.
QHash<QByteArray, JsonIndex::Token> childValues(const JsonIndex &json, JsonIndex::Token container)
{
    QHash<QByteArray, JsonIndex::Token> children;
    json.forEach(container, [&](JsonIndex::Token name, JsonIndex::Token value) {
        children.insert(name == value ? QByteArray::number(children.size()) : json.token(name).toByteArray(), value);
        return true;
    });
    return children;
}

} // namespace

AttachedSchemas::Schemas AttachedSchemas::schemasOf(const QString &queue)
{
    const QMutexLocker lock(&m_mutex);
    if (const auto known = m_schemas.constFind(queue); known != m_schemas.cend())
        return *known;
    Schemas &schemas = m_schemas[queue];
    for (const QString &path : m_files(queue)) {
        QFile file(path);
        const QFileInfo folder(QFileInfo(path).path());
        if (!file.exists() && (!folder.exists() || folder.isExecutable()))
            continue;
        const auto compiled = JsonSchemaCheck::compile(
            file.open(QIODevice::ReadOnly) ? file.read(JsonSchemaCheck::maxSchema + 1) : QByteArray());
        schemas.append(compiled ? std::optional(*compiled) : std::nullopt);
    }
    return schemas;
}

bool AttachedSchemas::hasAny(const QStringList &queues)
{
    return std::ranges::any_of(queues, [this](const QString &queue) { return !schemasOf(queue).isEmpty(); });
}

AttachedSchemas::Finding AttachedSchemas::check(const QStringList &queues, const QByteArray &payload,
                                                const SchemaContext &registry)
{
    Schemas schemas;
    for (const QString &queue : queues)
        schemas += schemasOf(queue);
    Finding finding;
    if (schemas.isEmpty())
        return finding;
    // JSON inside a JSON string is usually a producer's mistake, and the consumer gets the string.
    const auto json = !registry.chain && payload.startsWith('"') ? payload : decodedText(payload, registry);
    if (!json)
        return {Observed::Unknown};
    for (const auto &schema : std::as_const(schemas)) {
        if (!schema) {
            finding = {Observed::Unknown};
            continue;
        }
        if (const auto report = schema->validate(*json); !report) {
            finding = {Observed::Unknown};
        } else if (!report->violations.empty()) {
            const SchemaViolation &first = report->violations.front();
            return {Observed::Yes, u"%1 %2 %3"_s.arg(first.pointer, first.keyword, first.detail).trimmed()};
        }
    }
    return finding;
}

bool AttachedSchemas::rejectsType(const QStringList &queues, const QByteArray &json, const QString &pointer)
{
    const auto isOfType = [&pointer](const SchemaViolation &violation) {
        return violation.pointer == pointer
            && QStringList{u"type"_s, u"enum"_s, u"anyOf"_s, u"oneOf"_s}.contains(violation.keyword);
    };
    for (const QString &queue : queues) {
        for (const auto &schema : schemasOf(queue)) {
            if (schema
                && std::ranges::any_of(schema->validate(json).value_or(JsonSchemaCheck::Report()).violations, isOfType))
                return true;
        }
    }
    return false;
}

bool changesOnlyEnvelope(const QByteArray &before, const QByteArray &after)
{
    if (!startsLikeJson(before))
        return false;
    const auto message = DecodedMessage::of(before);
    if (message && message->text() == before)
        return false;
    const auto isSameButForHeaders = [](const BodyLayer &old, const BodyLayer &now) {
        return old.isEnvelope == now.isEnvelope && (!old.isEnvelope || old.frame() == now.frame());
    };
    const std::vector<BodyLayer> layers = layersOf(before);
    if (std::ranges::any_of(layers, &BodyLayer::isEnvelope)
        && std::ranges::equal(layers, layersOf(after), isSameButForHeaders))
        return false;
    const auto changed = DecodedMessage::of(after);
    if (!message || !changed)
        return !message && !changed && jsontext::validate(before); // broken JSON is no envelope
    return message->text() == changed->text() && message->decoders() == changed->decoders();
}

QList<FilledField> filledFields(const QByteArray &before, const QByteArray &after, const SchemaContext &registry,
                                const QSet<QByteArray> &constants, const Expectations &expectations)
{
    using Token = JsonIndex::Token;
    constexpr qsizetype mostFields = 20;
    int budget = 200; // finding a value's pointer takes time in proportion to the payload
    const auto old = JsonIndex::of(decodedText(before, registry).value_or(QByteArray())); // it may have been mended
    const auto now = JsonIndex::of(decodedText(after, registry).value_or(QByteArray()));
    if (!now)
        return {};
    const PayloadProfile *profile = expectations.isEmpty() ? nullptr : expectations.profileFor(*now);
    QList<FilledField> filled;
    std::deque<std::pair<std::optional<Token>, Token>> open{{old ? std::optional<Token>(0) : std::nullopt, 0}};
    for (; !open.empty() && filled.size() < mostFields && budget > 0; open.pop_front()) {
        const auto [from, to] = open.front();
        const QByteArrayView value = now->value(to);
        if (from && old->value(*from) == value)
            continue;
        if (now->isContainer(to)) {
            const auto earlier = from ? childValues(*old, *from) : QHash<QByteArray, Token>();
            const auto later = childValues(*now, to);
            for (const auto &[name, child] : later.asKeyValueRange())
                open.emplace_back(earlier.contains(name) ? std::optional(earlier[name]) : std::nullopt, child);
        } else if (constants.contains(now->isString(to) ? exactstring::unescape(value) : value.toByteArray())) {
            --budget;
            const FilledField field{pointerpattern::of(*now, now->pointerOf(to)), qHash(value)};
            if (!filled.contains(field) && isIndividualValue(field.first, value.toByteArray(), profile))
                filled.append(field);
        }
    }
    return filled;
}

} // namespace dlo
