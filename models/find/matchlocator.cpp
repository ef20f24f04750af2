// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "find/matchlocator.h"

#include "content/exactstring.h"
#include "letters/search/fieldproposal.h"
#include "letters/search/messagefields.h"
#include "letters/search/searchnode.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString excerptAround(QStringView text, qsizetype at)
{
    constexpr qsizetype length = 80;
    constexpr qsizetype lead = 20;
    qsizetype from = text.size() <= length ? 0 : std::max<qsizetype>(at - lead, 0);
    qsizetype to = std::min(from + length, text.size());
    if (from > 0 && text[from].isLowSurrogate())
        --from;
    if (to < text.size() && text[to].isLowSurrogate())
        ++to;
    return (from > 0 ? u"…"_s : QString()) + text.sliced(from, to - from).toString().simplified()
        + (to < text.size() ? u"…"_s : QString());
}

//! The rank of the match from \a from to \a to in \a text.
MatchRank rankOfSpan(QStringView text, qsizetype from, qsizetype to)
{
    if (to == text.size() && (from == 0 || (from == 1 && text.front() == u'#')))
        return MatchRank::Exact;
    const auto at = [text](qsizetype index) { return index >= 0 && index < text.size() ? text[index] : QChar(); };
    // The capitals in "ORD8812" are a prefix, unlike the hexadecimal digits in "3FA8812".
    const bool followsPrefix
        = at(from).isDigit() && std::ranges::all_of(text.first(from), [](QChar c) { return c.isUpper(); });
    const bool isFraction = at(from - 1) == u'.' && at(from - 2).isDigit();
    const bool hasFraction = at(to) == u'.' && at(to + 1).isDigit();
    if ((at(from - 1).isLetterOrNumber() && !followsPrefix) || at(to).isLetterOrNumber() || isFraction || hasFraction)
        return MatchRank::Part;
    static const QRegularExpression uuid(uR"([[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12})"_s);
    constexpr qsizetype uuidLength = 36;
    const QStringView around = text.left(from + uuidLength).mid(std::max<qsizetype>(to - uuidLength, 0));
    return to - from < uuidLength && around.contains(uuid) ? MatchRank::Part : MatchRank::Word;
}

bool isSearchedBy(SearchField term, const MessageField &field)
{
    using Part = MessageField::Part;
    return term == SearchField::Anywhere || (term == SearchField::Payload && field.isInPayload())
        || (term == SearchField::Header && field.part == Part::Header)
        || (term == SearchField::Id && field.part == Part::Id)
        || (term == SearchField::Trace && field.part == Part::Trace)
        || (term == SearchField::Partition && field.part == Part::Partition);
}

class MatchLocator
{
public:
    explicit MatchLocator(FieldReader &message, std::function<bool(const QString &field)> accepts = {})
        : m_message(message)
        , m_accepts(std::move(accepts))
    { }

    [[nodiscard]] const FieldMatch &best() const { return m_best; }

    void visit(const SearchNode &node)
    {
        if (node.kind == SearchNode::Kind::Not)
            return;
        for (const SearchNode &operand : node.operands)
            visit(operand);
        if (node.list) {
            for (const ListTest::Hit &hit : node.list->find(m_message).hits)
                offer(hit.field, node.list->values().values()[hit.value], 0, MatchRank::Exact);
        }
        if (node.json)
            visitComparison(*node.json);
        if (node.pattern)
            visitText(node.field, *node.pattern);
    }

private:
    void visitComparison(const JsonTest &test)
    {
        const FieldReader::Found found = m_message.find(test.place());
        const bool isEquality = test.sign() == SearchSign::Equal || test.sign() == SearchSign::Same;
        for (const JsonIndex::Token token : found.values) {
            const QByteArrayView value = found.json->value(token);
            if (test.sign() != SearchSign::None && (found.json->isContainer(token) || !test.fits(value, nullptr)))
                continue;
            const QString text = found.json->isString(token) ? exactstring::shown(exactstring::unescape(value))
                                                             : QString::fromUtf8(value);
            return offer(test.place().text(), text, 0, isEquality ? MatchRank::Exact : MatchRank::Part);
        }
    }

    void visitText(SearchField term, const TextPattern &pattern)
    {
        const FieldVisitor visitField = [&](const MessageField &field) {
            if (!isSearchedBy(term, field))
                return;
            if (pattern.matches(field.value)) {
                const bool isLooseWord = field.part == MessageField::Part::Word && field.label.isEmpty();
                offerText(field.name(), QString::fromUtf8(field.value), pattern,
                          isLooseWord ? MatchRank::Word : MatchRank::Exact);
            } else if (term == SearchField::Header) {
                offerText(field.name(), QString::fromUtf8(field.label) + u'=' + QString::fromUtf8(field.value),
                          pattern);
            }
        };
        const LetterEntry &letter = m_message.letter();
        const bool readsPayload = term == SearchField::Anywhere || term == SearchField::Payload;
        if (readsPayload)
            visitPayloadFields(m_message, visitField);
        if (term == SearchField::Anywhere || term == SearchField::Error || term == SearchField::Cause
            || term == SearchField::Signature) {
            offerText(u"error:"_s, letter.error(), pattern);
            offerText(u"error:"_s, letter.exceptionType(), pattern);
        }
        visitMetadataFields(letter, visitField);
        // The text may be a member's name, or span several values.
        if (readsPayload && m_best.field.isEmpty() && m_message.decoded())
            offerText(u"payload:"_s, QString::fromUtf8(m_message.text()), pattern, MatchRank::Part);
        if (term == SearchField::Anywhere && m_best.field.isEmpty()) {
            offerText(u"queue:"_s, letter.queue(), pattern, MatchRank::Part);
            offerText(u"group:"_s, letter.failedGroup(), pattern, MatchRank::Part);
        }
    }

    void offerText(const QString &field, const QString &text, const TextPattern &pattern,
                   MatchRank limit = MatchRank::Exact)
    {
        constexpr int maxOccurrences = 20;
        if (text.isEmpty() || !pattern.matches(text))
            return;
        QStringView found = pattern.firstIn(text);
        if (found.isEmpty())
            offer(field, text, 0, MatchRank::Part);
        for (int count = 0; !found.isEmpty() && count < maxOccurrences; ++count) {
            const qsizetype from = found.data() - text.data();
            offer(field, text, from, std::max(limit, rankOfSpan(text, from, from + found.size())));
            found = pattern.firstIn(QStringView(text).sliced(from + found.size()));
        }
    }

    void offer(const QString &field, const QString &text, qsizetype at, MatchRank rank)
    {
        if (rank > m_best.rank || (m_accepts && !m_accepts(field)))
            return;
        if (!m_best.field.isEmpty() && rank == m_best.rank && fieldPreference(field) <= fieldPreference(m_best.field))
            return;
        m_best
            = {.field = field, .excerpt = excerptAround(text, at), .isExact = rank == MatchRank::Exact, .rank = rank};
    }

    FieldReader &m_message;
    std::function<bool(const QString &)> m_accepts;
    FieldMatch m_best;
};

} // namespace

FieldMatch locateMatch(const SearchNode &filter, FieldReader &message)
{
    // In "order 8812", the number says more than the word, however well the word matches.
    const auto hasNumber = [](const SearchNode &term) {
        return term.list || term.json
            || (term.pattern && term.field == SearchField::Anywhere
                && std::ranges::any_of(term.pattern->text(), [](QChar c) { return c.isDigit(); }));
    };
    MatchLocator locator(message);
    for (const SearchNode &term : filter.operands) {
        if (filter.kind == SearchNode::Kind::And && hasNumber(term))
            locator.visit(term);
    }
    if (locator.best().field.isEmpty())
        locator.visit(filter);
    return locator.best();
}

std::optional<FieldMatch> locateNamedMatch(const QString &name, const SearchNode &term, FieldReader &message)
{
    const QString subject = fieldSubject(name);
    const QString key = fieldKey(name);
    const bool acceptsAny
        = isDistinctive(term.pattern->text()) && isIdentifierName(name) && fieldWithSubject(message, subject).isEmpty();
    MatchLocator locator(message, [&](const QString &field) {
        return acceptsAny || (subject.isEmpty() ? fieldKey(field).endsWith(key) : fieldSubject(field) == subject);
    });
    locator.visit(term);
    return locator.best().rank == MatchRank::Part ? std::nullopt : std::optional(locator.best());
}

} // namespace dlo
