// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/editdifference.h"

#include "payload/fields/jsonequal.h"
#include "payload/fields/plainwords.h"
#include "base/json/jsonpointer.h"

#include <QHash>
#include <QSet>

namespace dlo {

namespace {

class DifferenceWalk
{
public:
    DifferenceWalk(const JsonIndex &before, const JsonIndex &after, size_t limit)
        : m_before(before)
        , m_after(after)
        , m_limit(limit)
    { }

    std::optional<std::vector<EditDifference>> run()
    {
        compare({}, 0, 0, 0);
        return m_isClear ? std::optional(m_found) : std::nullopt;
    }

private:
    using Token = JsonIndex::Token;
    using Kind = EditDifference::Kind;
    static constexpr int deepest = 64;

    //! An element is named by its index.
    struct Children
    {
        QStringList names = {};
        QHash<QString, Token> values = {};
    };

    static QByteArray compact(const JsonIndex &document, Token value)
    {
        return jsontext::minify(document.value(value)).value_or(QByteArray());
    }

    Children childrenOf(const JsonIndex &document, Token container)
    {
        Children children;
        document.forEach(container, [&](Token name, Token value) {
            children.names
                += name == value ? QString::number(children.names.size()) : textOfValue(document.token(name));
            children.values.insert(children.names.constLast(), value);
            return true;
        });
        m_isClear = m_isClear && children.values.size() == children.names.size();
        return children;
    }

    [[nodiscard]] bool isRearranged(const Children &before, const Children &after) const
    {
        if (before.names.size() != after.names.size())
            return true;
        QSet<QByteArray> left;
        QSet<QByteArray> arrived;
        for (const QString &index : before.names) {
            if (!jsonequal::tokensAreSame(m_before, before.values[index], m_after, after.values[index])) {
                left += compact(m_before, before.values[index]);
                arrived += compact(m_after, after.values[index]);
            }
        }
        return left.intersects(arrived);
    }

    void listUnmatched(Kind kind, const QString &pointer, const Children &own, const Children &other)
    {
        const auto isShared = [&other](const QString &name) { return other.values.contains(name); };
        for (auto name = own.names.begin(); name != own.names.end() && m_found.size() < m_limit; ++name) {
            if (isShared(*name))
                continue;
            EditDifference &difference = m_found.emplace_back(EditDifference{kind, pointer + jsonpointer::step(*name)});
            if (kind == Kind::Added)
                difference.after = compact(m_after, own.values[*name]);
            else
                difference.before = compact(m_before, own.values[*name]);
            if (const auto next = std::find_if(name, own.names.end(), isShared); next != own.names.end())
                difference.next = *next;
        }
    }

    void compare(const QString &pointer, Token before, Token after, int depth)
    {
        m_isClear = m_isClear && depth <= deepest;
        if (!m_isClear || m_found.size() >= m_limit || jsonequal::tokensAreSame(m_before, before, m_after, after))
            return;
        if (m_before.isString(before) && m_after.isString(after)
            && jsonequal::scalarsAreEqual(m_before.token(before), m_after.token(after)))
            return;
        if (m_before.isContainer(before) && m_before.kind(before) == m_after.kind(after)) {
            const Children old = childrenOf(m_before, before);
            const Children edited = childrenOf(m_after, after);
            if (m_before.isObject(before) || !isRearranged(old, edited)) {
                for (const QString &name : old.names) {
                    if (edited.values.contains(name))
                        compare(pointer + jsonpointer::step(name), old.values[name], edited.values[name], depth + 1);
                }
                listUnmatched(Kind::Removed, pointer, old, edited);
                listUnmatched(Kind::Added, pointer, edited, old);
                return;
            }
        }
        m_found.push_back({Kind::Changed, pointer, compact(m_before, before), compact(m_after, after)});
    }

    const JsonIndex &m_before;
    const JsonIndex &m_after;
    size_t m_limit;
    bool m_isClear = true;
    std::vector<EditDifference> m_found;
};

} // namespace

std::optional<std::vector<EditDifference>> differencesBetween(const JsonIndex &before, const JsonIndex &after,
                                                              size_t limit)
{
    return DifferenceWalk(before, after, limit).run();
}

} // namespace dlo
