// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <cstdint>

namespace dlo {

//! What an action did to a dead letter.
enum class LetterFate : std::uint8_t
{
    Redriven,
    Copied, //!< a copy was sent, but the dead letter was kept, has been reopened or is still to be removed
    Duplicate, //!< the destination already had its copy; the dead letter was left alone
    RedrivenByOther, //!< the destination has a copy that this journal did not send; the record is not marked
    Deleted,
    DeletedAlong, //!< with a different message that has the same transaction ID
    Rescued, //!< saved before the broker could drop it, or lost during its redrive
    Restored, //!< published to its DLQ again
    Reopened, //!< discarded, and then reopened
    Gone, //!< it had already left the DLQ
};

//! Whether the dead letter is no longer open after such an action.
[[nodiscard]] constexpr bool closesDeadLetter(LetterFate fate)
{
    return fate != LetterFate::Copied && fate != LetterFate::Duplicate && fate != LetterFate::Restored
        && fate != LetterFate::Reopened;
}

} // namespace dlo
