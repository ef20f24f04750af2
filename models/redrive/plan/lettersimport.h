// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/exchange/lettersreader.h"
#include "redrive/plan/savedplan.h"

#include <atomic>
#include <expected>
#include <stop_token>

namespace dlo {

struct ImportRequest
{
    QString file = {};
    userfile::Source source = userfile::Source::RegularFile;
    std::optional<ImportFormat> format = std::nullopt; //!< empty: detect it
    bool acceptsChanges = false; //!< otherwise a message whose payload changed is left out
    bool acceptsMasked = false; //!< otherwise a message with masked text is rejected
    qint64 payloadsHeld = planfile::payloadsHeld; //!< the rest goes to a PayloadSpool
    qint64 mostLetters = planfile::mostLetters;
    qint64 mostHeld = planfile::mostHeld;
};

struct ChangedPayload
{
    qint64 line = 0;
    QString id = {};

    bool operator==(const ChangedPayload &) const = default;
};

//! The messages of a file, as a plan to publish each.
struct ImportedLetters
{
    static constexpr size_t mostListed = 10'000;

    SavedPlan plan = {}; //!< the head says where and when they were exported, if the file does
    ImportFormat format = {};
    LettersReader::Ending ending = {}; //!< its problems count all rejected lines
    std::vector<FileFault> rejected = {}; //!< the first mostListed
    std::vector<ChangedPayload> changed = {}; //!< the first mostListed
    qint64 changedCount = 0;
    qint64 masked = 0; //!< messages with masked text, accepted or not
    qint64 repeated = 0; //!< further copies of a message with a unique ID, which are left out
};

/*! Blocks, so call it on a worker; counts the bytes read in \a done. A message without a unique ID gets one from the
   payloads of the whole file and its place among them, so the journal recognises the same file and no other. */
[[nodiscard]] std::expected<ImportedLetters, ImportFault> importLetters(const ImportRequest &request,
                                                                        const std::stop_token &stop = {},
                                                                        std::atomic<qint64> *done = nullptr);

} // namespace dlo
