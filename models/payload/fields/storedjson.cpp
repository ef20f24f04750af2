// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/storedjson.h"

#include "payload/fields/jsondecimal.h"
#include "payload/fields/jsonequal.h"
#include "base/json/jsonprecision.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/jsonsplice.h"

#include <QSet>

#include <algorithm>
#include <cmath>
#include <ranges>

namespace dlo {

namespace {

//! Of equal names, the last.
QHash<QByteArray, JsonIndex::Token> valuesByName(const JsonIndex &json, JsonIndex::Token object)
{
    QHash<QByteArray, JsonIndex::Token> values;
    json.forEach(object, [&](auto name, auto value) {
        values.insert(exactstring::unescape(json.token(name)), value);
        return true;
    });
    return values;
}

//! A parser that does not round correctly is off by a few units in the last place.
bool isSameDouble(QByteArrayView one, QByteArrayView other)
{
    return std::abs(one.toDouble() - other.toDouble()) <= std::abs(one.toDouble()) * 1e-14 + 1e-300;
}

} // namespace

//! One call of withEdit(). Its recursion follows the listing, whose depth is limited.
class StoredJson::Writer
{
public:
    Writer(const StoredJson &json, const JsonIndex &edited)
        : m_json(json)
        , m_listed(json.m_listed)
        , m_stored(json.m_stored)
        , m_edited(edited)
    {
        for (Token token = 0; token < edited.count(); ++token) {
            if (edited.kind(token) == JsonTokenKind::Number)
                ++m_editedNumbers[edited.token(token)];
        }
        for (const Token listed : json.m_rounded | std::views::keys) {
            if (mayHaveRoundedNumbers(m_listed.token(listed)))
                m_longNumbers.insert(m_listed.token(listed).toDouble(), listed);
        }
    }

    std::optional<QByteArray> run()
    {
        write(0, 0, 0);
        return m_isAmbiguous ? std::nullopt : std::optional(m_out);
    }

private:
    //! A script that reads a rounded number writes it back in its own way, such as 2.5e19 with all its zeros.
    [[nodiscard]] bool respells(Token edited, Token listed) const
    {
        return m_edited.kind(edited) == JsonTokenKind::Number && m_json.m_rounded.contains(listed)
            && std::is_eq(jsondecimal::compare(m_edited.token(edited), m_listed.token(listed)));
    }

    [[nodiscard]] QByteArrayView asListed(Token edited) const
    {
        const auto listed = m_longNumbers.constFind(m_edited.token(edited).toDouble());
        return listed != m_longNumbers.cend() && respells(edited, *listed) ? m_listed.token(*listed)
                                                                           : m_edited.token(edited);
    }

    void write(Token edited, Token listed, Token stored)
    {
        if (m_edited.value(edited) == m_listed.value(listed) || respells(edited, listed))
            m_out += m_stored.value(stored);
        else if (m_edited.isObject(edited) && m_listed.isObject(listed))
            writeObject(edited, listed, stored);
        else if (m_edited.isArray(edited) && m_listed.isArray(listed))
            writeArray(edited, listed, stored);
        else
            writeNew(edited, m_edited.last(edited));
    }

    void writeObject(Token edited, Token listed, Token stored)
    {
        const auto editedValues = valuesByName(m_edited, edited);
        const auto listedValues = valuesByName(m_listed, listed);
        const auto storedValues = valuesByName(m_stored, stored);
        m_out += '{';
        const qsizetype empty = m_out.size();
        m_stored.forEach(stored, [&](Token name, Token value) {
            const QByteArray key = exactstring::unescape(m_stored.token(name));
            if (!editedValues.contains(key))
                return true;
            const qsizetype from = m_out.size() == empty ? m_stored.end(name - 1) : m_stored.end(name - 2);
            m_out += m_stored.text().sliced(from, m_stored.begin(value) - from);
            if (storedValues[key] == value)
                write(editedValues[key], listedValues[key], value);
            else
                m_out += m_stored.value(value);
            return true;
        });
        m_edited.forEach(edited, [&](Token name, Token value) {
            if (listedValues.contains(exactstring::unescape(m_edited.token(name))))
                return true;
            m_out += m_out.size() == empty ? "" : ",";
            writeNew(name, m_edited.last(value));
            return true;
        });
        m_out.append(m_stored.gap(m_stored.last(stored))).append('}');
    }

    //! Different numbers that are listed alike. Once elements may have moved, nothing shows which is which.
    [[nodiscard]] bool hasLookalikes(Token array) const
    {
        QSet<QByteArrayView> seen;
        for (Token token = array; token < m_listed.last(array); ++token) {
            const QByteArrayView text = m_listed.token(token);
            if (m_listed.kind(token) != JsonTokenKind::Number || !m_json.m_numbers.value(text.toByteArray()).differ)
                continue;
            if (seen.contains(text))
                return true;
            seen.insert(text);
        }
        return false;
    }

    //! If the length has changed, only the unchanged elements at either end have a counterpart.
    void writeArray(Token edited, Token listed, Token stored)
    {
        m_isAmbiguous
            = m_isAmbiguous || (hasLookalikes(listed) && !jsonequal::tokensAreSame(m_edited, edited, m_listed, listed));
        const auto now = m_edited.values(edited);
        const auto before = m_listed.values(listed);
        const auto exact = m_stored.values(stored);
        const auto isSame = [this](Token a, Token b) { return jsonequal::tokensAreSame(m_edited, a, m_listed, b); };
        const auto head = now.size() == before.size()
            ? now.size()
            : std::size_t(std::ranges::mismatch(now, before, isSame).in1 - now.begin());
        std::size_t tail = 0;
        while (head + tail < std::min(now.size(), before.size())
               && isSame(now[now.size() - 1 - tail], before[before.size() - 1 - tail]))
            ++tail;
        m_out += '[';
        for (std::size_t index = 0; index < now.size(); ++index) {
            m_out += index == 0 ? "" : ",";
            if (index >= head && index + tail < now.size()) {
                writeNew(now[index], m_edited.last(now[index]));
                continue;
            }
            const std::size_t old = index < head ? index : index + before.size() - now.size();
            m_out += m_stored.gap(exact[old]);
            write(now[index], before[old], exact[old]);
        }
        m_out.append(m_stored.gap(m_stored.last(stored))).append(']');
    }

    void writeNew(Token first, Token last)
    {
        for (Token token = first; token <= last; ++token) {
            if (token != first)
                m_out += m_edited.gap(token);
            const QByteArrayView text = asListed(token);
            const Numbers listed = m_json.m_numbers.value(text.toByteArray());
            // A further short number was typed, and only happens to equal a listed one.
            const bool isMoved
                = listed.count > 0 && (m_editedNumbers[text] <= listed.count || mayHaveRoundedNumbers(text));
            m_isAmbiguous = m_isAmbiguous || (isMoved && listed.differ);
            m_out += isMoved ? m_stored.token(listed.stored) : text;
        }
    }

    const StoredJson &m_json;
    const JsonIndex &m_listed;
    const JsonIndex &m_stored;
    const JsonIndex &m_edited;
    QHash<QByteArrayView, int> m_editedNumbers;
    QHash<double, Token> m_longNumbers; //!< of the listing, if it has rounded them
    QByteArray m_out;
    bool m_isAmbiguous = false;
};

StoredJson::StoredJson(JsonIndex listed, JsonIndex stored)
    : m_listed(std::move(listed))
    , m_stored(std::move(stored))
{ }

std::optional<StoredJson> StoredJson::of(const QByteArray &listed, const QByteArray &stored)
{
    constexpr int deepestListing = 128;
    auto listedIndex = JsonIndex::of(listed);
    auto storedIndex = JsonIndex::of(stored);
    if (!listedIndex || !storedIndex || listedIndex->depth() > deepestListing)
        return std::nullopt;
    StoredJson json(*std::move(listedIndex), *std::move(storedIndex));
    return json.match(0, 0) ? std::optional(std::move(json)) : std::nullopt;
}

bool StoredJson::match(Token listed, Token stored)
{
    if (m_listed.kind(listed) != m_stored.kind(stored))
        return false;
    if (m_listed.isObject(listed)) {
        const auto listedValues = valuesByName(m_listed, listed);
        const auto storedValues = valuesByName(m_stored, stored);
        return listedValues.size() == storedValues.size()
            && std::ranges::all_of(listedValues.keys(), [&](const QByteArray &key) {
                   return storedValues.contains(key) && match(listedValues[key], storedValues[key]);
               });
    }
    if (m_listed.isArray(listed)) {
        return std::ranges::equal(m_listed.values(listed), m_stored.values(stored),
                                  [this](Token one, Token other) { return match(one, other); });
    }
    const QByteArrayView text = m_listed.token(listed);
    const QByteArrayView exact = m_stored.token(stored);
    const bool isNumber = m_listed.kind(listed) == JsonTokenKind::Number;
    m_listsNumbersVerbatim = m_listsNumbersVerbatim && (!isNumber || text == exact);
    if (!isNumber || !hasInexactNumbers(text))
        return jsonequal::scalarsAreEqual(text, exact);
    Numbers &alike = m_numbers[text.toByteArray()];
    if (alike.count++ == 0)
        alike.stored = stored;
    alike.differ = alike.differ || std::is_neq(jsondecimal::compare(m_stored.token(alike.stored), exact));
    if (std::is_neq(jsondecimal::compare(text, exact)))
        m_rounded.emplace(listed, stored);
    return isSameDouble(text, exact);
}

QByteArray StoredJson::listedExactly() const
{
    Splices exact;
    for (const auto &[rounded, stored] : m_rounded)
        exact.emplace(rounded, m_stored.token(stored).toByteArray());
    return spliced(m_listed, exact);
}

std::optional<QByteArray> StoredJson::withEdit(const QByteArray &edited) const
{
    if (m_listed.text() == m_stored.text())
        return edited;
    const auto index = JsonIndex::of(edited);
    return index ? Writer(*this, *index).run() : std::nullopt;
}

} // namespace dlo
