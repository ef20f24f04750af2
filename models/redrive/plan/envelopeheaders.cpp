// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/envelopeheaders.h"

#include "brokers/failures/messagefields.h"
#include "payload/fix/jsonedit.h"
#include "payload/fix/jsonpatch.h"
#include "payload/fields/bodylayers.h"
#include "payload/fields/encodingdetection.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/work.h"
#include "base/json/jsonpointer.h"
#include "base/json/jsontext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr QLatin1StringView packedRowType("envelope");

std::unexpected<Refusal> unpackable()
{
    return std::unexpected(Refusal{.code = Refusal::Code::NotEncodable});
}

QByteArray patchOperation(const char *name, const QString &pointer, const QByteArray &value = "null")
{
    return R"({"op":")"_ba + name + R"(","path":)" + exactstring::quoted(pointer.toUtf8()) + R"(,"value":)" + value
        + '}';
}

} // namespace

std::optional<EnvelopeHeaders> EnvelopeHeaders::of(const DeadLetter &letter)
{
    EnvelopeHeaders found;
    found.m_own = letter.headers;
    for (const failures::Packing &packing : failures::builtInPackings()) {
        if (packing.object.header.isEmpty() || !found.m_packed.empty())
            continue;
        failures::MessageFields fields(letter.headers, {});
        fields.unpack(packing);
        found.m_packed = fields.unpacked();
        found.m_header = found.m_packed.empty() ? QString() : packing.object.header;
    }
    if (found.m_packed.empty()) {
        DecoderStack stack(letter.payload.bytes());
        detection::pushOnto(stack);
        // The consumer's own envelope is the innermost.
        for (std::size_t depth = 0; const BodyLayer &layer : layersOf(letter.payload.view())) {
            if (!layer.headers.empty()) {
                found.m_packed = layer.headers;
                found.m_areAttributes = layer.headersAt.isEmpty();
                found.m_pointer = found.m_areAttributes ? u"/MessageAttributes"_s : layer.headersAt;
                found.m_decoders.clear();
                for (std::size_t outer = 0; outer < depth; ++outer)
                    found.m_decoders.push_back(stack.layers()[outer].id);
            }
            ++depth;
        }
    }
    for (Header &row : found.m_packed)
        row.type = packedRowType;
    return found.m_packed.empty() ? std::nullopt : std::optional(std::move(found));
}

std::vector<Header> EnvelopeHeaders::all() const
{
    std::vector<Header> rows = m_own;
    rows.insert(rows.end(), m_packed.begin(), m_packed.end());
    return rows;
}

std::expected<QByteArray, Refusal> EnvelopeHeaders::patched(const QByteArray &json,
                                                            const std::vector<Header> &rows) const
{
    const std::vector<Header> none;
    failures::MessageFields fields(none, json);
    QByteArrayList operations;
    for (const Header &row : m_packed) {
        if (!std::ranges::contains(rows, row.name, &Header::name))
            operations += patchOperation("remove", m_pointer + jsonpointer::step(row.name));
    }
    for (const Header &row : rows) {
        const auto old = std::ranges::find(m_packed, row.name, &Header::name);
        if (old != m_packed.end() && old->value == row.value)
            continue;
        if (row.value && !row.value->isValidUtf8())
            return unpackable();
        const bool isNew = old == m_packed.end();
        const QString member = m_pointer + jsonpointer::step(row.name);
        const QString place = m_areAttributes && !isNew ? QString(member + u"/Value"_s) : member;
        const bool staysLiteral = !isNew && !fields.bytes({.pointer = place}).startsWith('"');
        QByteArray value = row.value.value_or("null");
        if (row.value && !(staysLiteral && jsontext::validate(value)))
            value = exactstring::quoted(value);
        if (m_areAttributes && isNew)
            value = R"({"Type":"String","Value":)" + value + '}';
        operations += patchOperation("add", place, value);
    }
    if (operations.isEmpty())
        return json;
    const auto patch = JsonPatch::of('[' + operations.join(',') + ']');
    const auto index = JsonIndex::of(json);
    if (!patch || !index)
        return unpackable();
    Work work;
    JsonEdit edit(*index, work);
    if (!patch->apply(edit))
        return unpackable();
    return edit.result().transform_error([](Refusal::Code code) { return Refusal{.code = code}; });
}

std::expected<Changed, Refusal> EnvelopeHeaders::repack(Changed changed) const
{
    if (!changed.headers)
        return changed;
    std::vector<Header> own;
    std::vector<Header> packed;
    for (const Header &row : *changed.headers) {
        const bool isOwn = row.type != packedRowType && std::ranges::contains(m_own, row.name, &Header::name);
        (isOwn ? own : packed).push_back(row);
    }
    if (const auto holder = std::ranges::find(own, m_header, &Header::name);
        !m_header.isEmpty() && holder != own.end()) {
        const auto value = patched(holder->value.value_or(QByteArray()), packed);
        if (!value)
            return std::unexpected(value.error());
        holder->value = *value;
    } else if (m_header.isEmpty()) {
        const auto envelope = DecodedMessage::through(changed.bytes, m_decoders);
        const auto text = envelope ? patched(envelope->text(), packed) : unpackable();
        if (!text)
            return std::unexpected(text.error());
        if (*text != envelope->text()) {
            const auto encoded = envelope->encode(*text);
            if (!encoded)
                return std::unexpected(encoded.error());
            changed.bytes = *encoded;
            changed.unchanged = false;
            ++changed.places;
        }
    }
    changed.headers = own == m_own ? std::nullopt : std::optional(std::move(own));
    return changed;
}

} // namespace dlo
