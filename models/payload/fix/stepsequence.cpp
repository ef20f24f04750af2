// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/stepsequence.h"

#include "payload/fix/headerjson.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/headerchanges.h"
#include "base/core/overloaded.h"

namespace dlo {

//! Takes one text through the steps. The text is indexed when a step needs that, and again only after it has changed.
class StepSequence::Runner
{
public:
    using Done = std::expected<void, Refusal>;

    Runner(const QByteArray &text, const SchemaContext &schemas)
        : m_result{.bytes = text}
        , m_schemas(schemas)
    { }

    Done operator()(const step::Payload &payload)
    {
        return accept({.bytes = payload.bytes, .places = payload.bytes == m_result.bytes ? 0 : 1});
    }

    Done operator()(const step::Payloads &payloads)
    {
        const auto own = payloads.byMessage.constFind(m_schemas.message);
        if (own != payloads.byMessage.cend())
            return (*this)(step::Payload{*own});
        if (payloads.headersByMessage.contains(m_schemas.message))
            return {};
        return std::unexpected(Refusal{.code = Refusal::Code::NoPayloadForMessage});
    }

    Done operator()(JsonDefect defect)
    {
        if (auto mended = jsonmend::mend(m_result.bytes, defect)) {
            m_mayBeBroken = true;
            return accept({.bytes = *std::move(mended), .places = 1});
        }
        Refusal refusal = index().error_or(Refusal{.code = Refusal::Code::NothingFound});
        refusal.hasNothingToDo = true;
        return std::unexpected(refusal);
    }

    template <typename JsonStep>
    Done operator()(const JsonStep &step)
    {
        if (Done indexed = index(); !indexed)
            return indexed;
        if constexpr (requires { step.discardsPayloads(); }) {
            if (const auto error = step.discardsPayloads())
                return std::unexpected(Refusal{.code = Refusal::Code::DiscardsPayload, .operation = error->operation});
        }
        return edited(step).and_then([this](Replacement::Result &&result) { return accept(std::move(result)); });
    }

    std::expected<Changed, Refusal> finish()
    {
        return (m_mayBeBroken ? index() : Done()).transform([this] { return std::move(m_result); });
    }

private:
    using Edited = std::expected<Replacement::Result, Refusal>;

    Edited edited(const Replacement &step)
    {
        using enum Refusal::Code;
        Edited result = step.apply(*m_index, m_work);
        if (!result)
            result.error().hasNothingToDo
                = std::ranges::contains(std::array{PathNotFound, NothingSelected, NothingFound}, result.error().code);
        return result;
    }
    Edited edited(const ValueLookup &step) { return step.apply(*m_index, m_schemas); }
    Edited edited(const Conversion &step) { return step.apply(*m_index); }
    Edited edited(const auto &step)
    {
        JsonEdit edit(*m_index, m_work);
        const auto places = step.apply(edit);
        if (!places)
            return std::unexpected(places.error());
        auto bytes = edit.result();
        if (!bytes)
            return std::unexpected(Refusal{.code = bytes.error()});
        return Replacement::Result{.bytes = *std::move(bytes), .places = *places};
    }

    Done index()
    {
        if (m_index)
            return {};
        auto document = JsonIndex::of(m_result.bytes);
        if (!document) {
            const bool tooDeep = document.error().code == JsonError::Code::TooDeep;
            return std::unexpected(
                Refusal{.code = tooDeep ? Refusal::Code::TooDeep : Refusal::Code::NotJson, .json = document.error()});
        }
        m_index = *std::move(document);
        m_mayBeBroken = m_index->depth() == jsontext::maxDepth; // a conversion may add a level
        return {};
    }

    Done accept(Replacement::Result result)
    {
        if (result.bytes.size() > Change::maxPayload)
            return std::unexpected(Refusal{.code = Refusal::Code::ResultTooLarge});
        if (result.bytes != m_result.bytes) {
            m_index.reset();
            m_result.bytes = std::move(result.bytes);
        }
        m_result.places += result.places;
        return {};
    }

    Changed m_result;
    const SchemaContext &m_schemas;
    std::optional<JsonIndex> m_index;
    Work m_work;
    bool m_mayBeBroken = false;
};

std::expected<StepSequence::Step, ChangeError> StepSequence::parse(FixStep &step)
{
    using Parsed = std::expected<Step, ChangeError>;
    const auto ofPayload = [](step::Payload &payload) -> Parsed {
        if (payload.bytes.size() <= Change::maxEditedPayload)
            return payload;
        return std::unexpected(ChangeError{.code = ChangeError::Code::TooLarge, .offset = Change::maxEditedPayload});
    };
    const auto ofPayloads = [](step::Payloads &payloads) -> Parsed {
        qsizetype size = 0;
        for (const auto &[message, payload] : std::as_const(payloads.byMessage).asKeyValueRange())
            size += message.size() + payload.size();
        for (const auto &[message, headers] : std::as_const(payloads.headersByMessage).asKeyValueRange()) {
            if (!headerjson::readRows(headers))
                return std::unexpected(
                    ChangeError{.code = ChangeError::Code::WrongType, .detail = QStringLiteral("headers")});
            size += message.size() + headers.size();
        }
        if (size <= Change::maxEditedPayloads)
            return payloads;
        return std::unexpected(ChangeError{.code = ChangeError::Code::TooLarge, .offset = Change::maxEditedPayloads});
    };
    const auto ofLookup = [](step::Lookup &lookup) -> Parsed {
        auto parsed = ValueLookup::of(lookup);
        if (parsed)
            lookup.csv = parsed->table().reducedCsv();
        return parsed;
    };
    const auto minified = [](const QByteArray &json) { return jsontext::minify(json).value_or(json); };
    const auto ofField = [&](auto &field) -> Parsed {
        if constexpr (requires { field.value; })
            field.value = minified(field.value);
        if constexpr (requires { field.only; })
            field.only = field.only.transform(minified);
        return isHeaderStep(step) ? Parsed(HeaderStep::of(step)) : Parsed(FieldEdit::of(field));
    };
    const auto ofReplace = [&step](step::Replace &replace) {
        return isHeaderStep(step) ? Parsed(HeaderStep::of(step)) : Parsed(Replacement::of(replace));
    };
    const auto ofConvert = [&step](step::Convert &convert) {
        return isHeaderStep(step) ? Parsed(HeaderStep::of(step)) : Parsed(Conversion::of(convert));
    };
    return std::visit(Overloaded{ofPayload, ofPayloads, ofLookup, ofField, ofReplace, ofConvert,
                                 [](step::Mend &mend) -> Parsed { return mend.defect; },
                                 [](step::Patch &patch) -> Parsed { return JsonPatch::of(patch.text); },
                                 [](step::Merge &merge) -> Parsed { return MergePatch::of(merge.text); }},
                      step);
}

std::expected<StepSequence, ChangeError> StepSequence::of(FixSteps &steps)
{
    if (std::ssize(steps) > Change::maxSteps)
        return std::unexpected(ChangeError{.code = ChangeError::Code::TooManySteps});
    StepSequence sequence;
    sequence.m_steps.resize(steps.size());
    for (size_t i = 0; i < steps.size(); ++i) {
        const bool isWhole
            = std::holds_alternative<step::Payload>(steps[i]) || std::holds_alternative<step::Payloads>(steps[i]);
        auto parsed = steps.size() > 1 && isWhole
            ? std::unexpected(ChangeError{.code = ChangeError::Code::PayloadWithSteps})
            : parse(steps[i]);
        if (!parsed) {
            parsed.error().step = sequence.numberOf(i);
            return std::unexpected(parsed.error());
        }
        sequence.m_steps[i] = *std::move(parsed);
        sequence.collectConstants(steps[i], sequence.patchAt(i));
        const auto *own = std::get_if<step::Payloads>(&steps[i]);
        sequence.m_changesHeaders |= isHeaderStep(steps[i]) || (own && !own->headersByMessage.isEmpty());
        sequence.m_changesPayloads |= !isHeaderStep(steps[i]);
        sequence.m_readsContext |= own || std::holds_alternative<step::Lookup>(steps[i]);
    }
    return sequence;
}

void StepSequence::collectConstants(const FixStep &step, const JsonPatch *patch)
{
    const auto collect = [this](const QByteArray &text) {
        const JsonIndex json = JsonIndex::of(text).value_or(JsonIndex());
        for (JsonIndex::Token token = 0; token < json.count(); ++token) {
            if (json.beginsValue(token) && !json.isContainer(token))
                m_constants.insert(json.isString(token) ? exactstring::unescape(json.token(token))
                                                        : json.token(token).toByteArray());
        }
    };
    for (const auto &operation : patch ? patch->operations() : std::span<const JsonPatch::Operation>()) {
        if (operation.kind != JsonPatch::Kind::Test)
            collect(operation.value.text());
    }
    std::visit(
        Overloaded{[&](const step::Payload &payload) { collect(payload.bytes); },
                   [&](const step::Merge &merge) { collect(merge.text); },
                   [&](const step::Set &set) { collect(set.value); }, [&](const step::Add &add) { collect(add.value); },
                   [&](const step::Replace &replace) {
                       using enum step::Replace::Find;
                       const QByteArray with = replace.with.toUtf8();
                       collect(replace.find == Anything || replace.find == Value ? with : exactstring::quoted(with));
                   },
                   [](const auto &) {}},
        step);
}

std::optional<ChangeError> StepSequence::discardsPayloads() const
{
    const auto check = [](const auto &step) -> std::optional<ChangeError> {
        if constexpr (requires { step.discardsPayloads(); })
            return step.discardsPayloads();
        return std::nullopt;
    };
    for (size_t i = 0; i < m_steps.size(); ++i) {
        if (auto error = std::visit(check, m_steps[i])) {
            error->step = numberOf(i);
            return error;
        }
    }
    return std::nullopt;
}

std::expected<void, Refusal> StepSequence::runSteps(const auto &run) const
{
    std::optional<Refusal> firstSkipped;
    bool hasApplied = false;
    for (size_t i = 0; i < m_steps.size(); ++i) {
        std::optional<Runner::Done> done = std::visit(run, m_steps[i]);
        hasApplied = hasApplied || (done && *done);
        if (!done || *done)
            continue;
        done->error().step = numberOf(i);
        if (!done->error().hasNothingToDo)
            return *std::move(done);
        if (!firstSkipped)
            firstSkipped = std::move(done->error());
    }
    return hasApplied || !firstSkipped ? Runner::Done() : std::unexpected(*std::move(firstSkipped));
}

std::expected<Changed, Refusal> StepSequence::apply(const QByteArray &text, const SchemaContext &schemas) const
{
    using Outcome = std::optional<Runner::Done>;
    Runner runner(text, schemas);
    const Overloaded run{[](const HeaderStep &) { return Outcome(); },
                         [&runner](const auto &step) { return Outcome(runner(step)); }};
    return runSteps(run).and_then([&runner] { return runner.finish(); });
}

std::expected<void, Refusal> StepSequence::applyToHeaders(std::vector<Header> &headers,
                                                          std::span<const HeaderType> types,
                                                          const QString &message) const
{
    using Outcome = std::optional<Runner::Done>;
    const auto ofMessage = [&](const step::Payloads &payloads) {
        const auto own = headerjson::readRows(payloads.headersByMessage.value(message)).value_or(headerjson::Rows());
        for (const auto &[name, rows] : own.asKeyValueRange())
            replaceHeaders(headers, name, rows);
        return Outcome();
    };
    return runSteps(Overloaded{ofMessage, [&](const HeaderStep &step) { return Outcome(step.apply(headers, types)); },
                               [](const auto &) { return Outcome(); }});
}

} // namespace dlo
