// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/packedheaders.h"

#include "brokers/failures/failurerules.h"
#include "brokers/failures/messagefields.h"
#include "brokers/failures/retrystate.h"
#include "base/json/jsonindex.h"
#include "base/json/jsonpointer.h"
#include "base/json/jsonstring.h"

#include <algorithm>
#include <functional>

namespace dlo::failures {

namespace {

//! The new value of a member, or nothing to remove it.
using MemberEdit = std::function<std::optional<QByteArray>(const QString &name, QByteArrayView value)>;

QByteArray withEditedMembers(QByteArrayView object, const MemberEdit &edit)
{
    const auto json = JsonIndex::ofView(object);
    if (!json || !json->isObject(0) || json->isEmpty(0))
        return object.toByteArray();
    qsizetype end = json->begin(1); // of the previous member
    QByteArray result = object.first(end).toByteArray();
    bool isFirst = true;
    json->forEach(0, [&](JsonIndex::Token name, JsonIndex::Token value) {
        const QByteArray text = jsonstring::unescape(json->token(name), jsonstring::LoneSurrogate::Replace);
        if (const auto edited = edit(QString::fromUtf8(text), json->value(value))) {
            const qsizetype from = std::exchange(isFirst, false) ? json->begin(name) : end;
            result.append(object.sliced(from, json->begin(value) - from)).append(*edited);
        }
        end = json->end(json->last(value));
        return true;
    });
    return result.append(object.sliced(end));
}

QStringList resetObject(QByteArray &json, QByteArrayView unedited, const QString &pointer)
{
    const std::vector<Header> none;
    MessageFields before(none, unedited);
    before.unpack({.object = {.pointer = pointer}});
    const std::vector<Header> &own = before.unpacked();
    const QStringList stripped = FailureRules().strippedHeaders(own);
    const std::vector<Header> reset = withRetryStateReset(own, own);
    if (stripped.isEmpty() && reset == own)
        return {};

    QStringList changed;
    const auto edit = [&](const QString &name, QByteArrayView value) -> std::optional<QByteArray> {
        const QString place = pointer + jsonpointer::step(name);
        const Header zero{.name = name, .type = own.front().type, .value = "0"};
        const bool isCounter = std::ranges::contains(reset, zero) && !std::ranges::contains(own, zero);
        if ((!isCounter && !stripped.contains(name)) || value != before.bytes({.pointer = place}))
            return value.toByteArray();
        changed += place;
        return isCounter ? std::optional(QByteArray(value.startsWith('"') ? R"("0")" : "0")) : std::nullopt;
    };
    const QByteArrayView object = MessageFields(none, json).bytes({.pointer = pointer});
    const QByteArray edited = withEditedMembers(object, edit);
    if (!changed.isEmpty())
        json.replace(object.data() - json.constData(), object.size(), edited);
    return changed;
}

} // namespace

std::vector<Header> headersPackedIn(const std::vector<Header> &headers, QByteArrayView body)
{
    MessageFields fields(headers, body);
    for (const Packing &packing : builtInPackings()) {
        if (!packing.header.isEmpty())
            fields.unpack(packing);
    }
    return fields.unpacked();
}

QStringList resetPackedHeaders(QByteArray &json, QByteArrayView unedited, const QString &header)
{
    QStringList changed;
    for (const Format &format : builtInFormats()) {
        const auto isOwnReset
            = [&header](const Reset &reset) { return !header.isEmpty() && reset.source.header == header; };
        for (const Packing &packing : format.packings) {
            // The attributes of an SNS notification were set by its publisher, not by the consumer that failed.
            const bool isPlainObject = packing.unpack == nullptr && packing.valuePointer.isEmpty();
            if (isPlainObject && packing.object.header == header && packing.marker.isIn(unedited)
                && std::ranges::none_of(format.resets, isOwnReset))
                changed += resetObject(json, unedited, packing.object.pointer);
        }
    }
    return changed;
}

} // namespace dlo::failures
