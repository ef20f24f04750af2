// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "payload/fix/change.h"

namespace {

using namespace dlo;

//! What must hold for every payload: JSON in, JSON out, the same each time.
void apply(const Change &change, const QByteArray &payload)
{
    const auto result = change.apply(payload);
    const auto again = change.apply(payload);
    fuzz::require(result.has_value() == again.has_value());
    if (!result) {
        fuzz::require(result.error().code == again.error().code);
        return;
    }
    fuzz::require(result->bytes == again->bytes && result->unchanged == (result->bytes == payload));
    if (change.specification().editsContent() && result->decoders.empty()) {
        fuzz::require(jsontext::validate(result->bytes).has_value());
    }
}

void tryChange(const std::expected<Change, ChangeError> &change, const QByteArray &payload)
{
    if (!change) {
        fuzz::require(change.error().offset >= 0);
        return;
    }
    const auto saved = change->toJson();
    const auto back = Change::fromJson(saved);
    fuzz::require(back && *back == *change);
    apply(*change, payload);
}

//! A number for its kind, the place and two arguments, separated by spaces.
FixStep typedStep(const QByteArray &text)
{
    const QByteArrayList words = text.split(' ');
    const QString place = QString::fromUtf8(words.value(1));
    const QByteArray value = words.value(2);
    const auto only = words.size() > 3 ? std::optional(words[3]) : std::nullopt;
    switch (const uint kind = words[0].toUInt()) {
    case 0:
        return step::Set{place, value, only};
    case 1:
        return step::Add{place, value, QString::fromUtf8(words.value(3))};
    case 2:
        return step::Remove{place, only};
    case 3:
        return step::Move{place, QString::fromUtf8(value)};
    case 4:
        return step::Mend{JsonDefect(place.toUInt() % (uint(JsonDefect::Padding) + 1))};
    default:
        return step::Convert{.place = place,
                             .to = step::Convert::To((kind - 5) % step::Convert::names.size()),
                             .amount = value.toInt(),
                             .values = QString::fromUtf8(value).split(u',', Qt::SkipEmptyParts)};
    }
}

} // namespace

//! The first byte is the kind of the change; up to the first NUL goes its text, of find-and-replace the place, what to
//! find and the replacement, each ended by a NUL; the rest is the payload. From 0x80 on, the first byte counts typed
//! steps.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    if (size < 1) {
        return 0;
    }
    auto rest = fuzz::view(data + 1, size - 1).toByteArray();
    const auto next = [&] {
        const auto end = rest.indexOf('\0');
        const auto text = end < 0 ? rest : rest.first(end);
        rest = end < 0 ? QByteArray() : rest.sliced(end + 1);
        return text;
    };
    const auto kind = data[0] % 8;
    if (data[0] >= 0x80) {
        FixSteps steps;
        for (int count = 0; count <= kind; ++count)
            steps.push_back(typedStep(next()));
        tryChange(Change::of({.steps = steps}), rest);
    } else if (kind == 0) {
        tryChange(Change::fromJson(next()), rest);
    } else if (kind < 4) {
        const auto text = next();
        tryChange(Change::of({.steps = {FixSteps{step::Payload{text}, step::Patch{text},
                                                 step::Merge{text}}[size_t(kind - 1)]}}),
                  rest);
    } else {
        step::Replace replace{.find = step::Replace::Find(kind - 4), .ignoreCase = (data[0] & 8U) != 0};
        replace.place = QString::fromUtf8(next());
        replace.where = replace.place.startsWith(u'$') ? step::Replace::Where::Path : step::Replace::Where::Pointer;
        replace.what = QString::fromUtf8(next());
        replace.with = QString::fromUtf8(next());
        tryChange(Change::of({.steps = {replace}}), rest);
    }
    return 0;
}
