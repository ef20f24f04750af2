// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/encryptionguard.h"

#include "payload/fix/jsonpatch.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/fieldpath.h"

namespace dlo {

namespace {

pointerpath::Segments pathOfPointer(const QString &pointer)
{
    return pointerpath::parse(pointer.toUtf8()).value_or(pointerpath::Segments());
}

//! \a pattern with the array indexes of \a field in place of "*".
pointerpath::Segments withIndexesOf(const pointerpath::Segments &field, pointerpath::Segments pattern)
{
    for (size_t i = 0; i < std::min(pattern.size(), field.size()); ++i) {
        if (pattern[i] == "*" && pointerpath::index(field[i]))
            pattern[i] = field[i];
    }
    return pattern;
}

bool displacesField(const FixStep &step, const pointerpath::Segments &field, const DecodedMessage &message)
{
    using To = step::Convert::To;
    if (const auto *move = std::get_if<step::Move>(&step)) {
        return message.leavesEncryption(pointerpath::write(withIndexesOf(field, pathOfPointer(move->place))),
                                        pointerpath::write(withIndexesOf(field, pathOfPointer(move->to))));
    }
    if (const auto *remove = std::get_if<step::Remove>(&step)) { // later elements move up
        auto array = withIndexesOf(field, pathOfPointer(remove->place));
        const bool isElement = pointerpath::index(array.back()).has_value();
        array.pop_back();
        return isElement && pointerpath::isInside(field, array);
    }
    // A JSONPath that may select several values gives the root, and so counts as enclosing every field.
    const auto *convert = std::get_if<step::Convert>(&step);
    return convert && (convert->to == To::Array || convert->to == To::Element || convert->to == To::Quote)
        && pointerpath::isInside(field, withIndexesOf(field, FieldPath::singleField(convert->place)));
}

} // namespace

std::optional<QString> placeLeavingEncryption(const FixStep &step, const JsonPatch *patch,
                                              const DecodedMessage &message)
{
    for (const auto &operation : patch ? patch->operations() : std::span<const JsonPatch::Operation>()) {
        if (QString from = pointerpath::write(operation.from);
            !from.isEmpty() && message.leavesEncryption(from, pointerpath::write(operation.path)))
            return from;
    }
    for (const DecoderStack::Layer &layer : message.outer().layers()) {
        for (const QString &field : layer.decoded.decryptedFields) {
            if (!displacesField(step, pathOfPointer(field), message))
                continue;
            const auto *move = std::get_if<step::Move>(&step);
            return move && !move->place.isEmpty() ? move->place : field;
        }
    }
    return std::nullopt;
}

} // namespace dlo
