// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashfilter.h"

#include "journal/entries/storedmessage.h"
#include "messages/search/searchlexer.h"
#include "messages/search/searchnode.h"

#include <algorithm>

namespace dlo {

namespace {

bool hasSearchNode(const SearchNode &node, const auto &predicate)
{
    return predicate(node) || std::ranges::any_of(node.operands, [&](const SearchNode &operand) {
               return hasSearchNode(operand, predicate);
           });
}

bool isPlainWord(const SearchNode &node)
{
    return node.kind == SearchNode::Kind::Text && node.field == SearchField::Anywhere;
}

bool isLonePath(const SearchNode &node)
{
    return node.json && node.json->sign() == SearchSign::None;
}

} // namespace

std::expected<TrashFilter, SearchError> TrashFilter::parse(const QString &text, const QDateTime &now)
{
    const auto search = LetterSearch::read(text, now);
    const bool isDecided = search || search.error().code == SearchError::Code::SignatureTerm;
    const auto usable = isDecided ? search : LetterSearch::read(asWords(text), now);
    if (!usable)
        return std::unexpected(search.error());
    TrashFilter filter;
    filter.m_search = *usable;
    return filter;
}

QString TrashFilter::asWords(const QString &text)
{
    QStringList words;
    bool isQuoted = false;
    for (const QString &part : text.split(u'"')) {
        words += isQuoted ? QStringList{part} : part.simplified().split(u' ');
        isQuoted = !isQuoted;
    }
    words.removeAll(QString());
    std::ranges::transform(words, words.begin(), SearchLexer::inQuotes);
    return words.join(u' ');
}

bool TrashFilter::isProse(const LetterSearch &search)
{
    const auto isCondition
        = [](const SearchNode &node) { return node.operands.empty() && !isPlainWord(node) && !isLonePath(node); };
    const auto missesText
        = [](const SearchNode &node) { return node.kind == SearchNode::Kind::Not || isLonePath(node); };
    return !search.isEmpty() && !search.isObvious() && !hasSearchNode(*search.root(), isCondition)
        && hasSearchNode(*search.root(), missesText);
}

Observed TrashFilter::test(const TrashedLetter &trashed, const MessageDecoder &decoder) const
{
    if (m_search.isEmpty())
        return Observed::Yes;
    const JournalEntry &entry = trashed.entry;
    DeadLetter letter = trashed.letter;
    restoreFailureDetails(letter, decoder);
    // Plain words are looked for in headers, so a fact that has one of them is passed as a header without a name.
    for (const QString &fact : {entry.note, entry.reason, entry.who, entry.connectionName, entry.newTransactionId,
                                entry.newMessageId, entry.to.queue, entry.to.partition, letter.producer}) {
        const auto findsFact
            = [&fact](const SearchNode &node) { return isPlainWord(node) && node.pattern->matches(fact); };
        if (!fact.isEmpty() && hasSearchNode(*m_search.root(), findsFact))
            letter.headers.push_back({.value = fact.toUtf8()});
    }
    LetterSearch search = m_search;
    search.setDecoder(decoder);
    return search.test(LetterEntry::of(std::move(letter))).value();
}

} // namespace dlo
