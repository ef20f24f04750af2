// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/changejson.h"

#include "payload/fix/savedmembers.h"

namespace dlo::changejson {

namespace {

using savedmembers::Need;
using savedmembers::Reader;
using savedmembers::Writer;

constexpr int stepsVersion = 5;
constexpr int newestVersion = 7;

//! The alternatives of FixStep in their order, then the kinds of change that are not one step.
constexpr std::array kindNames{"payload", "jsonPatch", "mergePatch", "replace", "lookup",   "convert", "mend",
                               "set",     "add",       "remove",     "move",    "payloads", "none",    "steps"};
constexpr size_t noneKind = std::variant_size_v<FixStep>;
constexpr size_t stepsKind = noneKind + 1;
static_assert(kindNames.size() == stepsKind + 1);

// In the order of their enumerations.
constexpr std::array whereNames{"pointer", "path"};
constexpr std::array findNames{"anything", "value", "text", "expression"};
constexpr std::array defectNames{"byteOrderMark",    "nonFiniteNumber", "pythonLiteral",
                                 "controlCharacter", "trailingComma",   "comment",
                                 "unquotedName",     "badEscape",       "padding"};

//! The members of each step, for a Reader or a Writer.
template <typename Io>
struct StepMembers
{
    Io &io;
    int version;

    void operator()(step::Payload &step) const { io.bytes(step.bytes); }
    void operator()(step::Payloads &step) const { io.payloads(step); }
    void operator()(step::Patch &step) const { io.member("text", step.text); }
    void operator()(step::Merge &step) const { io.member("text", step.text); }
    void operator()(step::Mend &step) const { io.word("defect", defectNames, step.defect); }
    void operator()(step::Replace &step) const
    {
        io.word("where", whereNames, step.where, Need::Optional);
        io.member("place", step.place);
        io.word("find", findNames, step.find);
        io.member("what", step.what, Need::Optional);
        io.member("ignoreCase", step.ignoreCase, Need::Optional);
        io.member("with", step.with);
    }
    void operator()(step::Lookup &step) const
    {
        io.member("match", step.match);
        io.member("set", step.set);
        io.member("text", step.csv);
    }
    void operator()(step::Convert &step) const
    {
        using To = step::Convert::To;
        const bool isOld = version < stepsVersion;
        const savedmembers::Words names = step::Convert::names;
        io.member("place", step.place);
        io.word("to", isOld ? names.first(size_t(To::Date) + 1) : names, step.to);
        if (const Need need = step.to == To::Date ? Need::Required : Need::Optional; !isOld || step.to == To::Date) {
            io.member("fromFormat", step.fromFormat, need);
            io.member("toFormat", step.toFormat, need);
        }
        if (isOld) {
            step.isVersion4 = true;
            return;
        }
        const bool hasAmount = step.to == To::Scale || step.to == To::Round || step.to == To::Cut;
        io.member("zone", step.zone, Need::Optional);
        io.member("amount", step.amount, hasAmount ? Need::Required : Need::Optional);
        io.member("values", step.values, Need::Optional);
        io.member("version4", step.isVersion4, Need::Optional);
    }
    void operator()(step::Set &step) const
    {
        io.member("place", step.place);
        io.json("value", step.value);
        io.json("only", step.only);
    }
    void operator()(step::Add &step) const
    {
        io.member("place", step.place);
        io.json("value", step.value);
        io.member("before", step.before, Need::Optional);
    }
    void operator()(step::Remove &step) const
    {
        io.member("place", step.place);
        io.json("only", step.only);
    }
    void operator()(step::Move &step) const
    {
        io.member("place", step.place);
        io.member("to", step.to);
    }
};

void sharedMembers(auto &io, auto &change)
{
    io.member("decoders", change.decoders, Need::Optional);
    io.member("decrypted", change.decrypted, Need::Optional);
    io.member("queueDecoders", change.needsQueueDecoders, Need::Optional);
    io.member("base64", change.spelling.payload, Need::Optional);
    io.member("cipherTextBase64", change.spelling.cipherText, Need::Optional);
}

FixStep readSavedStep(Reader &in, size_t kind, int version)
{
    FixStep step = [kind]<size_t... index>(std::index_sequence<index...>) {
        return std::array{FixStep(std::in_place_index<index>)...}[kind];
    }(std::make_index_sequence<noneKind>());
    std::visit(StepMembers{in, version}, step);
    return step;
}

std::expected<ChangeSpecification, ChangeError> readSavedChange(const JsonIndex &json)
{
    Reader in(json, 0);
    const int version = in.version(newestVersion);
    size_t kind = stepsKind;
    in.word("kind", kindNames, kind, version < stepsVersion ? Need::Required : Need::Optional);
    if (version < stepsVersion && kind == stepsKind) // its conversions would get the rules of version 4
        in.fail(ChangeError::Code::UnknownKind, 0, kindNames[kind]);
    ChangeSpecification change;
    if (kind < noneKind)
        change.steps = {readSavedStep(in, kind, version)};
    for (const JsonIndex::Token object : kind == stepsKind ? in.elements("steps") : std::vector<JsonIndex::Token>()) {
        Reader step(json, object);
        size_t stepKind = 0;
        step.word("kind", std::span(kindNames).first(noneKind), stepKind);
        change.steps.push_back(readSavedStep(step, stepKind, version));
        if (const auto error = step.finish())
            return std::unexpected(*error);
    }
    sharedMembers(in, change);
    if (const auto error = in.finish())
        return std::unexpected(*error);
    return change;
}

} // namespace

QByteArray write(const ChangeSpecification &specification)
{
    std::vector<Writer> objects;
    for (FixStep step : specification.steps) {
        objects.emplace_back().word("kind", kindNames, step.index());
        std::visit(StepMembers{objects.back(), newestVersion}, step);
    }
    Writer out;
    out.member("version", newestVersion);
    out.array("steps", objects);
    sharedMembers(out, specification);
    return out.text();
}

std::expected<ChangeSpecification, ChangeError> read(QByteArrayView saved)
{
    using Code = ChangeError::Code;
    if (saved.size() > JsonIndex::maxText) {
        return std::unexpected(
            ChangeError{.code = Code::TooLarge, .part = ChangeError::Part::Saved, .offset = JsonIndex::maxText});
    }
    const auto index = JsonIndex::of(saved.toByteArray());
    if (!index) {
        return std::unexpected(ChangeError{.code = Code::NotJson,
                                           .part = ChangeError::Part::Saved,
                                           .offset = index.error().offset,
                                           .json = index.error()});
    }
    return readSavedChange(*index);
}

} // namespace dlo::changejson
