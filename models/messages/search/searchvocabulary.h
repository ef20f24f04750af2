// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "payload/masking/maskrules.h"
#include "payload/fields/messagedecoder.h"

#include <QStringList>

#include <vector>

namespace dlo {

//! What occurs in some letters and may be looked for. A value; it may hold private data of payloads' names.
struct SearchVocabulary
{
    static constexpr qsizetype mostLetters = 20'000; //!< of a sample
    static constexpr qsizetype mostPayloads = 200; //!< of a sample, whose places are taken
    static constexpr qsizetype largestPayload = qsizetype(64) * 1024; //!< bytes
    static constexpr qsizetype mostWords = 500; //!< of each list
    static constexpr qsizetype longestWord = 300; //!< characters
    static constexpr int deepest = 10; //!< levels of a payload

    //! Where something is in payloads, as it can be written in a search line.
    struct Place
    {
        QString pointer = {}; //!< empty: a line cannot have it, as with white space in a name
        QString path = {};

        bool operator==(const Place &) const = default;
    };

    // The most frequent first.
    QStringList queues = {};
    QStringList groups = {};
    QStringList partitions = {};
    QStringList causes = {};
    std::vector<Place> places = {}; //!< in the order of the payloads

    //! So many letters of \a store as of() takes, evenly spread. GUI thread; takes less than a millisecond.
    [[nodiscard]] static std::vector<LetterStore::Entry> sample(const LetterStore &store);
    //! Pure, any thread; a full sample takes some hundred milliseconds.
    [[nodiscard]] static SearchVocabulary of(const std::vector<LetterStore::Entry> &letters,
                                             const MaskRules &masks = {}, const MessageDecoder &decoder = {});
};

} // namespace dlo
