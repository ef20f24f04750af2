// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchphrase.h"

#include "base/core/typedvalue.h"
#include "messages/search/lettersearch.h"
#include "messages/search/searchparser.h"

namespace dlo {

namespace {

//! The length of a leading field to search the phrase in. "payload: too large" is pasted text, but the phrase of
//! "Error: timeout" is in the error either way.
qsizetype phraseFieldLength(QStringView text)
{
    SearchLexer lexer(text);
    const auto name = lexer.fieldName();
    const auto field = name ? searchFieldOf(name->text) : std::nullopt;
    const bool isKept = field == SearchField::Error
        || ((field == SearchField::Payload || field == SearchField::Cause || field == SearchField::Signature)
            && !lexer.atBreak());
    return isKept ? lexer.offset() : 0;
}

} // namespace

std::optional<QString> phraseSearch(const QString &line, PhraseOffer offer)
{
    constexpr qsizetype shortList = 80;
    if (line.size() > LetterSearch::maxText)
        return std::nullopt;
    const QDateTime now = QDateTime::currentDateTime();
    const auto search = LetterSearch::read(line, now);
    const bool isClearlyList = (line.size() > shortList || line.contains(u'\n'))
        && (search ? search->root() && search->root()->list : search.error().code == SearchError::Code::RoundedValue);
    if (offer == PhraseOffer::IfDoubtful && (isClearlyList || (search && search->isObvious())))
        return std::nullopt;
    qsizetype kept = SearchParser(line, now).scopeLength();
    kept += phraseFieldLength(QStringView(line).sliced(kept));
    const QStringView text = typedvalue::trimmed(QStringView(line).sliced(kept));
    SearchLexer lexer(text);
    if (lexer.atQuote() && lexer.value() && lexer.atEnd())
        return std::nullopt;
    QString phrase = line.first(kept) + SearchLexer::inQuotes(text.toString());
    const auto other = LetterSearch::read(phrase, now);
    if (text.isEmpty() || !other || (search && search->spelledOut() == other->spelledOut()))
        return std::nullopt;
    return phrase;
}

} // namespace dlo
