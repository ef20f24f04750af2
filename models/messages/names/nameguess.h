// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"

#include <span>

namespace dlo {

//! The fields that could identify the messages of one queue.
struct NameGuess
{
    static constexpr size_t sampleSize = 32; //!< messages

    struct Candidate
    {
        FieldPath field = {};
        int score = 0;
    };
    std::vector<Candidate> candidates = {}; //!< the best first
    qsizetype messages = 0; //!< that were examined
    qsizetype readable = 0; //!< messages with a JSON payload

    //! For a worker. The result does not depend on the order of the fields.
    [[nodiscard]] static NameGuess of(std::span<const LetterEntry> sample, const MessageDecoder &decoder);
    //! Keeps \a previous unless the sample clearly speaks against it. Empty if no field is good enough.
    [[nodiscard]] FieldPath best(const std::optional<FieldPath> &previous = {}) const;
};

} // namespace dlo
