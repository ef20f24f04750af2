// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/violationplace.h"

#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/valuecheck.h"
#include "base/json/jsonpointer.h"
#include "base/json/jsonstring.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

class PlaceFinder
{
    using Token = JsonIndex::Token;
    using Tokens = std::vector<Token>;
    using Path = std::span<const QString>;
    using Rule = Violation::Rule;
    using Fit = valuecheck::Fit;

public:
    PlaceFinder(const Violation &violation, const JsonIndex &document, Indexes indexes)
        : m_violation(violation)
        , m_document(document)
        , m_indexes(indexes)
    { }

    QStringList find() const
    {
        if (m_violation.rule == Rule::Syntax)
            return {};
        if (!m_document.isContainer(0) && m_violation.rule == Rule::Type)
            return {QString()};
        if (!m_violation.path)
            return withoutPath();
        Path path(*m_violation.path);
        if (path.empty()) // or it was cut off
            return m_violation.value && m_document.isContainer(0) ? withoutPath() : QStringList{QString()};
        if (path.size() > longestPath)
            return {};
        if (const QStringList places = namedAtPosition(path.back()); !places.isEmpty())
            return places;
        // Outer names may be those of a method, its argument or the variant of a union.
        for (; !path.empty(); path = path.subspan(1)) {
            if (const QStringList places = along(path); !places.isEmpty())
                return places;
            if (!follow(0, path.first(1)).empty())
                return {};
        }
        // A column or an argument may be named differently from the member.
        const bool hasEvidence = m_violation.value || m_violation.line > 0 || m_violation.rule == Rule::TooLong
            || m_violation.rule == Rule::NulCharacter;
        return hasEvidence ? withoutPath() : QStringList();
    }

    NamedValues named() const
    {
        if (!m_violation.path || m_violation.path->size() > qsizetype(longestPath))
            return {};
        Path path(*m_violation.path);
        if (path.empty())
            return {{QString()}, true};
        for (bool isInBatch = false; !path.empty(); path = path.subspan(1)) {
            const bool isWhole = std::ssize(path) == m_violation.path->size();
            const Tokens values = m_violation.isPathPartial ? followEach(objects(), path) : follow(0, path);
            if (!values.empty())
                return {pointersOf(values), (isWhole || isInBatch) && values.size() <= mostPlaces};
            if (!follow(0, path.first(1)).empty())
                break;
            isInBatch = isInBatch || (!path.front().isEmpty() && path.front().front().isDigit());
        }
        return {};
    }

private:
    static constexpr size_t longestPath = 64;
    static constexpr size_t mostPlaces = 200;

    static QString folded(QString name)
    {
        return name.removeIf([](QChar character) { return !character.isLetterOrNumber(); }).toLower();
    }

    QString textOf(Token token) const { return valuecheck::textOf(m_document, token); }
    Fit fitOf(Token value) const { return valuecheck::fitOf(m_violation, m_document, value); }

    template <typename Predicate>
    Tokens valuesWhere(Predicate accepts) const
    {
        Tokens values;
        for (Token token = 0; token < m_document.count(); ++token) {
            if (m_document.beginsValue(token) && accepts(token))
                values.push_back(token);
        }
        return values;
    }

    bool hasName(Token value, const QString &name) const
    {
        if (value < 2 || !m_document.isName(value - 2))
            return false;
        const QByteArrayView own = jsonstring::content(m_document.token(value - 2));
        const bool isPlain = std::ranges::all_of(own, [](char c) { return uchar(c) < 0x80 && c != '\\'; });
        return isPlain ? QLatin1StringView(own) == name : textOf(value - 2) == name;
    }

    //! The member called \a name, or else the only one that is called so in another naming style.
    std::optional<Token> memberOf(Token object, const QString &name) const
    {
        if (!m_document.isObject(object))
            return std::nullopt;
        Tokens members = m_document.values(object);
        const auto exact = std::ranges::find_if(members, [&](Token value) { return hasName(value, name); });
        if (exact != members.end())
            return *exact;
        std::erase_if(members, [&, wanted = folded(name)](Token value) { return folded(textOf(value - 2)) != wanted; });
        return members.size() == 1 ? std::optional(members.front()) : std::nullopt;
    }

    //! An array for which \a path has no index stands for all its elements.
    Tokens follow(Token from, Path path) const
    {
        if (path.empty())
            return {from};
        if (m_document.isArray(from)) {
            const Tokens elements = m_document.values(from);
            bool isIndex = false;
            const size_t index = path.front().toUInt(&isIndex);
            if (isIndex && m_indexes == Indexes::Any)
                return followEach(elements, path.subspan(1));
            if (isIndex)
                return index < elements.size() ? follow(elements[index], path.subspan(1)) : Tokens();
            return followEach(elements, path);
        }
        QString name;
        for (size_t used = 0; used < path.size(); name += u'.') { // a name may contain dots
            name += path[used++];
            if (const auto member = memberOf(from, name); member && (used == 1 || hasName(*member, name)))
                return follow(*member, path.subspan(used));
        }
        // Pydantic includes the tag of a union.
        const auto isTag = [&](Token value) { return m_document.isString(value) && textOf(value) == path.front(); };
        const bool isLast = &path.front() == &m_violation.path->back();
        if (!isLast && m_document.isObject(from) && std::ranges::any_of(m_document.values(from), isTag))
            return follow(from, path.subspan(1));
        return {};
    }

    Tokens followEach(const Tokens &starts, Path path) const
    {
        Tokens found;
        for (const Token start : starts)
            std::ranges::copy(follow(start, path), std::back_inserter(found));
        return found;
    }

    Tokens objects() const
    {
        return valuesWhere([&](Token value) { return m_document.isObject(value); });
    }

    QStringList pointersOf(const Tokens &values) const
    {
        QStringList pointers;
        for (const Token value : values | std::views::take(mostPlaces))
            pointers += m_document.pointerOf(value);
        return pointers;
    }

    QString fieldOf(Token value) const { return pointerpattern::of(m_document, m_document.pointerOf(value)); }

    bool areOneField(const Tokens &values) const
    {
        if (values.size() < 2)
            return !values.empty();
        const QString field = fieldOf(values.back());
        return std::ranges::all_of(values | std::views::take(mostPlaces),
                                   [&](Token value) { return fieldOf(value) == field; });
    }

    //! The objects that seem to be instances of the class that the error names.
    Tokens owners() const
    {
        const QString owner = folded(m_violation.owner);
        Tokens found;
        const auto isNamedAfterOwner = [&](Token value) {
            if (!m_document.isContainer(value) || value < 2 || !m_document.isName(value - 2))
                return false;
            const QString name = folded(textOf(value - 2));
            return name.size() > 2 && (name.endsWith(owner) || owner.endsWith(name) || (owner + u's').endsWith(name));
        };
        for (const Token value : owner.isEmpty() ? Tokens() : valuesWhere(isNamedAfterOwner))
            std::ranges::copy(m_document.isArray(value) ? m_document.values(value) : Tokens{value},
                              std::back_inserter(found));
        return found;
    }

    //! Those of \a values that fit best, if they are one field.
    QStringList bestOf(const Tokens &values) const
    {
        Tokens best;
        Fit bestFit = Fit::Possible;
        for (const Token value : values) {
            const Fit fit = fitOf(value);
            if (fit > bestFit)
                best.clear();
            if (fit >= bestFit)
                best.push_back(value);
            bestFit = std::max(bestFit, fit);
        }
        const bool isCheckable = m_violation.expected != Violation::Type::Any || !m_violation.allowed.isEmpty();
        return (best.size() == 1 || bestFit > Fit::Possible || isCheckable) && areOneField(best) ? pointersOf(best)
                                                                                                 : QStringList();
    }

    //! Go reports a wrong element of a list of scalars at the list.
    Tokens withRejectedElements(const Tokens &values) const
    {
        const auto actual = m_violation.actual;
        if (m_violation.rule != Rule::Type || actual == Violation::Type::Any)
            return values;
        Tokens result;
        for (const Token value : values) {
            const bool isOuter = m_document.isContainer(value) && fitOf(value) == Fit::No;
            std::ranges::copy(isOuter ? m_document.values(value) : Tokens{value}, std::back_inserter(result));
        }
        return result;
    }

    QStringList along(Path path) const
    {
        const bool isWhole = !m_violation.isPathPartial && std::ssize(path) == m_violation.path->size();
        const bool isMissing = m_violation.rule == Rule::Missing;
        const Tokens direct = follow(0, path);
        QStringList places = bestOf(isWhole ? withRejectedElements(direct) : followEach(owners(), path));
        if (places.isEmpty() && !(isMissing && isWhole))
            places = bestOf(followEach(objects(), path));
        if (!places.isEmpty())
            return places;
        // The validator may be stricter than our own checks.
        if (isWhole && !isMissing && m_violation.rule != Rule::Empty && direct.size() == 1
            && (!m_document.isName(std::max(direct.front(), 2U) - 2) || hasName(direct.front(), path.back())
                || isCodeName(path.back())))
            return pointersOf(direct);

        const Path outer = path.first(path.size() - 1);
        Tokens parents = follow(0, outer);
        if (!isMissing && m_violation.value && parents.size() == 1 && fitOf(parents.front()) == Fit::Exact)
            return pointersOf(parents); // Pydantic appends the alternative of a union
        if (!isMissing && !(isWhole && mayMeanAbsence()))
            return {};
        if (outer.empty() && !isWhole)
            parents = likelyParents(path.back());
        else if (parents.empty())
            parents = followEach(objects(), outer);
        return absentFrom(parents, path.back());
    }

    //! Many validators see a missing member as null, or as a value of the wrong type.
    bool mayMeanAbsence() const
    {
        const Rule rule = m_violation.rule;
        return (rule == Rule::Empty || rule == Rule::Type || rule == Rule::Format || rule == Rule::NotAllowed)
            && (m_violation.actual == Violation::Type::Null
                || (m_violation.actual == Violation::Type::Any && !m_violation.value));
    }

    //! For a missing member of which only the name is known.
    Tokens likelyParents(const QString &name) const
    {
        if (Tokens named = owners(); !named.empty())
            return named;
        if (!valuesWhere([&](Token value) { return textOf(value) == name; }).empty())
            return {}; // the consumer looked up a value of the payload
        Tokens misspelt;
        Tokens lacking;
        QStringList fieldsWithIt;
        const Tokens all = objects();
        for (const Token object : all | std::views::take(mostPlaces)) {
            const auto member = memberOf(object, name);
            if (!member)
                lacking.push_back(object);
            else if (hasName(*member, spellingIn(object, name)))
                fieldsWithIt += fieldOf(object);
            else
                misspelt.push_back(object);
        }
        if (!misspelt.empty())
            return misspelt;
        Tokens siblings = lacking;
        std::erase_if(siblings, [&](Token object) { return !fieldsWithIt.contains(fieldOf(object)); });
        if (!siblings.empty())
            return siblings;
        return std::ranges::contains(lacking, Token(0)) ? Tokens{0} : lacking;
    }

    QStringList absentFrom(Tokens parents, const QString &name) const
    {
        if (parents.size() == 1 && m_document.isArray(parents.front()))
            parents = m_document.values(parents.front());
        std::erase_if(parents, [&](Token parent) {
            const auto member = memberOf(parent, name);
            return !m_document.isObject(parent) || (member && hasName(*member, name));
        });
        if (!areOneField(parents))
            return {};
        QString spelling = spellingIn(parents.front(), name);
        if (const auto member = memberOf(parents.front(), name); member && hasName(*member, spelling))
            spelling = name; // the payload's style is what the consumer rejects
        QStringList pointers = pointersOf(parents);
        for (QString &pointer : pointers)
            pointer += jsonpointer::step(spelling);
        return pointers;
    }

    //! The name of a Go or C# property, or a label.
    static bool isCodeName(const QString &name)
    {
        return !name.isEmpty() && (name.front().isUpper() || name.contains(u' '));
    }

    //! \a name in the naming style of the payload, if it comes from the consumer's code.
    QString spellingIn(Token object, const QString &name) const
    {
        if (!isCodeName(name) || name.contains(u'-'))
            return name;
        const auto misspelt = memberOf(object, name);
        int snake = 0;
        int camel = 0;
        int capitalised = 0;
        for (Token token = 0; token < std::min(m_document.count(), Token(2000)); ++token) {
            const QString other = m_document.isName(token) && misspelt != token + 2 ? textOf(token) : QString();
            if (other.isEmpty())
                continue;
            capitalised += other.front().isUpper() ? 1 : -1;
            snake += other.indexOf(u'_') > 0 ? 1 : 0;
            camel += other.isLower() ? 0 : 1;
        }
        if (capitalised >= 0)
            return QString(name).remove(u' ');
        QStringList words = fieldrole::wordsOf(name);
        if (snake > camel || (snake == camel && name.isLower()))
            return words.join(u'_');
        for (QString &word : words | std::views::drop(1))
            word = word.left(1).toUpper() + word.mid(1);
        return words.join(QString());
    }

    std::optional<Token> tokenAtPosition() const
    {
        if (m_violation.line < 1)
            return std::nullopt;
        qsizetype offset = 0;
        for (int line = 1; line < m_violation.line; ++line) {
            offset = m_document.text().indexOf('\n', offset) + 1;
            if (offset == 0)
                return std::nullopt;
        }
        offset += m_violation.column - 1;
        for (Token token = 0; token < m_document.count(); ++token) {
            if (m_document.end(token) > offset)
                return token;
        }
        return std::nullopt;
    }

    //! Parsers point at a value, at its name or just past it.
    std::optional<Token> valueAtPosition() const
    {
        const auto token = tokenAtPosition();
        if (!token || m_document.beginsValue(*token))
            return token;
        if (m_document.isName(*token))
            return *token + 2;
        if (m_document.kind(*token) == JsonTokenKind::Colon)
            return *token + 1;
        const bool isPast = m_document.kind(*token) == JsonTokenKind::Comma || m_violation.rule == Rule::Format;
        const Tokens ending
            = valuesWhere([&](Token value) { return m_document.last(value) == *token - Token(isPast); });
        return ending.empty() ? std::nullopt : std::optional(ending.front());
    }

    QStringList namedAtPosition(const QString &name) const
    {
        const auto value = m_violation.isPathPartial ? valueAtPosition() : std::nullopt;
        if (!value)
            return {};
        if (m_violation.rule == Rule::Missing)
            return absentFrom({*value}, name);
        return hasName(*value, name) ? pointersOf({*value}) : QStringList();
    }

    QStringList withoutPath() const
    {
        if (m_violation.rule == Rule::Missing || m_violation.rule == Rule::Unknown)
            return {};
        // A position alone is weak evidence, since a broker may have reprinted the payload.
        const auto pointed = valueAtPosition();
        const Fit fit = pointed ? fitOf(*pointed) : Fit::No;
        const auto isAtEdge = [&] {
            const auto columnOf = [&](qsizetype at) { return at - m_document.text().lastIndexOf('\n', at); };
            return std::abs(columnOf(m_document.end(m_document.last(*pointed)) - 1) - m_violation.column) <= 1
                || columnOf(m_document.begin(*pointed)) == m_violation.column;
        };
        if (fit > Fit::Possible || (fit == Fit::Possible && isAtEdge()))
            return pointersOf({*pointed});
        const Tokens likely = valuesWhere([&](Token value) { return fitOf(value) >= Fit::Likely; });
        return m_violation.rule == Rule::NulCharacter ? pointersOf(likely) : bestOf(likely);
    }

    const Violation &m_violation;
    const JsonIndex &m_document;
    Indexes m_indexes;
};

} // namespace

QStringList placesOf(const Violation &violation, const JsonIndex &document, Indexes indexes)
{
    return PlaceFinder(violation, document, indexes).find();
}

NamedValues valuesNamedBy(const Violation &violation, const JsonIndex &document)
{
    return PlaceFinder(violation, document, Indexes::Any).named();
}

} // namespace dlo
