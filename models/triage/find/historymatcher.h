// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/historysearch.h"
#include "journal/entries/storedmessage.h"

namespace dlo {

//! Tests the journal's messages against a query. For one worker at a time.
class HistoryMatcher
{
public:
    struct Reading
    {
        MessageDecoder decoder = {};
        MaskRules masks = {};
        MessageNamer namer = MessageNamer(decoder, masks);
    };

    explicit HistoryMatcher(FindQuery query);

    //! See HistorySearch::follow().
    void follow(std::vector<FindHit> hits);
    //! The hit has no state or action yet. Counts \a message in \a page.
    [[nodiscard]] std::optional<FindHit> match(const StoredMessage &message, const Reading &reading,
                                               HistoryMatches &page) const;
    //! For readTeamMessages(). A colleague's message is found only by its name or an ID.
    [[nodiscard]] QStringList teamTerms() const;

private:
    [[nodiscard]] std::optional<FindHit> matchColleagues(const StoredMessage &message, const Reading &reading) const;
    void addMatchesOfCopy(MatchOutcome &outcome, DeadLetter copy, const Reading &reading) const;

    FindQuery m_query;
    QHash<std::pair<QString, LetterKey>, FindHit> m_followed;
};

} // namespace dlo
