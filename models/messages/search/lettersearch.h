// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "messages/search/searcherror.h"
#include "base/core/observation.h"
#include "payload/fields/messagedecoder.h"

#include <QDateTime>
#include <QString>

#include <expected>
#include <memory>
#include <functional>

namespace dlo {

struct SearchNode;

//! Why a message matches neither a condition nor its negation.
enum class SearchGap : std::uint8_t
{
    Payload, //!< missing, encrypted, not decodable, invalid JSON, or a value of an incomparable type
    NotReported, //!< its failure time, enqueue time or retry count
};

/*! The search language of the list of dead letters, read from one line:

        timeout "order 8812"                  words and texts, in error, ids, names and payload
        queue:orders  group:bill*             names as a whole, "*" for any characters
        error:version  payload:IT  id:b2f     a part of the text
        size:>1MB  retries:>=3  retries:1..3  numbers
        failed:today  failed:2h  failed:2026-07-01..2026-07-02T10:00   times, see readStretch()
        expires:24h                           the same, ahead
        /customer/id = 17  $.items[*].sku = "A"  /amount > 100.50  /note   JSON, see JsonTest; the last: it is there
        ~"v\d+ not known"  error:~"^HTTP 5"  /name ~ "^M"              regular expressions
        /orderId in (a, b)  /orderId = a,b  any in (a, b)  a,b         whole values, see ListTest
        not, and (may be left out), or, brackets

   Common spellings of other languages are read too: retries>=3, queue=a,b, -queue:a, && and ||, any kind of quotes.
   Upper and lower case are the same but in JSON values. What is not a field's name before a colon is a word like any
   other. An immutable value, cheap to copy; any thread. */
class LetterSearch
{
public:
    static constexpr qsizetype maxText = 10'000; //!< characters of a line, apart from its lists
    static constexpr int maxNesting = 100;

    LetterSearch(); //!< matches every letter
    //! \a now: for "today" and its like, and the time zone.
    [[nodiscard]] static std::expected<LetterSearch, SearchError> read(const QString &line, const QDateTime &now);

    [[nodiscard]] bool isEmpty() const { return m_root == nullptr; }
    [[nodiscard]] const SearchNode *root() const { return m_root.get(); } //!< null if it is empty
    //! Does a term look at the payload or its size?
    [[nodiscard]] bool needsPayload() const;
    [[nodiscard]] bool needsCauses() const; //!< and with them the expectations of the queue
    //! False if the line may have been meant otherwise, such as pasted text with "not" or a path in it.
    [[nodiscard]] bool isObvious() const { return m_isObvious; }
    //! The line with every operator and quote written out. \a exists wraps a JSON path that stands alone.
    [[nodiscard]] QString spelledOut(const QString &exists = QStringLiteral("%1")) const;
    void setDecoder(MessageDecoder decoder) { m_decoder = std::move(decoder); }
    [[nodiscard]] const MessageDecoder &decoder() const { return m_decoder; }
    //! Testing \a letter takes no registry lookup and no binary decoder.
    [[nodiscard]] bool isQuickFor(const LetterEntry &letter) const;
    Observation<SearchGap> test(const LetterEntry &letter) const;
    [[nodiscard]] bool matches(const LetterEntry &letter) const { return test(letter).value() == Observed::Yes; }
    [[nodiscard]] bool matches(const DeadLetter &letter) const { return matches(LetterEntry::of(letter)); }

private:
    std::shared_ptr<const SearchNode> m_root;
    bool m_isObvious = true;
    MessageDecoder m_decoder;
};

} // namespace dlo
