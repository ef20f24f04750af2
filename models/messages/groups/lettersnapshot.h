// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "messages/list/queuetail.h"
#include "messages/search/lettersearch.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <memory>
#include <vector>

namespace dlo {

class LetterTableModel;

//! Letters of a list at one moment, for a worker: all that were read, and which of them count.
struct LetterSnapshot
{
    enum class Of : std::uint8_t
    {
        All,
        InRange, //!< those that failed in the chosen time range
        Shown, //!< those that are in the table
    };

    LetterStore::Snapshot letters = std::make_shared<const EntryList>();
    LetterSearch search = {};
    std::optional<std::pair<EpochMs, EpochMs>> failedBetween = std::nullopt;
    bool usesSendTime = false; //!< LetterTableModel::rangeUsesSendTime()
    std::optional<QueueTail> tail = std::nullopt;

    //! \a line: the filter line in force, which is not that of \a model where that cannot be read. GUI thread.
    [[nodiscard]] static LetterSnapshot of(const LetterTableModel &model, Of of, const QString &line);
    //! Any thread.
    [[nodiscard]] bool has(const LetterEntry &letter) const;
};

} // namespace dlo
