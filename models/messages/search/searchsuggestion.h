// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searchcontext.h"
#include "messages/search/searchvocabulary.h"

#include <QDate>
#include <QString>

#include <vector>

namespace dlo {

//! What could be written in the place of what is being typed.
struct SearchSuggestion
{
    static constexpr size_t most = 50;

    QString text = {}; //!< as it is to stand in the line
    qsizetype from = 0; //!< what it takes the place of
    qsizetype size = 0;

    bool operator==(const SearchSuggestion &) const = default;

    /*! At most \c most, the best first: what begins with what was typed before what has it inside. None when nothing
       was typed yet, but for values; \a asked: then too. Not those that stand there already. Pure. */
    [[nodiscard]] static std::vector<SearchSuggestion> of(const SearchContext &context,
                                                          const SearchVocabulary &vocabulary, const QDate &today,
                                                          bool asked = false);
};

} // namespace dlo
