// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/jsonpatch.h"

#include "payload/fields/exactstring.h"
#include "payload/fix/specificationtext.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

static bool hasMemberNamed(const JsonIndex &index, JsonIndex::Token object, QByteArrayView name)
{
    return std::ranges::any_of(
        index.values(object), [&](JsonIndex::Token value) { return exactstring::means(index.token(value - 2), name); });
}

//! Reads one operation after the other.
class JsonPatch::Reader
{
public:
    explicit Reader(const JsonIndex &index)
        : m_index(index)
    { }

    std::expected<std::vector<Operation>, ChangeError> run()
    {
        using Code = ChangeError::Code;
        if (!m_index.isArray(0)) {
            const bool isMergePatch = m_index.isObject(0) && !looksLikeOperation(m_index, 0);
            return std::unexpected(error(isMergePatch ? Code::MergePatchAsJsonPatch : Code::NotAnArray, 0));
        }
        std::vector<Operation> result;
        m_index.forEach(0, [&](Token /*name*/, Token value) {
            m_number = int(result.size());
            if (result.size() == maxOperations) {
                m_error = error(Code::TooManyOperations, value);
            } else if (!m_index.isObject(value)) {
                m_error = error(Code::OperationNotObject, value);
            } else {
                result.push_back(operation(value));
            }
            return !m_error;
        });
        if (m_error) {
            return std::unexpected(*m_error);
        }
        return result;
    }

private:
    using Token = JsonIndex::Token;

    [[nodiscard]] ChangeError error(ChangeError::Code code, Token at, const QString &detail = {}) const
    {
        return {.code = code, .offset = m_index.begin(at), .operation = m_number, .detail = detail};
    }

    //! The first fault counts.
    void fail(ChangeError::Code code, Token at, const QString &detail = {})
    {
        if (!m_error) {
            m_error = error(code, at, detail);
        }
    }

    //! Nothing when it is missing, which is a fault.
    std::optional<Token> member(Token object, QLatin1StringView name)
    {
        std::optional<Token> result;
        m_index.forEach(object, [&](Token at, Token value) {
            if (exactstring::means(m_index.token(at), QByteArrayView(name.data(), name.size()))) {
                if (result) {
                    fail(ChangeError::Code::DuplicateMember, at, name);
                }
                result = value;
            }
            return true;
        });
        if (!result) {
            fail(ChangeError::Code::MissingMember, object, name);
        }
        return result;
    }

    //! Nothing when it is missing or no string.
    std::optional<Token> text(Token object, QLatin1StringView name)
    {
        const auto value = member(object, name);
        if (value && !m_index.isString(*value)) {
            fail(ChangeError::Code::WrongType, *value, name);
            return std::nullopt;
        }
        return value;
    }

    pointerpath::Segments pointer(Token object, QLatin1StringView name)
    {
        const auto value = text(object, name);
        if (!value) {
            return {};
        }
        auto result = pointerpath::parse(exactstring::unescape(m_index.token(*value)));
        if (!result) {
            fail(ChangeError::Code::BadPointer, *value, name);
            return {};
        }
        return std::move(*result);
    }

    std::optional<QByteArray> optionalText(Token object, QLatin1StringView name)
    {
        const auto value = hasMemberNamed(m_index, object, QByteArrayView(name)) ? text(object, name) : std::nullopt;
        return value.transform([&](Token token) { return exactstring::unescape(m_index.token(token)); });
    }

    static bool areSiblings(std::span<const QByteArray> a, std::span<const QByteArray> b)
    {
        return !a.empty() && a.size() == b.size() && pointerpath::isInside(a, b.first(b.size() - 1));
    }

    std::optional<Kind> kind(Token object)
    {
        const auto value = text(object, "op"_L1);
        if (!value) {
            return std::nullopt;
        }
        static constexpr std::array<std::pair<const char *, Kind>, 8> names{{{"add", Kind::Add},
                                                                             {"remove", Kind::Remove},
                                                                             {"replace", Kind::Replace},
                                                                             {"move", Kind::Move},
                                                                             {"copy", Kind::Copy},
                                                                             {"test", Kind::Test},
                                                                             {"create", Kind::Create},
                                                                             {"rename", Kind::Rename}}};
        for (const auto &[name, kind] : names) {
            if (exactstring::means(m_index.token(*value), name)) {
                return kind;
            }
        }
        fail(ChangeError::Code::UnknownOperation, *value);
        return std::nullopt;
    }

    Operation operation(Token object)
    {
        Operation result{.offset = m_index.begin(object)};
        const auto kindOfIt = kind(object);
        if (!kindOfIt) {
            return result;
        }
        result.kind = *kindOfIt;
        result.path = pointer(object, "path"_L1);
        if (result.kind == Kind::Move || result.kind == Kind::Copy || result.kind == Kind::Rename) {
            result.from = pointer(object, "from"_L1);
        } else if (result.kind != Kind::Remove) {
            if (const auto value = member(object, "value"_L1); value && !m_error) {
                result.value = *JsonIndex::of(m_index.value(*value).toByteArray());
            }
        }
        if (result.kind == Kind::Remove && result.path.empty()) {
            fail(ChangeError::Code::RemovesWholePayload, object);
        }
        if (result.kind == Kind::Move && pointerpath::isInside(result.path, result.from)) {
            fail(ChangeError::Code::MovesIntoItself, object);
        }
        if (result.kind == Kind::Rename && !areSiblings(result.path, result.from)) {
            fail(ChangeError::Code::RenamesAcrossObjects, object);
        }
        if (result.kind == Kind::Create) {
            result.before = optionalText(object, "before"_L1);
            if (result.path.empty()) {
                fail(ChangeError::Code::BadPointer, object, "path"_L1);
            }
        }
        return result;
    }

    const JsonIndex &m_index;
    int m_number = -1;
    std::optional<ChangeError> m_error;
};

//! Carries the operations out on one document.
class JsonPatch::Runner
{
public:
    explicit Runner(JsonEdit &document)
        : m_document(document)
    { }

    //! True when something changed.
    JsonEdit::Outcome<bool> run(const Operation &operation)
    {
        m_concerned = operation.path;
        switch (operation.kind) {
        case Kind::Add:
            return at(operation.path).and_then([&](const Target &target) { return add(target, operation.value); });
        case Kind::Remove:
            return m_document.find(operation.path)
                .and_then([&](const Slot &slot) { return m_document.take(slot); })
                .transform([](const auto &) { return true; });
        case Kind::Replace:
            return m_document.find(operation.path).and_then([&](const Slot &slot) {
                return m_document.put(slot, m_document.fit(operation.value, 0, slot));
            });
        case Kind::Move:
        case Kind::Copy:
            return relocate(operation);
        case Kind::Create:
            return create(operation);
        case Kind::Rename:
            return rename(operation);
        case Kind::Test:
            break;
        }
        return test(operation);
    }

    //! Of the operation that was refused.
    [[nodiscard]] const pointerpath::Segments &concerned() const { return m_concerned; }

private:
    using Slot = JsonEdit::Slot;
    using Content = JsonEdit::Content;
    using Code = Refusal::Code;

    //! Where "add" puts a value: over another, or between others.
    struct Target
    {
        Slot slot;
        bool isNew = false;
        QByteArray name = {}; //!< JSON token of a new member
    };

    JsonEdit::Outcome<Target> at(const pointerpath::Segments &path)
    {
        if (path.empty()) {
            return Target{.slot = {}};
        }
        const auto parent = m_document.find(std::span(path).first(path.size() - 1));
        if (!parent) {
            return std::unexpected(parent.error());
        }
        if (m_document.isObject(*parent)) {
            return inObject(*parent, path.back());
        }
        return m_document.isArray(*parent) ? inArray(*parent, path.back()) : std::unexpected(Code::PathNotFound);
    }

    JsonEdit::Outcome<Target> inObject(const Slot &parent, const QByteArray &name)
    {
        const auto found = m_document.member(parent, name);
        if (!found) {
            return std::unexpected(found.error());
        }
        if (*found) {
            return Target{.slot = **found};
        }
        return m_document.endOf(parent).transform(
            [&](const Slot &slot) { return Target{.slot = slot, .isNew = true, .name = exactstring::quoted(name)}; });
    }

    JsonEdit::Outcome<Target> inArray(const Slot &parent, const QByteArray &segment)
    {
        const auto size = m_document.size(parent);
        if (!size) {
            return std::unexpected(size.error());
        }
        const auto index = segment == "-" ? *size : pointerpath::index(segment);
        if (!index || *index > *size) {
            return std::unexpected(Code::PathNotFound);
        }
        return m_document.place(parent, *index).transform([](const Slot &slot) {
            return Target{.slot = slot, .isNew = true};
        });
    }

    JsonEdit::Outcome<bool> add(const Target &target, const JsonIndex &value)
    {
        return place(target, m_document.fit(value, 0, target.slot));
    }

    JsonEdit::Outcome<bool> place(const Target &target, const JsonEdit::Outcome<Content> &content)
    {
        if (!target.isNew) {
            return m_document.put(target.slot, content);
        }
        return m_document.insert(target.slot, target.name, content).transform([] { return true; });
    }

    JsonEdit::Outcome<bool> relocate(const Operation &operation)
    {
        m_concerned = operation.from;
        const auto from = m_document.find(operation.from);
        if (!from) {
            return std::unexpected(from.error());
        }
        if (operation.from == operation.path) {
            return copyToItself(operation);
        }
        const auto content = operation.kind == Kind::Move ? m_document.take(*from) : m_document.copyOf(*from);
        if (!content) {
            return std::unexpected(content.error());
        }
        m_concerned = operation.path;
        const auto target = at(operation.path);
        if (!target) {
            return std::unexpected(target.error());
        }
        return place(*target, m_document.fit(*content, from->depth, target->slot));
    }

    //! An element that is copied to its own place is there twice then; anything else stays as it is.
    JsonEdit::Outcome<bool> copyToItself(const Operation &operation)
    {
        if (operation.kind == Kind::Move) {
            return false;
        }
        const auto target = at(operation.path);
        if (!target) {
            return std::unexpected(target.error());
        }
        if (!target->isNew) {
            return false;
        }
        return place(*target, m_document.copyOf(target->slot));
    }

    //! The object in which \a path, which is not the root, names a member that does not exist yet.
    JsonEdit::Outcome<Slot> objectWithout(const pointerpath::Segments &path)
    {
        const auto parent = m_document.find(std::span(path).first(path.size() - 1));
        if (!parent) {
            return parent;
        }
        if (!m_document.isObject(*parent)) {
            return std::unexpected(Code::PathNotFound);
        }
        const auto found = m_document.member(*parent, path.back());
        if (!found) {
            return std::unexpected(found.error());
        }
        return *found ? std::unexpected(Code::AlreadyExists) : parent;
    }

    JsonEdit::Outcome<bool> create(const Operation &operation)
    {
        const auto parent = objectWithout(operation.path);
        if (!parent) {
            return std::unexpected(parent.error());
        }
        // The position has no meaning in JSON, so a neighbour that is missing or ambiguous is no reason to refuse.
        const auto next
            = operation.before ? m_document.member(*parent, *operation.before).value_or(std::nullopt) : std::nullopt;
        return (next ? *next : m_document.endOf(*parent)).and_then([&](const Slot &slot) {
            return add({.slot = slot, .isNew = true, .name = exactstring::quoted(operation.path.back())},
                       operation.value);
        });
    }

    JsonEdit::Outcome<bool> rename(const Operation &operation)
    {
        if (const auto parent = objectWithout(operation.path); !parent) {
            return std::unexpected(parent.error());
        }
        m_concerned = operation.from;
        return m_document.find(operation.from).transform([&](const Slot &slot) {
            m_document.rename(slot, exactstring::quoted(operation.path.back()));
            return true;
        });
    }

    JsonEdit::Outcome<bool> test(const Operation &operation)
    {
        const auto answer = m_document.find(operation.path).and_then([&](const Slot &slot) {
            return m_document.equals(slot, operation.value, 0);
        });
        if (!answer.value_or(false)) {
            return std::unexpected(answer.error_or(Code::TestFailed));
        }
        return false;
    }

    JsonEdit &m_document;
    pointerpath::Segments m_concerned;
};

std::expected<JsonPatch, ChangeError> JsonPatch::of(const QByteArray &text)
{
    const auto index = specificationtext::read(text, ChangeError::Part::Text);
    if (!index) {
        return std::unexpected(index.error());
    }
    return Reader(*index).run().transform([](std::vector<Operation> &&operations) {
        JsonPatch result;
        result.m_operations = std::move(operations);
        return result;
    });
}

bool JsonPatch::looksLikeOperation(const JsonIndex &index, JsonIndex::Token value)
{
    return index.isObject(value) && hasMemberNamed(index, value, "op");
}

std::optional<ChangeError> JsonPatch::discardsPayloads() const
{
    for (size_t i = 0; i < m_operations.size(); ++i) {
        const auto &operation = m_operations[i];
        if (!operation.path.empty()) {
            continue;
        }
        if (operation.kind == Kind::Test) {
            break; // from here on the patch applies only to the one payload that it names
        }
        if (operation.kind == Kind::Add || operation.kind == Kind::Replace) {
            return ChangeError{
                .code = ChangeError::Code::PatchReplacesPayload, .offset = operation.offset, .operation = int(i)};
        }
    }
    return std::nullopt;
}

std::expected<int, Refusal> JsonPatch::apply(JsonEdit &document) const
{
    Runner runner(document);
    int changed = 0;
    for (size_t i = 0; i < m_operations.size(); ++i) {
        const auto outcome = runner.run(m_operations[i]);
        if (!outcome) {
            return std::unexpected(Refusal{
                .code = outcome.error(), .operation = int(i), .pointer = pointerpath::write(runner.concerned())});
        }
        changed += *outcome ? 1 : 0;
    }
    return changed;
}

} // namespace dlo
