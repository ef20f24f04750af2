// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/changedpaths.h"

#include "payload/fields/decodedmessage.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/jsonequal.h"

#include <QHash>

namespace dlo {

namespace {

class PathComparison
{
public:
    using Token = JsonIndex::Token;

    PathComparison(const JsonIndex &before, const JsonIndex &after)
        : m_before(before)
        , m_after(after)
    {
        compare(0, 0);
    }

    [[nodiscard]] const QByteArrayList &paths() const { return m_paths; }

private:
    static constexpr qsizetype mostPaths = 50;
    static constexpr qsizetype longestPath = 200; //!< bytes, which also bounds the recursion

    void compare(Token from, Token to)
    {
        if (m_paths.size() >= mostPaths || m_before.value(from) == m_after.value(to))
            return;
        const bool mayDescend = m_path.size() < longestPath;
        if (mayDescend && m_before.isObject(from) && m_after.isObject(to))
            compareMembers(from, to);
        else if (mayDescend && m_before.isArray(from) && m_after.isArray(to))
            compareElements(from, to);
        else if (!m_before.isString(from) || !jsonequal::scalarsAreEqual(m_before.token(from), m_after.token(to)))
            note();
    }

    void compareMembers(Token from, Token to)
    {
        // Most changes keep the members in their order, which needs no lookup.
        Token left = from + 1;
        Token right = to + 1;
        while (left < m_before.last(from) && right < m_after.last(to) && m_before.token(left) == m_after.token(right)) {
            if (m_before.value(left + 2) != m_after.value(right + 2))
                inMember(m_after.token(right), [&] { compare(left + 2, right + 2); });
            left = m_before.last(left + 2) + 2;
            right = m_after.last(right + 2) + 2;
        }
        QHash<QByteArray, Token> rest;
        for (; left < m_before.last(from); left = m_before.last(left + 2) + 2)
            rest.insert(exactstring::unescape(m_before.token(left)), left);
        for (; right < m_after.last(to); right = m_after.last(right + 2) + 2) {
            const Token earlier = rest.take(exactstring::unescape(m_after.token(right)));
            inMember(m_after.token(right), [&] { earlier == 0 ? note() : compare(earlier + 2, right + 2); });
        }
        for (const Token removed : std::as_const(rest))
            inMember(m_before.token(removed), [this] { note(); });
    }

    void compareElements(Token from, Token to)
    {
        const std::vector<Token> left = m_before.values(from);
        const std::vector<Token> right = m_after.values(to);
        if (left.size() != right.size()) {
            note();
            return;
        }
        m_path += "/*";
        for (size_t at = 0; at < left.size(); ++at)
            compare(left[at], right[at]);
        m_path.chop(2);
    }

    template <typename Visit>
    void inMember(QByteArrayView name, Visit visit)
    {
        const qsizetype size = m_path.size();
        m_path += '/';
        for (const char c : exactstring::unescape(name))
            m_path += c == '~' ? QByteArrayView("~0") : c == '/' ? QByteArrayView("~1") : QByteArrayView(&c, 1);
        visit();
        m_path.truncate(size);
    }

    void note()
    {
        if (const QByteArray path = m_path.left(longestPath); m_paths.size() < mostPaths && !m_paths.contains(path))
            m_paths += path;
    }

    const JsonIndex &m_before;
    const JsonIndex &m_after;
    QByteArray m_path;
    QByteArrayList m_paths;
};

QByteArrayList pathsBetween(const QByteArray &before, const QByteArray &after)
{
    const auto left = JsonIndex::of(before);
    const auto right = JsonIndex::of(after);
    return left && right ? PathComparison(*left, *right).paths() : QByteArrayList{QByteArray()};
}

} // namespace

QByteArrayList changedPaths(const QByteArray &before, const QByteArray &after, const SchemaContext &schemas)
{
    const auto left = DecodedMessage::of(before, schemas);
    if (left && left->text() != before) {
        const auto right = DecodedMessage::of(after, schemas);
        if (right && left->text() != right->text())
            return pathsBetween(left->text(), right->text());
    }
    return pathsBetween(before, after);
}

} // namespace dlo
