// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/fieldedit.h"

#include "payload/fix/specificationtext.h"
#include "payload/fields/exactstring.h"

#include <ranges>

namespace dlo {

namespace {

std::unexpected<ChangeError> badPlace(ChangeError::Code code)
{
    return std::unexpected(ChangeError{.code = code, .part = ChangeError::Part::Place});
}

} // namespace

//! Applies one step to one document.
class FieldEdit::Runner
{
public:
    Runner(const FieldEdit &step, JsonEdit &document)
        : m_step(step)
        , m_document(document)
    { }

    std::expected<int, Refusal> run()
    {
        const auto selected = select();
        if (!selected)
            return refused(selected.error());
        // Backwards, because removing an element moves those after it.
        for (const Slot &slot : std::views::reverse(*selected)) {
            if (const Done done = applyAt(slot); !done)
                return refused(done.error());
        }
        if (m_hasApplied)
            return m_changed;
        const bool isGuard = m_step.m_kind == Kind::Set && m_step.m_only && !m_step.m_only->isNull(0)
            && m_step.m_only->token(0) != R"("")";
        return refused(m_whyIdle, !isGuard || selected->empty() || m_hasNewValue);
    }

private:
    using Slot = JsonEdit::Slot;
    using Content = JsonEdit::Content;
    using Code = Refusal::Code;
    template <typename T>
    using Outcome = JsonEdit::Outcome<T>;
    using Done = Outcome<void>;

    [[nodiscard]] std::unexpected<Refusal> refused(Code code, bool hasNothingToDo = false) const
    {
        const bool isOfDestination = m_step.m_kind == Kind::Move
            && (code == Code::AlreadyExists || (code == Code::PathNotFound && !hasNothingToDo));
        return std::unexpected(Refusal{.code = code,
                                       .pointer = isOfDestination ? m_step.m_destination : m_step.m_place,
                                       .hasNothingToDo = hasNothingToDo});
    }

    Done skip(Code why)
    {
        m_whyIdle = why;
        return {};
    }

    void count(bool hasChanged = true)
    {
        m_hasApplied = true;
        m_changed += hasChanged ? 1 : 0;
    }

    Outcome<std::vector<Slot>> select()
    {
        std::vector<Slot> found(1);
        for (const QByteArray &segment : m_step.m_pattern) {
            for (const Slot &parent : std::exchange(found, {})) {
                if (segment == "*" && m_document.isArray(parent)) {
                    const auto size = m_document.size(parent);
                    if (!size)
                        return std::unexpected(size.error());
                    for (size_t position = 0; position < *size; ++position)
                        found.push_back(*m_document.place(parent, position));
                } else if (const auto child = m_document.find({&segment, 1}, parent)) {
                    found.push_back(*child);
                } else if (child.error() != Code::PathNotFound) {
                    return std::unexpected(child.error());
                }
            }
        }
        return found;
    }

    Done applyAt(const Slot &slot)
    {
        const Outcome<bool> matches = m_step.m_only ? m_document.equals(slot, *m_step.m_only, 0) : true;
        if (!matches)
            return std::unexpected(matches.error());
        if (!*matches) {
            m_hasNewValue
                = m_hasNewValue || (m_step.m_value && m_document.equals(slot, *m_step.m_value, 0).value_or(false));
            return skip(Code::TestFailed);
        }
        switch (m_step.m_kind) {
        case Kind::Set:
            return put(slot, m_document.fit(*m_step.m_value, 0, slot));
        case Kind::Add:
            return m_document.isObject(slot) ? add(slot) : Done();
        case Kind::Remove:
            return m_document.take(slot).transform([this](const Content &) { count(); });
        case Kind::Move:
            break;
        }
        return move(slot);
    }

    Done put(const Slot &slot, const Outcome<Content> &content)
    {
        return m_document.put(slot, content).transform([this](bool hasChanged) { count(hasChanged); });
    }

    Done add(const Slot &object)
    {
        const QByteArray &name = m_step.m_to.front();
        const auto existing = m_document.member(object, name);
        if (!existing)
            return std::unexpected(existing.error());
        if (*existing)
            return skip(Code::AlreadyExists);
        const auto next
            = m_step.m_before ? m_document.member(object, *m_step.m_before).value_or(std::nullopt) : std::nullopt;
        count();
        return (next ? *next : m_document.endOf(object)).and_then([&](const Slot &slot) {
            return m_document.insert(slot, exactstring::quoted(name), m_document.fit(*m_step.m_value, 0, slot));
        });
    }

    Done move(const Slot &common)
    {
        const auto source = m_document.find(m_step.m_from, common);
        if (!source)
            return source.error() == Code::PathNotFound ? Done() : std::unexpected(source.error());
        if (m_step.m_to.empty()) {
            return m_document.take(*source).and_then(
                [&](const Content &value) { return put(common, m_document.fit(value, source->depth, common)); });
        }
        const bool wraps = m_step.m_from.empty();
        const Code atDestination = m_document.find(m_step.m_to, common).error_or(Code::AlreadyExists);
        if (atDestination == Code::AlreadyExists && wraps)
            return skip(atDestination);
        if (atDestination != Code::PathNotFound)
            return std::unexpected(atDestination);
        if (m_step.m_from.size() == 1 && !m_document.isObject(common)) // the destination's index would shift
            return std::unexpected(Code::PathNotFound);
        count();
        if (m_step.m_from.size() == 1 && m_step.m_to.size() == 1) {
            m_document.rename(*source, exactstring::quoted(m_step.m_to.front()));
            return {};
        }
        return (wraps ? exchangeForObject(common) : m_document.take(*source)).and_then([&](const Content &value) {
            return createBelow(common, value, source->depth);
        });
    }

    Outcome<Content> exchangeForObject(const Slot &slot)
    {
        return m_document.copyOf(slot).and_then([&](const Content &value) {
            return m_document.put(slot, Content{.source = &*m_step.m_value}).transform([&](bool) { return value; });
        });
    }

    //! Puts \a value, which was at \a depth, at the destination, and creates the objects on the way.
    Done createBelow(Slot parent, const Content &value, int depth)
    {
        for (const QByteArray &name : m_step.m_to) {
            if (const auto child = m_document.find({&name, 1}, parent); child && &name != &m_step.m_to.back()) {
                parent = *child;
                continue;
            }
            const Done inserted = m_document.endOf(parent).and_then([&](const Slot &slot) {
                parent = slot;
                const bool isLast = &name == &m_step.m_to.back();
                return m_document.insert(slot, exactstring::quoted(name),
                                         isLast ? m_document.fit(value, depth, slot)
                                                : m_document.fit(*m_step.m_value, 0, slot));
            });
            if (!inserted)
                return inserted;
        }
        return {};
    }

    const FieldEdit &m_step;
    JsonEdit &m_document;
    int m_changed = 0;
    bool m_hasApplied = false;
    bool m_hasNewValue = false;
    Code m_whyIdle = Code::PathNotFound;
};

FieldEdit::Parsed FieldEdit::parse(Kind kind, const QString &place, const std::optional<QByteArray> &value,
                                   const std::optional<QByteArray> &only)
{
    auto pattern = pointerpath::parse(place.toUtf8());
    if (!pattern || !place.isValidUtf16())
        return badPlace(ChangeError::Code::BadPointer);
    FieldEdit edit;
    edit.m_kind = kind;
    edit.m_place = place;
    edit.m_pattern = *std::move(pattern);
    for (const auto &[text, index, part] : {std::tuple(&value, &edit.m_value, ChangeError::Part::With),
                                            std::tuple(&only, &edit.m_only, ChangeError::Part::Find)}) {
        if (!*text)
            continue;
        auto json = specificationtext::read(**text, part);
        if (!json)
            return std::unexpected(json.error());
        *index = *std::move(json);
    }
    return edit;
}

FieldEdit::Parsed FieldEdit::of(const step::Set &set)
{
    if (set.place.isEmpty() && !set.only)
        return badPlace(ChangeError::Code::ValueReplacesPayload);
    return parse(Kind::Set, set.place, set.value, set.only);
}

FieldEdit::Parsed FieldEdit::of(const step::Add &add)
{
    if (add.place.isEmpty())
        return badPlace(ChangeError::Code::BadField);
    Parsed edit = parse(Kind::Add, add.place, add.value, std::nullopt);
    if (edit) {
        edit->m_to = {edit->m_pattern.back()};
        edit->m_pattern.pop_back();
        edit->m_before = add.before.transform([](const QString &name) { return name.toUtf8(); });
    }
    return edit;
}

FieldEdit::Parsed FieldEdit::of(const step::Remove &remove)
{
    if (remove.place.isEmpty())
        return badPlace(ChangeError::Code::RemovesWholePayload);
    return parse(Kind::Remove, remove.place, std::nullopt, remove.only);
}

FieldEdit::Parsed FieldEdit::of(const step::Move &move)
{
    Parsed edit = parse(Kind::Move, move.place, QByteArray("{}"), std::nullopt);
    auto to = pointerpath::parse(move.to.toUtf8());
    if (!edit || !to || !move.to.isValidUtf16())
        return badPlace(ChangeError::Code::BadPointer);
    if (move.place == move.to)
        return badPlace(move.place.isEmpty() ? ChangeError::Code::BadField : ChangeError::Code::MovesIntoItself);
    const auto [restOfFrom, restOfTo] = std::ranges::mismatch(edit->m_pattern, *to);
    edit->m_destination = move.to;
    edit->m_from.assign(restOfFrom, edit->m_pattern.end());
    edit->m_to.assign(restOfTo, to->end());
    edit->m_pattern.erase(restOfFrom, edit->m_pattern.end());
    if (const QByteArray all("*"); std::ranges::contains(edit->m_from, all) || std::ranges::contains(edit->m_to, all))
        return badPlace(ChangeError::Code::BadWildcard);
    return edit;
}

std::expected<int, Refusal> FieldEdit::apply(JsonEdit &document) const
{
    return Runner(*this, document).run();
}

} // namespace dlo
