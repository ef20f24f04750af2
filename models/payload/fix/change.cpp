// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/change.h"

#include "payload/fix/changejson.h"
#include "payload/fix/encryptionguard.h"
#include "payload/fix/headerstep.h"
#include "payload/fix/specificationtext.h"
#include "payload/fix/stepsequence.h"
#include "base/core/messagememo.h"
#include "base/core/overloaded.h"
#include "payload/decode/registrycodec.h"
#include "payload/decode/recordenvelope.h"
#include "payload/chain/decoderchain.h"

#include <algorithm>

namespace dlo {

static_assert(Change::maxPayload == JsonIndex::maxText);
static_assert(Change::maxSpecification == specificationtext::maxText);
static_assert(Change::maxSpecificationDepth == specificationtext::maxDepth);

namespace {

bool decodersAreUsable(const ChangeSpecification &specification)
{
    const auto &decoders = specification.decoders;
    if (!specification.editsContent()) {
        return decoders.empty();
    }
    return decoders.size() <= DecoderStack::maxLayers && std::ranges::all_of(decoders, [](DecoderId id) {
               return !decoder::nameOf(id).isEmpty() && id != DecoderId::LocalSchema && id != DecoderId::Decrypt
                   && id != DecoderId::Codec;
           });
}

//! An older kind of step sees a readable value only if it names one, so those saved before there were any give the
//! same bytes.
ValueForm valueFormOf(const ChangeSpecification &specification)
{
    const auto names = [&](const QByteArray &text) {
        return !specification.decoders.empty()
            && (text.contains(decoder::timestampKey) || text.contains(decoder::bigNumberKey));
    };
    const Overloaded isReadable{
        [&](const step::Patch &patch) { return names(patch.text); },
        [&](const step::Merge &merge) { return names(merge.text); },
        [&](const step::Lookup &lookup) { return names(lookup.csv); },
        [&](const step::Replace &of) { return names(QStringList{of.place, of.what, of.with}.join(u' ').toUtf8()); },
        [](const step::Convert &convert) { return !convert.isVersion4; },
        [](const auto &) { return true; }};
    const auto readsValues = [&](const FixStep &each) { return !isHeaderStep(each) && std::visit(isReadable, each); };
    return std::ranges::any_of(specification.steps, readsValues) ? ValueForm::Readable : ValueForm::Encoded;
}

bool mayBeEncoded(const Refusal &refusal)
{
    using enum Refusal::Code;
    return std::ranges::contains(std::array{NotJson, PathNotFound, NothingSelected, NotAnObject, NoLookupKey},
                                 refusal.code);
}

const step::Convert *conversionOfPayload(const FixStep &step)
{
    const auto *convert = std::get_if<step::Convert>(&step);
    return convert && !convert->isVersion4 && (convert->place.isEmpty() || convert->place == u"$") ? convert : nullptr;
}

//! The string around the JSON is then the step's business, and no decoder's.
bool changesQuoting(const FixStep &step)
{
    const auto *convert = conversionOfPayload(step);
    return convert && (convert->to == step::Convert::To::Unquote || convert->to == step::Convert::To::Quote);
}

//! The step would also succeed on an envelope, or on the string around an encoded payload.
bool fitsAnyPayload(const FixStep &step)
{
    const auto *move = std::get_if<step::Move>(&step);
    return (std::holds_alternative<step::Add>(step) && !isHeaderStep(step)) || (move && move->place.isEmpty())
        || conversionOfPayload(step);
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
    std::shared_ptr<const StepSequence> steps = std::make_shared<const StepSequence>();

    [[nodiscard]] std::expected<Changed, Refusal> applySteps(const QByteArray &text,
                                                             const SchemaContext &schemas) const;
    [[nodiscard]] std::vector<DecoderId> detectDecoders(const QByteArray &payload) const;
    [[nodiscard]] std::expected<Changed, Refusal> apply(const QByteArray &payload, const SchemaContext &schemas) const;
    [[nodiscard]] std::expected<Changed, Refusal> applyThrough(const std::vector<DecoderId> &decoders,
                                                               const QByteArray &payload,
                                                               const SchemaContext &schemas) const;
    [[nodiscard]] bool isForRecordValue(const QByteArray &payload) const;
    [[nodiscard]] bool needsSchema(const QByteArray &payload, const SchemaContext &schemas) const;
    [[nodiscard]] std::expected<Changed, Refusal> applyBySchema(const QByteArray &payload,
                                                                const SchemaContext &schemas) const;
};

std::expected<Changed, Refusal> Change::Made::applySteps(const QByteArray &text, const SchemaContext &schemas) const
{
    const auto run = [&](const QByteArray &input) { return steps->apply(input, schemas); };
    if (steps->readsContext())
        return run(text);
    return MessageMemo::keep(text, steps, run, [](const std::expected<Changed, Refusal> &result) {
        return result ? QByteArrayView(result->bytes) : QByteArrayView();
    });
}

//! The decoders that lead to JSON, or to what the steps make JSON of.
std::vector<DecoderId> Change::Made::detectDecoders(const QByteArray &payload) const
{
    DecoderStack stack(payload);
    const bool isJson = detection::pushOnto(stack) && startsLikeJson(stack.bytes());
    if (stack.layers().empty() || stack.layers().front().id == DecoderId::Confluent)
        return {};
    if (!isJson
        && (!specification.has<step::Mend>()
            || jsonmend::inspect(stack.bytes()).verdict != jsonmend::Inspection::Verdict::Mendable))
        return {};
    std::vector<DecoderId> decoders;
    std::ranges::transform(stack.layers(), std::back_inserter(decoders), &DecoderStack::Layer::id);
    if (std::ranges::any_of(specification.steps, changesQuoting)) {
        while (!decoders.empty() && decoders.back() == DecoderId::JsonInString)
            decoders.pop_back();
    }
    return decoders;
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
    const bool isMergePatch = specification.only<step::Merge>() != nullptr;
    if ((!specification.only<step::Patch>() && !isMergePatch)
        || hasMember(record->value.value_or(QByteArray()), MemberName::OfEnvelope)) {
        return true;
    }
    const auto envelope = steps->apply(payload, {});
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
    return isMergePatch && envelope->bytes == payload && steps->apply("{}", {}).value_or(Changed()).bytes == "{}";
}

std::expected<Changed, Refusal> Change::Made::apply(const QByteArray &payload, const SchemaContext &schemas) const
{
    if (!specification.editsContent())
        return steps->apply(payload, schemas);
    if (!specification.decoders.empty())
        return applyThrough(specification.decoders, payload, schemas);
    std::vector<DecoderId> tried;
    if (isForRecordValue(payload))
        tried = {DecoderId::WrappedBody, DecoderId::Base64};
    auto changed = applyThrough(tried, payload, schemas);
    const bool isInconclusive = std::ranges::any_of(specification.steps, fitsAnyPayload)
        || (!changed && (mayBeEncoded(changed.error()) || specification.has<step::Mend>()));
    if (const auto detected = isInconclusive ? detectDecoders(payload) : std::vector<DecoderId>();
        detected.size() > tried.size())
        return applyThrough(detected, payload, schemas);
    return changed;
}

std::expected<Changed, Refusal> Change::Made::applyThrough(const std::vector<DecoderId> &decoders,
                                                           const QByteArray &payload,
                                                           const SchemaContext &schemas) const
{
    if (decoders.empty() && payload.size() <= maxPayload) {
        return applySteps(payload, schemas);
    }
    const auto decoded = DecodedMessage::through(payload, decoders, values, schemas.spelling.payload);
    if (!decoded) {
        return std::unexpected(decoded.error());
    }
    const auto changed = applySteps(decoded->text(), schemas);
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
    if (!specification.editsContent() || !DecodedMessage::isConfigured(payload, schemas)) {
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
    for (size_t i = 0; i < specification.steps.size(); ++i) {
        if (isHeaderStep(specification.steps[i]))
            continue;
        if (const auto place = placeLeavingEncryption(specification.steps[i], steps->patchAt(i), *decoded))
            return std::unexpected(
                Refusal{.code = Refusal::Code::LeavesEncryption, .pointer = *place, .step = steps->numberOf(i)});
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

Change::Change()
    : m_made(std::make_shared<const Made>())
{ }

std::expected<Change, ChangeError> Change::of(const ChangeSpecification &specification)
{
    auto change = parse(specification);
    if (const auto error = change ? change->m_made->steps->discardsPayloads() : std::nullopt) {
        return std::unexpected(*error);
    }
    return change;
}

std::expected<Change, ChangeError> Change::parse(const ChangeSpecification &specification)
{
    if (!decodersAreUsable(specification)) {
        return std::unexpected(ChangeError{.code = ChangeError::Code::BadDecoders});
    }
    Made made{.specification = specification, .values = valueFormOf(specification)};
    auto steps = StepSequence::of(made.specification.steps);
    if (!steps) {
        return std::unexpected(steps.error());
    }
    made.steps = std::make_shared<const StepSequence>(*std::move(steps));
    Change result;
    result.m_made = std::make_shared<const Made>(std::move(made));
    return result;
}

const ChangeSpecification &Change::specification() const
{
    return m_made->specification;
}

bool Change::changesPayloads() const
{
    return m_made->steps->changesPayloads();
}

bool Change::changesHeaders() const
{
    return m_made->steps->changesHeaders();
}

const QSet<QByteArray> &Change::constants() const
{
    return m_made->steps->constants();
}

std::expected<Changed, Refusal> Change::apply(const QByteArray &payload, const SchemaContext &schemas) const
{
    if (changesHeaders() && !changesPayloads())
        return Changed{.bytes = payload, .unchanged = true};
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

std::expected<Changed, Refusal> Change::apply(const QByteArray &payload, const SchemaContext &schemas,
                                              const std::vector<Header> &headers,
                                              std::span<const HeaderType> types) const
{
    auto changed = apply(payload, schemas);
    // Headers do not make up for a payload that the steps cannot read.
    const bool isSkipped = !changed && changed.error().hasNothingToDo && changed.error().code != Refusal::Code::NotJson;
    if (!changesHeaders() || (!changed && !isSkipped))
        return changed;
    std::vector<Header> result = headers;
    const auto done = m_made->steps->applyToHeaders(result, types, schemas.message);
    if (!done && (!done.error().hasNothingToDo || !changesPayloads()))
        return std::unexpected(done.error());
    if (!done)
        return changed;
    if (isSkipped)
        changed = Changed{.bytes = payload, .unchanged = true};
    if (result != headers)
        changed->headers = std::move(result);
    return changed;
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
    if (!specification().editsContent() || !changesPayloads()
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

Change Change::withoutDecoders() const
{
    auto made = std::make_shared<Made>(*m_made);
    made->specification.decoders.clear();
    Change change;
    change.m_made = std::move(made);
    return change;
}

QByteArray Change::toJson() const
{
    return changejson::write(specification());
}

std::expected<Change, ChangeError> Change::fromJson(QByteArrayView saved)
{
    return changejson::read(saved).and_then(parse);
}

} // namespace dlo
