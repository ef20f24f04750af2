// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/decryption.h"

#include "payload/chain/encryptedvalue.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/jsonsplice.h"
#include "payload/fields/pointerpath.h"

namespace dlo {

namespace {

struct EncryptedField
{
    JsonIndex::Token token = 0;
    EncryptedValue value;
    QByteArray shown = {}; //!< JSON; empty if it stays encrypted
    bool isText = false; //!< \c shown is its content as a string
};

//! One that a key opens, or else one that is marked as encrypted.
std::optional<EncryptedValue> encryptedValueAt(const JsonIndex &json, JsonIndex::Token token,
                                               std::span<const Secret> keys)
{
    auto marked = EncryptedValue::ofJson(json, token);
    if (marked && EncryptedValue(*marked).decrypt(keys))
        return marked;
    auto opened = EncryptedValue::openedJson(json, token, keys);
    return opened ? opened : marked;
}

std::optional<EncryptedValue> wholePayload(QByteArrayView bytes, const std::expected<JsonIndex, JsonError> &json,
                                           std::span<const Secret> keys)
{
    if (json)
        return encryptedValueAt(*json, 0, keys);
    return EncryptedValue::ofJwe(bytes).or_else([&] { return EncryptedValue::openedBytes(bytes, keys); }).or_else([&] {
        return EncryptedValue::openedText(bytes.toByteArray(), keys);
    });
}

std::vector<EncryptedField> encryptedFields(const JsonIndex &json, std::span<const Secret> keys)
{
    std::vector<EncryptedField> fields;
    for (JsonIndex::Token token = 1; token < json.count() && fields.size() <= Decryption::maxFields; ++token) {
        auto value = json.isName(token) ? std::nullopt : encryptedValueAt(json, token, keys);
        if (!value)
            continue;
        const auto plain = value->decrypt(keys);
        EncryptedField &field = fields.emplace_back(token, *std::move(value));
        token = json.last(token);
        if (!plain || !plain->isValidUtf8())
            continue;
        const auto inner = JsonIndex::of(*plain);
        field.isText = !inner || (!inner->isContainer(0) && !inner->isString(0));
        field.shown = field.isText ? exactstring::quoted(*plain) : plain->trimmed();
    }
    return fields;
}

Base64Style styleOf(const std::vector<EncryptedField> &fields)
{
    Base64Style style;
    for (const EncryptedField &field : fields)
        style = style.orElse(field.value.style());
    return style;
}

EncodeResult encryptAgain(const EncryptedValue &value, const QByteArray &plain, const Base64Style &style)
{
    if (auto encrypted = value.encrypt(plain, style))
        return *std::move(encrypted);
    return Transform::failure(Decryption::tr("The payload could not be encrypted. Fields that are stored beside the "
                                             "cipher text must stay first and unchanged."));
}

//! Whether an array on the way has another length, so that the path may mean another element.
bool isShifted(const JsonIndex &before, const JsonIndex &after, std::span<const QByteArray> path)
{
    const auto length = [&path](const JsonIndex &json) {
        const auto array = pointerpath::find(json, path);
        return array && json.isArray(*array) ? json.values(*array).size() : 0;
    };
    while (!path.empty()) {
        path = path.first(path.size() - 1);
        if (length(before) != length(after))
            return true;
    }
    return false;
}

//! Whether an edit has put \a secret, or a value in it that is too long for chance, outside the encrypted fields.
bool isExposed(const QByteArray &secret, const QByteArray &before, const QByteArray &after)
{
    constexpr qsizetype shortestTelling = 6;
    const auto isNew = [&](QByteArrayView value) { return after.count(value) > before.count(value); };
    const auto parts = JsonIndex::of(secret);
    for (JsonIndex::Token token = 0; parts && token < parts->count(); ++token) {
        if (!parts->isName(token) && parts->token(token).size() >= shortestTelling && isNew(parts->token(token)))
            return true;
    }
    return secret.size() > 2 && isNew(secret);
}

EncodeResult encryptFields(const JsonIndex &before, const JsonIndex &after, const std::vector<EncryptedField> &fields,
                           const Base64Style &style)
{
    const auto moved = [&before](const EncryptedField &field) {
        return Transform::failure(Decryption::tr("The encrypted field %1 cannot be moved, copied or removed.")
                                      .arg(before.pointerOf(field.token)));
    };
    Splices encrypted;
    for (const EncryptedField &field : fields) {
        const QString pointer = before.pointerOf(field.token);
        const auto path = pointerpath::parse(pointer.toUtf8()).value_or(pointerpath::Segments());
        const auto now = pointerpath::find(after, path);
        if (field.shown.isEmpty()) { // it may be removed, or replaced with another encrypted value
            if (now
                && (!EncryptedValue::ofJson(after, *now)
                    || after.last(*now) - *now != before.last(field.token) - field.token))
                return Transform::failure(Decryption::tr("No key decrypts %1, so it cannot be changed.").arg(pointer));
            continue;
        }
        if (!now || path.empty() || !pointerpath::find(before, path) || isShifted(before, after, path))
            return moved(field);
        const QByteArrayView value = after.value(*now);
        auto again = value == field.shown
            ? EncodeResult(before.value(field.token).toByteArray())
            : encryptAgain(field.value,
                           field.isText && after.isString(*now) ? exactstring::unescape(value) : value.toByteArray(),
                           styleOf(fields).orElse(style));
        if (!again)
            return again;
        encrypted.emplace(*now, *std::move(again));
    }
    QByteArray result = spliced(after, encrypted);
    for (const EncryptedField &field : fields) {
        if (isExposed(field.shown, before.text(), result))
            return moved(field);
    }
    return result;
}

} // namespace

Decryption::Decryption(std::vector<Secret> keys, const Base64Style &style)
    : m_keys(std::move(keys))
    , m_style(style)
{ }

bool Decryption::opensAnyOf(QByteArrayView bytes) const
{
    return !m_keys.empty() && bytes.isValidUtf8() && decode(bytes).value_or(Decoded()).isDecrypted;
}

DecodeResult Decryption::decode(QByteArrayView bytes) const
{
    const auto json = JsonIndex::ofView(bytes);
    if (auto whole = wholePayload(bytes, json, m_keys); whole || !json) {
        if (auto plain = whole ? whole->decrypt(m_keys) : std::nullopt)
            return Decoded{.bytes = *std::move(plain), .isDecrypted = true, .cipherTextStyle = whole->style()};
        return failure(m_keys.empty() ? tr("The payload is encrypted, and there is no decryption key.")
                                      : tr("No key decrypts the payload. It may also be damaged."));
    }
    const auto fields = encryptedFields(*json, m_keys);
    if (fields.empty())
        return std::unexpected(DecodeProblem());
    if (fields.size() > maxFields)
        return failure(tr("The payload has more than %L1 encrypted fields.").arg(maxFields));
    Splices opened;
    QStringList closed;
    QStringList decrypted;
    for (const EncryptedField &field : fields) {
        (field.shown.isEmpty() ? closed : decrypted) += json->pointerOf(field.token);
        if (!field.shown.isEmpty())
            opened.emplace(field.token, field.shown);
    }
    return Decoded{.bytes = spliced(*json, opened),
                   .isDecrypted = !opened.empty(),
                   .encryptedFields = closed,
                   .decryptedFields = decrypted,
                   .cipherTextStyle = styleOf(fields)};
}

EncodeResult Decryption::encode(QByteArrayView edited, QByteArrayView original) const
{
    const auto before = JsonIndex::ofView(original);
    if (auto whole = wholePayload(original, before, m_keys); whole || !before) {
        return whole && whole->decrypt(m_keys) ? encryptAgain(*whole, edited.toByteArray(), m_style)
                                               : std::unexpected(DecodeProblem{.code = DecodeProblem::Code::OneWay});
    }
    const auto after = JsonIndex::ofView(edited);
    if (!after)
        return std::unexpected(DecodeProblem{.code = DecodeProblem::Code::NotJson, .offset = after.error().offset});
    return encryptFields(*before, *after, encryptedFields(*before, m_keys), m_style);
}

} // namespace dlo
