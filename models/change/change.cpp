// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/change.h"

#include "change/changejson.h"
#include "content/decodedmessage.h"
#include "change/jsonpatch.h"
#include "change/mergepatch.h"
#include "change/replacement.h"
#include "change/specificationtext.h"
#include "payload/decode/registrycodec.h"
#include "payload/decode/recordenvelope.h"
#include "change/values/conversion.h"
#include "change/values/valuelookup.h"
#include "content/chain/decoderchain.h"

#include <algorithm>

namespace dlo {

static_assert(Change::maxPayload == JsonIndex::maxText);
static_assert(Change::maxSpecification == specificationtext::maxText);
static_assert(Change::maxSpecificationDepth == specificationtext::maxDepth);

namespace {

bool decodersAreUsable(const ChangeSpecification &specification)
{
    using Kind = ChangeSpecification::Kind;
    const auto &decoders = specification.decoders;
    if (specification.kind == Kind::None || specification.kind == Kind::Payload) {
        return decoders.empty();
    }
    return decoders.size() <= DecoderStack::maxLayers && std::ranges::all_of(decoders, [](DecoderId id) {
               return !decoder::nameOf(id).isEmpty() && id != DecoderId::LocalSchema && id != DecoderId::Decrypt
                   && id != DecoderId::Codec;
           });
}

//! Only a change that names a readable value sees it, so those saved before there were any give the same bytes.
ValueForm valueFormOf(const ChangeSpecification &specification)
{
    const auto &replace = specification.replace;
    const auto names = [&](QByteArrayView key) {
        const QLatin1StringView word(key);
        return specification.text.contains(key) || replace.place.contains(word) || replace.what.contains(word)
            || replace.with.contains(word);
    };
    const bool readable
        = !specification.decoders.empty() && (names(decoder::timestampKey) || names(decoder::bigNumberKey));
    return readable ? ValueForm::Readable : ValueForm::Encoded;
}

bool mayBeEncoded(const Refusal &refusal)
{
    using enum Refusal::Code;
    return std::ranges::contains(std::array{NotJson, PathNotFound, NothingSelected, NotAnObject, NoLookupKey},
                                 refusal.code);
}

enum class MemberName : std::uint8_t
{
    OfEnvelope,
    Other
};

bool hasMember(const QByteArray &json, MemberName wanted)
{
    bool found = false;
    if (const auto index = JsonIndex::of(json, 1); index && index->isObject(0)) {
        index->forEach(0, [&](JsonIndex::Token name, JsonIndex::Token) {
            const QByteArrayView quoted = index->token(name);
            found = (quoted.size() == 3 && RecordEnvelope::names.contains(quoted[1]))
                == (wanted == MemberName::OfEnvelope);
            return !found;
        });
    }
    return found;
}

} // namespace

struct Change::Made
{
    ChangeSpecification specification = {};
    ValueForm values = ValueForm::Encoded;
    std::optional<JsonPatch> patch = std::nullopt;
    std::optional<MergePatch> mergePatch = std::nullopt;
    std::optional<Replacement> replacement = std::nullopt;
    std::shared_ptr<const ValueLookup> lookup = nullptr;
    std::optional<Conversion> conversion = std::nullopt;

    [[nodiscard]] std::optional<ChangeError> discardsPayloads() const;
    [[nodiscard]] std::expected<Changed, Refusal> apply(const QByteArray &payload, const SchemaContext &schemas) const;
    [[nodiscard]] std::expected<Changed, Refusal> applyThrough(const std::vector<DecoderId> &decoders,
                                                               const QByteArray &payload,
                                                               const SchemaContext &schemas) const;
    [[nodiscard]] bool isForRecordValue(const QByteArray &payload) const;
    [[nodiscard]] bool needsSchema(const QByteArray &payload, const SchemaContext &schemas) const;
    [[nodiscard]] std::expected<Changed, Refusal> applyBySchema(const QByteArray &payload,
                                                                const SchemaContext &schemas) const;
    [[nodiscard]] std::expected<Changed, Refusal> applyToJson(const QByteArray &json,
                                                              const SchemaContext &schemas) const;
    template <typename Patch>
    [[nodiscard]] static std::expected<Changed, Refusal> edit(const Patch &patch, const JsonIndex &document);
};

std::optional<ChangeError> Change::Made::discardsPayloads() const
{
    if (patch) {
        return patch->discardsPayloads();
    }
    if (mergePatch) {
        return mergePatch->discardsPayloads();
    }
    return replacement ? replacement->discardsPayloads() : std::nullopt;
}

template <typename Patch>
std::expected<Changed, Refusal> Change::Made::edit(const Patch &patch, const JsonIndex &document)
{
    Work work;
    JsonEdit edit(document, work);
    const auto places = patch.apply(edit);
    if (!places) {
        return std::unexpected(places.error());
    }
    auto bytes = edit.result();
    if (!bytes) {
        return std::unexpected(Refusal{.code = bytes.error()});
    }
    return Changed{.bytes = std::move(*bytes), .places = *places};
}

/*! A change without decoders is meant for the value inside a RecordEnvelope. The exception is a patch of the envelope's
   own members, if the value has no member with one of their names and the result is a record with a value of the same
   kind. */
bool Change::Made::isForRecordValue(const QByteArray &payload) const
{
    const auto record = specification.decoders.empty() ? RecordEnvelope::of(payload) : std::nullopt;
    if (!record) {
        return false;
    }
    if ((!patch && !mergePatch) || hasMember(record->value.value_or(QByteArray()), MemberName::OfEnvelope)) {
        return true;
    }
    const auto envelope = applyToJson(payload, {});
    if (!envelope || hasMember(envelope->bytes, MemberName::Other)) {
        return true;
    }
    const auto patched = RecordEnvelope::of(envelope->bytes);
    const QByteArray before = record->value.value_or(QByteArray());
    const QByteArray after = patched.value_or(RecordEnvelope()).value.value_or(QByteArray());
    const bool replacesTextWithText
        = record->value && !after.isEmpty() && isTextPayload(before) && isTextPayload(after);
    if (!patched || (patched->value != record->value && !replacesTextWithText)
        || (jsontext::validate(before) && !jsontext::validate(after))) {
        return true;
    }
    // A merge patch that only removes other members leaves the envelope as it is.
    return mergePatch && envelope->bytes == payload && applyToJson("{}", {}).value_or(Changed()).bytes == "{}";
}

std::expected<Changed, Refusal> Change::Made::apply(const QByteArray &payload, const SchemaContext &schemas) const
{
    if (specification.kind == ChangeSpecification::Kind::None) {
        return Changed{.bytes = payload};
    }
    if (specification.kind == ChangeSpecification::Kind::Payload) {
        return Changed{.bytes = specification.text, .places = payload == specification.text ? 0 : 1};
    }
    static const std::vector recordValue{DecoderId::WrappedBody, DecoderId::Base64};
    if (isForRecordValue(payload))
        return applyThrough(recordValue, payload, schemas);
    auto changed = applyThrough(specification.decoders, payload, schemas);
    if (changed || !specification.decoders.empty() || !mayBeEncoded(changed.error()))
        return changed;
    const auto detected = DecodedMessage::of(payload);
    const auto decoders
        = detected && startsLikeJson(detected->text()) ? detected->decoders() : std::vector<DecoderId>();
    return !decoders.empty() && decoders.front() != DecoderId::Confluent ? applyThrough(decoders, payload, schemas)
                                                                         : changed;
}

std::expected<Changed, Refusal> Change::Made::applyThrough(const std::vector<DecoderId> &decoders,
                                                           const QByteArray &payload,
                                                           const SchemaContext &schemas) const
{
    const auto decoded = DecodedMessage::through(payload, decoders, values, schemas.spelling.payload);
    if (!decoded) {
        return std::unexpected(decoded.error());
    }
    const auto changed = applyToJson(decoded->text(), schemas);
    if (!changed) {
        return std::unexpected(changed.error());
    }
    auto encoded = decoded->encode(changed->bytes);
    if (!encoded) {
        return std::unexpected(encoded.error());
    }
    return Changed{.bytes = std::move(*encoded), .places = changed->places, .decoders = decoders};
}

bool Change::Made::needsSchema(const QByteArray &payload, const SchemaContext &schemas) const
{
    if ((!patch && !mergePatch && !replacement && !lookup && !conversion)
        || !DecodedMessage::isConfigured(payload, schemas)) {
        return false;
    }
    // A prefix is only a hint: the change's own decoders come first.
    return registry::isInHeader(schemas) || specification.decoders.empty()
        || (schemas.chain && schemas.chain->mayDecrypt()) || !DecodedMessage::through(payload, specification.decoders);
}

std::expected<Changed, Refusal> Change::Made::applyBySchema(const QByteArray &payload,
                                                            const SchemaContext &schemas) const
{
    const auto decoded = DecodedMessage::configured(payload, schemas);
    if (!decoded) {
        return std::unexpected(decoded.error());
    }
    for (const auto &operation : patch ? patch->operations() : std::span<const JsonPatch::Operation>()) {
        if (const QString from = pointerpath::write(operation.from);
            !from.isEmpty() && decoded->leavesEncryption(from, pointerpath::write(operation.path)))
            return std::unexpected(Refusal{.code = Refusal::Code::LeavesEncryption, .pointer = from});
    }
    SchemaContext inner{.headerValue = schemas.headerValue,
                        .spelling = decoded->outer().hasBase64() ? Spelling() : schemas.spelling};
    inner.rejectsType = [&](const QByteArray &json, const QString &pointer) {
        return decoded->rejects(json, pointer) || (schemas.rejectsType && schemas.rejectsType(json, pointer));
    };
    return apply(decoded->text(), inner).and_then([&](const Changed &changed) {
        return decoded->encode(changed.bytes).transform([&](QByteArray &&bytes) {
            return Changed{.bytes = std::move(bytes), .places = changed.places, .decoders = changed.decoders};
        });
    });
}

std::expected<Changed, Refusal> Change::Made::applyToJson(const QByteArray &json, const SchemaContext &schemas) const
{
    const auto document = JsonIndex::of(json);
    if (!document) {
        const bool tooDeep = document.error().code == JsonError::Code::TooDeep;
        return std::unexpected(
            Refusal{.code = tooDeep ? Refusal::Code::TooDeep : Refusal::Code::NotJson, .json = document.error()});
    }
    if (const auto error = discardsPayloads()) {
        return std::unexpected(Refusal{.code = Refusal::Code::DiscardsPayload, .operation = error->operation});
    }
    if (patch) {
        return edit(*patch, *document);
    }
    if (mergePatch) {
        return edit(*mergePatch, *document);
    }
    Work work;
    auto replaced = lookup ? lookup->apply(*document, schemas)
        : conversion       ? conversion->apply(*document)
                           : replacement->apply(*document, work);
    return std::move(replaced).transform([](Replacement::Result &&result) {
        return Changed{.bytes = std::move(result.bytes), .places = result.places};
    });
}

Change::Change()
    : m_made(std::make_shared<const Made>())
{ }

std::expected<Change, ChangeError> Change::of(const ChangeSpecification &specification)
{
    auto change = parse(specification);
    if (const auto error = change ? change->m_made->discardsPayloads() : std::nullopt) {
        return std::unexpected(*error);
    }
    return change;
}

std::expected<Change, ChangeError> Change::parse(const ChangeSpecification &specification)
{
    using Kind = ChangeSpecification::Kind;
    if (!decodersAreUsable(specification)) {
        return std::unexpected(ChangeError{.code = ChangeError::Code::BadDecoders});
    }
    Made made{.specification = specification, .values = valueFormOf(specification)};
    std::optional<ChangeError> error;
    const auto keep = [&](auto &&result, auto &place) {
        if (result) {
            place = std::move(*result);
        } else {
            error = result.error();
        }
    };
    switch (specification.kind) {
    case Kind::None:
        break;
    case Kind::Payload:
        if (specification.text.size() > maxEditedPayload) {
            error = ChangeError{.code = ChangeError::Code::TooLarge, .offset = maxEditedPayload};
        }
        break;
    case Kind::JsonPatch:
        keep(JsonPatch::of(specification.text), made.patch);
        break;
    case Kind::MergePatch:
        keep(MergePatch::of(specification.text), made.mergePatch);
        break;
    case Kind::Convert:
        keep(Conversion::of(specification.convert), made.conversion);
        break;
    case Kind::Lookup:
        keep(ValueLookup::of(specification.lookup, specification.text).transform([](ValueLookup &&lookup) {
            return std::make_shared<const ValueLookup>(std::move(lookup));
        }),
             made.lookup);
        made.specification.text = made.lookup ? made.lookup->table().reducedCsv() : QByteArray();
        break;
    case Kind::Replace:
        keep(Replacement::of(specification.replace), made.replacement);
        break;
    }
    if (error) {
        return std::unexpected(*error);
    }
    Change result;
    result.m_made = std::make_shared<const Made>(std::move(made));
    return result;
}

const ChangeSpecification &Change::specification() const
{
    return m_made->specification;
}

std::expected<Changed, Refusal> Change::apply(const QByteArray &payload, const SchemaContext &schemas) const
{
    if (specification().needsQueueDecoders && (!schemas.chain || schemas.chain->isAutomatic()))
        return std::unexpected(Refusal{.code = Refusal::Code::NoQueueDecoders});
    SchemaContext context = schemas;
    context.spelling = specification().spelling.orElse(schemas.spelling);
    auto result = m_made->needsSchema(payload, context) ? m_made->applyBySchema(payload, context)
                                                        : m_made->apply(payload, context);
    if (!result && result.error().code == Refusal::Code::NotJson && !schemas.source) {
        if (const auto id = registry::likelyIdOf(payload, schemas)) {
            return std::unexpected(
                Refusal{.code = Refusal::Code::NoRegistry, .detail = QString::fromLatin1(id->toText())});
        }
    }
    return std::move(result).transform([&](Changed &&changed) {
        changed.unchanged = changed.bytes == payload;
        return std::move(changed);
    });
}

DecodedMessage::Outcome Change::decoded(const QByteArray &payload, std::span<const DecoderId> decoders,
                                        const SchemaContext &schemas) const
{
    const bool hasOuter = specification().decoders.empty() || m_made->needsSchema(payload, schemas);
    return DecodedMessage::configured(payload, hasOuter ? schemas : SchemaContext())
        .and_then([decoders](const DecodedMessage &outer) { return outer.withInner(decoders); });
}

Change Change::marked(bool isDecrypted, bool needsQueueDecoders, const Spelling &spelling) const
{
    using Kind = ChangeSpecification::Kind;
    if (specification().kind == Kind::None || specification().kind == Kind::Payload
        || (!isDecrypted && !needsQueueDecoders && spelling == Spelling()))
        return *this;
    auto made = std::make_shared<Made>(*m_made);
    made->specification.decrypted |= isDecrypted;
    made->specification.needsQueueDecoders |= needsQueueDecoders;
    made->specification.spelling = spelling.orElse(specification().spelling);
    Change change;
    change.m_made = std::move(made);
    return change;
}

QByteArray Change::toJson() const
{
    return changejson::write(specification(), m_made->patch && m_made->patch->usesExtensions());
}

std::expected<Change, ChangeError> Change::fromJson(QByteArrayView saved)
{
    return changejson::read(saved).and_then(parse);
}

} // namespace dlo
