// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/matchlocator.h"

#include "payload/fields/exactstring.h"
#include "triage/find/valueindex.h"
#include "messages/search/fieldproposal.h"
#include "messages/search/messagefields.h"
#include "messages/search/searchnode.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>
#include <map>
#include <ranges>
#include <set>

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
    qsizetype start = from; // with the leading zeros of a number
    while (at(from).isDigit() && at(start - 1) == u'0')
        --start;
    // The capitals in "ORD8812" are a prefix, unlike the hexadecimal digits in "3FA8812".
    const bool followsPrefix
        = at(from).isDigit() && std::ranges::all_of(text.first(start), [](QChar c) { return c.isUpper(); });
    const bool followsUrlEscape = at(from - 3) == u'%';
    const bool continuesWord = at(start - 1).isLetterOrNumber() && !followsPrefix && !followsUrlEscape;
    const bool isFraction = at(start - 1) == u'.' && at(start - 2).isDigit();
    const bool hasFraction = at(to) == u'.' && at(to + 1).isDigit();
    if (continuesWord || at(to).isLetterOrNumber() || isFraction || hasFraction)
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

//! Whether a short number is only some digits of a longer one, or of a hexadecimal ID.
bool isChanceOccurrence(QStringView text, qsizetype from, qsizetype to, MatchRank rank)
{
    if (rank != MatchRank::Part || isDistinctive(text.sliced(from, to - from)))
        return false;
    static const QRegularExpression zeroFraction(uR"(\A\.0+\z)"_s); // as pandas writes a column of IDs with gaps
    if (from == 0 && zeroFraction.matchView(text.sliced(to)).hasMatch())
        return false;
    const auto isHex = [](QChar c) { return std::isxdigit(uchar(c.toLatin1())) != 0; };
    const auto endsInHex = [&isHex](auto &&side) {
        constexpr qsizetype reach = 8;
        const auto nearest = side | std::views::take(reach);
        const auto other = std::ranges::find_if_not(nearest, isHex);
        return other == nearest.end() || !other->isLetter();
    };
    QStringView before = text.first(from);
    while (before.endsWith(u'0'))
        before.chop(1);
    const QStringView after = text.sliced(to);
    return (!before.isEmpty() && before.back().isDigit()) || (!after.isEmpty() && after.front().isDigit())
        || (endsInHex(before | std::views::reverse) && endsInHex(after));
}

//! A text of a message in which a search looks. It is valid only during the call that receives it.
struct SearchedText
{
    QByteArrayView bytes = {};
    MatchRank limit = MatchRank::Exact; //!< the best rank of a match in it
    const MessageField *field = nullptr;
    QString part = {}; //!< the name if it is not a field

    [[nodiscard]] QString name() const { return field ? field->name() : part; }
};
using TextVisitor = std::function<void(const SearchedText &)>;

bool readsPayload(SearchField term)
{
    return term == SearchField::Anywhere || term == SearchField::Payload;
}

void visitFieldTexts(FieldReader &message, SearchField term, const TextVisitor &visit)
{
    const FieldVisitor visitField = [&](const MessageField &field) {
        const bool isLooseWord = field.part == MessageField::Part::Word && field.label.isEmpty();
        if (isSearchedBy(term, field))
            visit({.bytes = field.value, .limit = isLooseWord ? MatchRank::Word : MatchRank::Exact, .field = &field});
    };
    const LetterEntry &letter = message.letter();
    if (readsPayload(term))
        visitPayloadFields(message, visitField);
    if (term == SearchField::Anywhere || term == SearchField::Error || term == SearchField::Cause) {
        visit({.bytes = letter.error().toUtf8(), .part = u"error:"_s});
        visit({.bytes = letter.exceptionType().toUtf8(), .part = u"error:"_s});
    }
    visitMetadataFields(letter, visitField);
    if (term == SearchField::Header)
        visitHeaderFields(message.packedHeaders(), visitField);
}

//! For a text that is in no field: it may be a name, or span several values.
void visitOtherTexts(FieldReader &message, SearchField term, const TextVisitor &visit)
{
    const auto visitPart = [&visit](const QString &part, QByteArrayView bytes) {
        visit({.bytes = bytes, .limit = MatchRank::Part, .part = part});
    };
    if (const DecodedMessage *decoded = readsPayload(term) ? message.decoded() : nullptr) {
        visitPart(u"payload:"_s, message.text());
        for (const QByteArray &value : decoded->binaryValues() + message.embedded().texts)
            visitPart(u"payload:"_s, value);
    }
    if (readsPayload(term) && !message.isPlain()) {
        for (const BodyLayer &layer : message.envelopes()) {
            if (!message.isStored(layer))
                visitPart(u"payload:"_s, layer.withoutBody());
        }
    }
    if (readsPayload(term) && !message.hasChain() && !(message.decoded() && message.isPlain()))
        visitPart(u"payload:"_s, message.stored());
    if (term != SearchField::Anywhere)
        return;
    const LetterEntry &letter = message.letter();
    visitPart(u"queue:"_s, letter.queue().toUtf8());
    visitPart(u"group:"_s, letter.failedGroup().toUtf8());
    visitPart(u"partition:"_s, letter.partitionId().toUtf8());
    for (const Header &header : letter.headers())
        visitPart(u"header:"_s, header.name.toUtf8());
}

void keepBetterMatch(FieldMatch &best, const QString &field, QStringView text, qsizetype at, MatchRank rank)
{
    if (rank > best.rank
        || (!best.field.isEmpty() && rank == best.rank && fieldPreference(field) <= fieldPreference(best.field)))
        return;
    best.field = field;
    best.excerpt = excerptAround(text, at);
    best.isExact = rank == MatchRank::Exact;
    best.rank = rank;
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
        const TextVisitor offerIfMatching = [&](const SearchedText &text) {
            if (pattern.matches(text.bytes)) {
                offerText(text.name(), QString::fromUtf8(text.bytes), pattern, text.limit);
            } else if (term == SearchField::Header) {
                offerText(text.name(), QString::fromUtf8(text.field->label) + u'=' + QString::fromUtf8(text.bytes),
                          pattern);
            }
        };
        visitFieldTexts(m_message, term, offerIfMatching);
        if (m_best.field.isEmpty())
            visitOtherTexts(m_message, term, offerIfMatching);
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
        if (!m_accepts || m_accepts(field))
            keepBetterMatch(m_best, field, text, at, rank);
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

std::vector<FieldMatch> locateValues(const ValueSet &values, const ValueIndex &index, FieldReader &message)
{
    std::map<std::pair<qsizetype, QString>, FieldMatch> filled;
    std::map<qsizetype, FieldMatch> nearest;
    std::set<qsizetype> located;
    const auto findNear = [&](const SearchedText &text) {
        QString plain = QString::fromUtf8(text.bytes);
        if (plain.size() != text.bytes.size()) // It is not ASCII.
            plain = TextPattern::plainForm(plain);
        for (const auto &[value, from, to] : index.find(plain)) {
            if (located.contains(value))
                continue;
            if (const MatchRank rank = rankOfSpan(plain, from, to); !isChanceOccurrence(plain, from, to, rank))
                keepBetterMatch(nearest[value], text.name(), plain, from, std::max(text.limit, rank));
        }
    };
    visitFieldTexts(message, SearchField::Anywhere, [&](const SearchedText &text) {
        if (const qsizetype value = values.indexOf(text.bytes); value >= 0) {
            const QString name = text.name();
            keepBetterMatch(filled[{value, name}], name, values.values()[value], 0, MatchRank::Exact);
            located.insert(value);
            nearest.erase(value);
        }
        findNear(text);
    });
    for (const qsizetype value : nearest | std::views::keys)
        located.insert(value);
    visitOtherTexts(message, SearchField::Anywhere, findNear);

    std::vector<FieldMatch> matches;
    matches.reserve(filled.size() + nearest.size());
    for (auto &[key, match] : filled)
        matches.emplace_back(std::move(match)).value = key.first;
    for (auto &[value, match] : nearest) {
        match.isNear = true;
        matches.emplace_back(std::move(match)).value = value;
    }
    return matches;
}

} // namespace dlo
