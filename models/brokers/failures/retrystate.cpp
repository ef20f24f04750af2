// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/retrystate.h"

#include "brokers/failures/failurerules.h"
#include "brokers/failures/messagefields.h"
#include "brokers/failures/packedheaders.h"
#include "base/json/jsonpointer.h"

#include <algorithm>
#include <QRegularExpression>

namespace dlo::failures {

namespace {

//! \a text is the header value or body in \a current that holds the state. \a current is invalid if this returns true.
bool applyReset(const Reset &reset, QByteArray &text, MessageFields &current, MessageFields &unedited)
{
    const QByteArrayView value = current.bytes(reset.source);
    const QByteArray wanted = reset.value == "0" && value.startsWith('"') ? QByteArray(R"("0")") : reset.value;
    if (value.isEmpty() || value == wanted || value != unedited.bytes(reset.source))
        return false;
    text.replace(value.data() - text.constData(), value.size(), wanted);
    return true;
}

//! Those of the formats that match \a fields, and those of \a mapping.
std::vector<const Reset *> resetsFor(MessageFields &fields, const Format *mapping)
{
    std::vector<const Reset *> resets;
    const auto add = [&](const Format &format) {
        if (!format.resets.empty() && (&format == mapping || fields.matches(format)))
            std::ranges::transform(format.resets, std::back_inserter(resets), [](const Reset &each) { return &each; });
    };
    std::ranges::for_each(builtInFormats(), add);
    if (mapping)
        add(*mapping);
    return resets;
}

bool isCounterName(const QString &name)
{
    static const QRegularExpression counter(
        QStringLiteral("^(?!.*max).*(retry|retries|attempts?)([-_.]?(count|counter|number))?$"),
        QRegularExpression::CaseInsensitiveOption);
    return name.contains(counter);
}

void addNestedCounters(QStringList &names, const QString &place, const jsonread::JsonValue &table, int levels)
{
    for (const auto &[name, value] : jsonread::JsonMembers(table).inOrder()) {
        const bool isTag = name.startsWith(u'$');
        const QString inner = isTag ? place : QString(place + jsonpointer::step(name));
        if (value.toInteger() > 0 && isCounterName(inner))
            names += inner;
        else if (levels > 0 && value.isObject())
            addNestedCounters(names, inner, value, levels - 1);
    }
}

} // namespace

std::vector<Header> withRetryStateReset(std::vector<Header> headers, const std::vector<Header> &own,
                                        const Format *mapping)
{
    MessageFields unedited(own, {});
    for (const Reset *reset : resetsFor(unedited, mapping)) {
        for (Header &header : headers) {
            if (header.name != reset->source.header || !header.value)
                continue;
            const std::vector<Header> alone{header}; // shares the bytes
            MessageFields current(alone, {});
            applyReset(*reset, *header.value, current, unedited);
        }
    }
    for (Header &header : headers) {
        if (header.value && header.value->startsWith('{') && !header.name.isEmpty())
            resetPackedHeaders(*header.value, unedited.bytes({.header = header.name}), header.name);
    }
    return headers;
}

QStringList resetRetryState(QByteArray &payload, QByteArrayView unedited, const std::vector<Header> &headers,
                            const Format *mapping)
{
    const std::vector<Header> none;
    MessageFields before(none, unedited);
    QStringList names;
    for (const Reset *reset : resetsFor(before, mapping)) {
        MessageFields current(none, payload);
        if (reset->source.header.isEmpty() && applyReset(*reset, payload, current, before))
            names.append(reset->source.pointer);
    }
    for (const Format &format : builtInFormats()) {
        if (format.resetBody)
            names += format.resetBody(payload, headers);
    }
    return names + resetPackedHeaders(payload, unedited);
}

QStringList ownRetryCounters(const std::vector<Header> &headers)
{
    constexpr int deepest = 3;
    QStringList names;
    for (const Header &header : withRetryStateReset(headers, headers)) {
        const QByteArray value = header.value.value_or(QByteArray());
        if (value.toInt() > 0 && isCounterName(header.name))
            names.append(header.name);
        else if (!value.startsWith('{'))
            continue;
        else if (const auto table = jsonread::JsonAnswer::read(value))
            addNestedCounters(names, header.name + u'#', table->root(), deepest);
    }
    return names;
}

QStringList remainingRetryState(const std::vector<Header> &headers, QByteArrayView payload)
{
    MessageFields fields(headers, payload);
    for (const Packing &packing : builtInPackings())
        fields.unpack(packing);
    auto packed = fields.unpacked();
    std::erase_if(packed, [](const Header &header) { return header.value == "[]"; }); // it was reset
    QStringList names = FailureRules().strippedHeaders(packed) + ownRetryCounters(headers);
    names.removeDuplicates();
    return names;
}

bool dropsSecondFailure(QByteArrayView payload)
{
    return std::ranges::any_of(builtInFormats(), [payload](const Format &format) {
        return format.dropsSecondFailure && format.dropsSecondFailure(payload);
    });
}

bool retriesByReceivedRoute(const std::vector<Header> &headers)
{
    MessageFields fields(headers, {});
    return std::ranges::any_of(builtInFormats(), [&fields](const Format &format) {
        return format.retriesByReceivedRoute && fields.matches(format);
    });
}

bool keepsHeaders(const std::vector<Header> &headers, QByteArrayView payload, bool wasMovedByBroker)
{
    MessageFields fields(headers, payload);
    for (const Packing &packing : builtInPackings())
        fields.unpack(packing);
    bool keeps = wasMovedByBroker;
    for (const Format &format : builtInFormats()) {
        const bool republishes = !format.resets.empty() || format.resetBody != nullptr || !format.taskId.empty();
        if ((!format.keepsHeaders && !republishes) || !fields.matches(format))
            continue;
        if (!format.keepsHeaders)
            return false;
        keeps = true;
    }
    return keeps;
}

bool isPolled(const std::vector<Header> &headers, QByteArrayView payload)
{
    MessageFields fields(headers, payload);
    return std::ranges::any_of(builtInFormats(), [&fields](const Format &format) {
        if (!format.polls)
            return false;
        for (const Packing &packing : format.packings)
            fields.unpack(packing);
        return fields.matches(format);
    });
}

std::vector<const FindingType *> cautionsFor(const std::vector<Header> &headers, QByteArrayView payload)
{
    MessageFields fields(headers, payload);
    std::vector<const FindingType *> types;
    for (const Format &format : builtInFormats()) {
        if (format.cautions.empty() || !fields.matches(format))
            continue;
        for (const Caution &caution : format.cautions) {
            if (!caution.holds || caution.holds(fields))
                types.push_back(caution.type);
        }
    }
    return types;
}

std::optional<EpochMs> firstSentAt(QByteArrayView payload)
{
    const std::vector<Header> none;
    MessageFields fields(none, payload);
    for (const Format &format : builtInFormats()) {
        if (!format.sentAt.empty() && fields.matches(format))
            return fields.time(format.sentAt);
    }
    return std::nullopt;
}

} // namespace dlo::failures
