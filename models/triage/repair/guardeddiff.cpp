// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/guardeddiff.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/jsonequal.h"
#include "payload/fields/maskmarker.h"
#include "base/json/jsonpointer.h"
#include "payload/document/sequencediff.h"

#include <algorithm>
#include <map>
#include <unordered_set>

namespace dlo {

namespace {

//! Paths are JSON Pointers in the bytes of exactstring.
class GuardedDiff
{
public:
    GuardedDiff(const JsonIndex &before, const JsonIndex &after)
        : m_before(before)
        , m_after(after)
    { }

    std::expected<QByteArray, NoFix> run()
    {
        compare({}, 0, 0, 0);
        copyMaskedValues();
        if (m_failure) {
            return std::unexpected(*m_failure);
        }
        if (m_patch.isEmpty()) {
            return std::unexpected(NoFix::FormattingOnly);
        }
        return QByteArray("[\n" + m_patch + "\n]");
    }

private:
    using Token = JsonIndex::Token;
    static constexpr int deepest = 200; // levels above an edit; bounds the recursion
    static constexpr int mostArrayEdits = 2'000;

    struct Member
    {
        QByteArray name;
        Token value;
    };
    struct Object
    {
        std::vector<Member> members = {};
        std::map<QByteArray, std::vector<Token>> values = {}; //!< by name; several for a duplicate name
    };
    struct Array
    {
        std::vector<Token> elements = {};
        std::vector<std::uint64_t> hashes = {};
    };

    static QByteArray pathOf(const QByteArray &parent, const QByteArray &name)
    {
        return parent + jsonpointer::step(QString::fromLatin1(name)).toLatin1(); // Latin-1 keeps any bytes
    }

    static QByteArray pathOf(const QByteArray &parent, size_t index)
    {
        return parent + '/' + QByteArray::number(qulonglong(index));
    }

    static QByteArray minified(const JsonIndex &index, Token value)
    {
        QByteArray text;
        for (Token token = value; token <= index.last(value); ++token) {
            text += index.token(token);
        }
        return text;
    }

    static Object objectAt(const JsonIndex &index, Token object)
    {
        Object result;
        index.forEach(object, [&](Token name, Token value) {
            result.members.push_back({.name = exactstring::unescape(index.token(name)), .value = value});
            result.values[result.members.back().name].push_back(value);
            return true;
        });
        return result;
    }

    static Array arrayAt(const JsonIndex &index, Token array)
    {
        Array result;
        index.forEach(array, [&](Token /*name*/, Token value) {
            result.elements.push_back(value);
            result.hashes.push_back(qHash(minified(index, value)));
            return true;
        });
        return result;
    }

    //! \a rest: further members of the operation, each with its leading comma.
    void write(const char *operation, const QByteArray &path, const QByteArray &rest = {})
    {
        if (m_failure) {
            return;
        }
        m_patch += m_patch.isEmpty() ? "  " : ",\n  ";
        m_patch
            += "{\"op\": " + exactstring::quoted(operation) + ", \"path\": " + exactstring::quoted(path) + rest + '}';
        if (m_patch.size() > Change::maxSpecification) {
            m_failure = NoFix::TooLarge;
        }
    }

    static bool hasMarker(const JsonIndex &index, Token value)
    {
        return index.value(value).contains(maskmarker::bytes);
    }

    static bool isWithin(const QByteArray &path, const QByteArray &parent)
    {
        return path == parent || path.startsWith(QByteArray(parent + '/'));
    }

    //! A masked value is written as null, and copied there in the end.
    [[nodiscard]] QByteArray newValue(Token value)
    {
        QByteArray text = ", \"value\": ";
        for (Token token = value; token <= m_after.last(value); ++token) {
            const bool isMasked = m_after.isString(token) && !m_after.isName(token) && hasMarker(m_after, token);
            text += isMasked ? QByteArrayView("null") : m_after.token(token);
            if (isMasked)
                m_copies.push_back(token);
        }
        return text;
    }

    void require(const QByteArray &path, Token value)
    {
        if (!hasMarker(m_before, value))
            return write("test", path, ", \"value\": " + minified(m_before, value));
        if (!m_before.isContainer(value))
            return;
        size_t index = 0;
        m_before.forEach(value, [&](Token name, Token child) {
            require(name == child ? pathOf(path, index++) : pathOf(path, exactstring::unescape(m_before.token(name))),
                    child);
            return true;
        });
    }

    void remove(const QByteArray &path, Token value)
    {
        require(path, value);
        write("remove", path);
    }

    void rename(const QByteArray &from, const QByteArray &to)
    {
        write("rename", to, ", \"from\": " + exactstring::quoted(from));
        m_renamed.emplace_back(from, to);
    }

    void replace(const QByteArray &path, Token before, Token after)
    {
        if (!hasMarker(m_before, before)) {
            require(path, before);
        } else if (!hasMarker(m_after, after) && !m_after.isNull(after)) {
            m_failure = NoFix::MaskedValue; // it would give every message the same value
        } else if (!m_after.isNull(after)) { // the old value is put aside, because it may be copied
            const QByteArray aside = path + " (old)";
            const QByteArray name = exactstring::unescape(
                before > 1 && m_before.isName(before - 2) ? m_before.token(before - 2) : "\"\"");
            rename(path, aside);
            write("create", path,
                  newValue(after) + ", \"before\": " + exactstring::quoted(QByteArray(name + " (old)")));
            m_removedLast.push_back(aside);
            return;
        }
        write("replace", path, newValue(after));
    }

    //! Where the masked text \a copy of the edit is after the other operations. Empty unless that is one place.
    [[nodiscard]] QByteArray sourceOf(Token copy) const
    {
        QByteArrayList places;
        for (Token token = 0; token < m_before.count() && places.size() < 2; ++token) {
            if (m_before.token(token) == m_after.token(copy) && !m_before.isName(token))
                places += m_before.pointerOf(token).toUtf8();
        }
        QByteArray path = places.size() == 1 ? places.constFirst() : QByteArray();
        const auto renamed
            = std::ranges::find_if(m_renamed, [&path](const auto &each) { return isWithin(path, each.first); });
        return renamed == m_renamed.end() ? path : path.replace(0, renamed->first.size(), renamed->second);
    }

    void copyMaskedValues()
    {
        for (const Token copy : m_copies) {
            const QByteArray source = m_failure ? QByteArray() : sourceOf(copy);
            if (source.isEmpty()) {
                m_failure = m_failure.value_or(NoFix::MaskedValue);
                return;
            }
            const QByteArray target = m_after.pointerOf(copy).toUtf8();
            if (m_after.kind(copy - 1) != JsonTokenKind::Colon) // in an array, "copy" inserts
                write("remove", target);
            write("copy", target, ", \"from\": " + exactstring::quoted(source));
        }
        for (const QByteArray &path : m_removedLast)
            write("remove", path);
        if (!m_failure && m_patch.contains(maskmarker::bytes)) // in a name
            m_failure = NoFix::MaskedValue;
    }

    [[nodiscard]] bool same(Token before, Token after) const
    {
        return jsonequal::tokensAreSame(m_before, before, m_after, after);
    }

    // NOLINTBEGIN(misc-no-recursion): at most `deepest` levels
    void compare(const QByteArray &path, Token before, Token after, int depth)
    {
        if (m_failure || same(before, after)) {
            return;
        }
        if (depth > deepest) {
            m_failure = NoFix::TooLarge;
        } else if (m_before.isObject(before) && m_after.isObject(after)) {
            compareObjects(path, objectAt(m_before, before), objectAt(m_after, after), depth + 1);
        } else if (m_before.isArray(before) && m_after.isArray(after)) {
            compareArrays(path, before, after, depth + 1);
        } else {
            replace(path, before, after);
        }
    }

    //! No pointer can address one of two members of the same name, so they must be as they were.
    [[nodiscard]] bool duplicatesAreUntouched(const Object &before, const Object &after) const
    {
        const auto isUntouched = [&](const auto &entry) {
            const auto &[name, values] = entry;
            if (values.size() == 1) {
                return true;
            }
            const auto old = before.values.find(name);
            const auto edited = after.values.find(name);
            return old != before.values.end() && edited != after.values.end()
                && std::ranges::equal(old->second, edited->second, [&](Token a, Token b) { return same(a, b); });
        };
        return std::ranges::all_of(before.values, isUntouched) && std::ranges::all_of(after.values, isUntouched);
    }

    /*! Old names to new names. A removed and an added member are one renamed member when they have the same value and
       follow the same unchanged name, and no other pair does. */
    [[nodiscard]] std::map<QByteArray, QByteArray> renamesOf(const Object &before, const Object &after) const
    {
        using Candidates = std::map<std::pair<std::optional<QByteArray>, QByteArray>, std::vector<QByteArray>>;
        const auto candidatesOf = [](const JsonIndex &index, const Object &object, const Object &other) {
            Candidates candidates;
            std::optional<QByteArray> follows;
            for (const auto &[name, value] : object.members) {
                if (other.values.contains(name)) {
                    follows = name;
                } else {
                    candidates[{follows, minified(index, value)}].push_back(name);
                }
            }
            return candidates;
        };
        const auto added = candidatesOf(m_after, after, before);
        std::map<QByteArray, QByteArray> renames;
        for (const auto &[key, names] : candidatesOf(m_before, before, after)) {
            const auto match = added.find(key);
            if (match != added.end() && names.size() == 1 && match->second.size() == 1) {
                renames.emplace(names.front(), match->second.front());
            }
        }
        return renames;
    }

    void compareObjects(const QByteArray &path, const Object &before, const Object &after, int depth)
    {
        if (!duplicatesAreUntouched(before, after)) {
            m_failure = NoFix::DuplicateName;
            return;
        }
        const auto renames = renamesOf(before, after);
        std::unordered_set<QByteArray> present; // new names that the operations so far leave in the object
        for (const auto &[name, value] : before.members) {
            const auto kept = after.values.find(name);
            const auto renamed = renames.find(name);
            if (kept != after.values.end()) {
                present.insert(name);
                if (kept->second.size() == 1) {
                    compare(pathOf(path, name), value, kept->second.front(), depth);
                }
            } else if (renamed != renames.end()) {
                present.insert(renamed->second);
                rename(pathOf(path, name), pathOf(path, renamed->second));
            } else if (hasMarker(m_before, value)) {
                require(pathOf(path, name), value);
                m_removedLast.push_back(pathOf(path, name));
            } else {
                remove(pathOf(path, name), value);
            }
        }
        const auto isPresent = [&](const Member &member) { return present.contains(member.name); };
        const auto end = after.members.end();
        for (auto member = after.members.begin(); member != end;) {
            const auto next = std::find_if(member, end, isPresent);
            const QByteArray position = next == end ? QByteArray() : ", \"before\": " + exactstring::quoted(next->name);
            for (; member != next; ++member) {
                write("create", pathOf(path, member->name), newValue(member->value) + position);
            }
            member = std::find_if_not(next, end, isPresent);
        }
    }

    //! Comparing moved objects by index would guard only the members in which they differ, and mix up the others.
    [[nodiscard]] bool hasMovedContainers(const Array &before, const Array &after) const
    {
        const std::unordered_set<std::uint64_t> old(before.hashes.begin(), before.hashes.end());
        for (size_t i = 0; i < after.elements.size(); ++i) {
            if (after.hashes[i] != before.hashes[i] && m_after.isContainer(after.elements[i])
                && old.contains(after.hashes[i])) {
                return true;
            }
        }
        return false;
    }

    void compareArrays(const QByteArray &path, Token beforeToken, Token afterToken, int depth)
    {
        const Array before = arrayAt(m_before, beforeToken);
        const Array after = arrayAt(m_after, afterToken);
        if (before.elements.size() == after.elements.size() && !hasMovedContainers(before, after)) {
            compareElements(path, 0, before.elements, after.elements, depth);
            return;
        }
        const auto origins = matchSequences(before.hashes, after.hashes, mostArrayEdits);
        if (!origins) {
            m_failure = NoFix::TooLarge;
            return;
        }
        // A removed element is its own guard. The position of a new one means something only in this very array.
        if (std::ranges::contains(*origins, -1)) {
            require(path, beforeToken);
        }
        // The runs between unchanged elements, last first, so that every index is one of the original array.
        size_t beforeEnd = before.elements.size();
        size_t afterEnd = after.elements.size();
        for (size_t afterBegin = afterEnd + 1; afterBegin-- > 0;) {
            if (afterBegin > 0 && (*origins)[afterBegin - 1] < 0) {
                continue;
            }
            const size_t beforeBegin = afterBegin > 0 ? size_t((*origins)[afterBegin - 1]) + 1 : 0;
            compareElements(path, beforeBegin, std::span(before.elements).first(beforeEnd).subspan(beforeBegin),
                            std::span(after.elements).first(afterEnd).subspan(afterBegin), depth);
            if (afterBegin > 0) {
                beforeEnd = beforeBegin - 1;
                afterEnd = afterBegin - 1;
            }
        }
    }

    //! \a before begins at index \a first of the array.
    void compareElements(const QByteArray &path, size_t first, std::span<const Token> before,
                         std::span<const Token> after, int depth)
    {
        const size_t paired = std::min(before.size(), after.size());
        for (size_t i = 0; i < paired; ++i) {
            compare(pathOf(path, first + i), before[i], after[i], depth);
        }
        for (size_t i = before.size(); i-- > paired;) {
            remove(pathOf(path, first + i), before[i]);
        }
        for (size_t i = paired; i < after.size(); ++i) {
            write("add", pathOf(path, first + i), newValue(after[i]));
        }
    }
    // NOLINTEND(misc-no-recursion)

    const JsonIndex &m_before;
    const JsonIndex &m_after;
    std::vector<Token> m_copies; //!< masked values in m_after
    std::vector<std::pair<QByteArray, QByteArray>> m_renamed;
    std::vector<QByteArray> m_removedLast; //!< with masked values, which may have to be copied first
    QByteArray m_patch;
    std::optional<NoFix> m_failure;
};

} // namespace

std::expected<QByteArray, NoFix> guardedDiff(const JsonIndex &before, const JsonIndex &after)
{
    return GuardedDiff(before, after).run();
}

} // namespace dlo
