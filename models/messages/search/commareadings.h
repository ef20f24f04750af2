// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/lettersearch.h"

namespace dlo {

//! Compares the two readings of a filter such as "/roles = read,write": a list, or one text. One thread at a time.
class CommaReadings
{
public:
    //! Nothing if \a line has only one reading. \a now: as for LetterSearch::read().
    [[nodiscard]] static std::optional<CommaReadings> of(const QString &line, const QDateTime &now);

    // The whole filter, spelled so that it has one reading:
    [[nodiscard]] const QString &asList() const { return m_asList; }
    [[nodiscard]] const QString &asText() const { return m_asText; }

    void setDecoder(const MessageDecoder &decoder);
    //! \a isSelected: by the filter as it was typed. Decodes the payload, so call it on a worker.
    void add(const LetterEntry &letter, bool isSelected);
    //! asText() would select other messages among those added.
    [[nodiscard]] bool differ() const { return m_differ; }
    //! An added message has the text with its commas.
    [[nodiscard]] bool hasWholeText() const { return m_hasWholeText; }

private:
    QString m_asList;
    QString m_asText;
    LetterSearch m_textSearch;
    LetterSearch m_wholeTexts; //!< any of the ambiguous terms as text, without negations
    bool m_differ = false;
    bool m_hasWholeText = false;
};

} // namespace dlo
