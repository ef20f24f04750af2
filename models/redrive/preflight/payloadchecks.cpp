// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/payloadchecks.h"

#include "content/decodedmessage.h"
#include "json/jsonindex.h"

#include <QSet>
#include <QFile>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isBlankValue(const JsonIndex &json, JsonIndex::Token value)
{
    return json.isNull(value) || json.token(value) == R"("")" || (json.isContainer(value) && json.isEmpty(value));
}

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
        return {Observation<Gap>::unknown(Gap::PayloadUnreadable)};
    for (const auto &schema : std::as_const(schemas)) {
        if (!schema) {
            finding = {Observation<Gap>::unknown(Gap::SchemaUnusable)};
        } else if (const auto report = schema->validate(*json); !report) {
            finding = {Observation<Gap>::unknown(Gap::PayloadUnreadable)};
        } else if (!report->violations.empty()) {
            const SchemaViolation &first = report->violations.front();
            return {Observation<Gap>(true), u"%1 %2 %3"_s.arg(first.pointer, first.keyword, first.detail).trimmed()};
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
    const auto message = decodedText(before);
    return message != before && message == decodedText(after);
}

QList<FilledField> filledFields(const QByteArray &before, const QByteArray &after, const SchemaContext &registry)
{
    constexpr qsizetype mostFields = 20;
    const auto old = JsonIndex::of(decodedText(before, registry).value_or(QByteArray()));
    const auto now = JsonIndex::of(decodedText(after, registry).value_or(QByteArray()));
    if (!old || !now)
        return {};
    std::vector<JsonIndex::Token> added;
    QSet<QByteArrayView> removed;
    for (std::vector<std::pair<JsonIndex::Token, JsonIndex::Token>> open{{0, 0}}; !open.empty();) {
        const auto [from, to] = open.back();
        open.pop_back();
        if (!old->isContainer(from) || !now->isContainer(to) || old->value(from) == now->value(to))
            continue;
        auto earlier = childValues(*old, from);
        const auto later = childValues(*now, to);
        for (const auto &[name, value] : later.asKeyValueRange()) {
            const JsonIndex::Token was = earlier.take(name); // 0, the root, if there is none
            if (was != 0 && !isBlankValue(*old, was))
                open.emplace_back(was, value);
            else if (!isBlankValue(*now, value))
                added.push_back(value);
        }
        for (const JsonIndex::Token value : std::as_const(earlier))
            removed.insert(old->value(value));
    }
    QList<FilledField> filled;
    for (const JsonIndex::Token value : added) {
        if (filled.size() < mostFields && !removed.contains(now->value(value)))
            filled.append({now->pointerOf(value), qHash(now->value(value))});
    }
    return filled;
}

} // namespace dlo
