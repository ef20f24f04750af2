// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/jsontest.h"
#include "messages/search/listtest.h"
#include "messages/search/searchfield.h"
#include "messages/search/searchtimes.h"
#include "messages/search/textpattern.h"

#include <optional>
#include <vector>

namespace dlo {

//! A whole number of bytes or times, from \c least to \c most with both.
struct SearchNumbers
{
    std::optional<qint64> least = std::nullopt;
    std::optional<qint64> most = std::nullopt;

    [[nodiscard]] bool has(qint64 number) const { return (!least || number >= *least) && (!most || number <= *most); }
    bool operator==(const SearchNumbers &) const = default;
};

//! A part of a search line, in UTF-16 units.
struct SearchSpan
{
    qsizetype offset = 0;
    qsizetype size = 0;
};

//! What was read of a search line: a tree. Which members count says kind.
struct SearchNode
{
    enum class Kind : std::uint8_t
    {
        And, //!< of all operands; without any it always holds
        Or,
        Not, //!< of the one operand
        Text, //!< pattern, in field
        Numbers, //!< Size or Retries
        Time, //!< Failed or Enqueued
        Json,
        List, //!< list; pattern or json, if set, also match its text as one value with commas in it
    };
    Kind kind = Kind::And;
    std::vector<SearchNode> operands = {};
    SearchField field = SearchField::Anywhere;
    std::optional<TextPattern> pattern = std::nullopt;
    SearchNumbers numbers = {};
    SearchStretch stretch = {};
    std::optional<JsonTest> json = std::nullopt;
    QString spelled = {}; //!< of a term: its standard spelling
    std::optional<ListTest> list = std::nullopt;
    SearchSpan termSpan = {}; //!< of a list
    SearchSpan valuesSpan = {};
    bool isNegatedList = false; //!< its term has "!=" or "not in"; a Not node above it applies that
};

} // namespace dlo
