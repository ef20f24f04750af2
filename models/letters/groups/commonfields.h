// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/groupby.h"
#include "letters/groups/letterfields.h"
#include "letters/groups/lettersnapshot.h"
#include "letters/letterlist.h"
#include "masking/maskrules.h"

#include <QByteArray>
#include <QThreadPool>

#include <atomic>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace dlo {

//! What nearly all letters of a group have in common and few others have.
struct CommonField
{
    enum class Is : std::uint8_t
    {
        Same, //!< the field is value
        There, //!< whatever its value is
        Missing
    };
    LetterField field = {};
    Is is = Is::Same;
    GroupValue value = {}; //!< of Same
    double inGroup = 0; //!< share of the letters that were looked at, 0 to 1
    double inRest = 0;
};

//! The letters of a group, with its key.
struct LettersOfGroup
{
    GroupBy by = {};
    QByteArray key = {};
};

//! Which letters to compare with which.
struct CommonQuestion
{
    LetterSnapshot letters = {};
    //! A group, or letters that were selected; the rest is all else in \c letters that counts.
    std::variant<LettersOfGroup, LetterList> group = {};
    quint32 seed = 1; //!< of the choice of those that are looked at
    MaskRules masks = {}; //!< applied before the messages are compared
};

//! A value. The shares are of samples where there are more letters than that.
struct CommonFields
{
    static constexpr size_t sample = 3000; //!< letters that are looked at on each side
    static constexpr double nearlyAll = 0.9; //!< of the group
    static constexpr double clearlyRarer = 0.3; //!< so much smaller is the share of the rest
    static constexpr size_t most = 50; //!< that are told

    std::vector<CommonField> fields = {}; //!< the greatest difference first
    qint64 group = 0; //!< letters
    qint64 rest = 0;
    qint64 groupRead = 0; //!< letters that were looked at
    qint64 restRead = 0;
};

/*! Compares the letters of a group with the rest by their fields (factsOf()). What chance alone would bring about among
   so many fields is not told, nor the field that the group was made by. There is nothing to tell of fewer than two
   letters, or when there is no rest. Nothing when \a cancelled became true meanwhile. Any thread but that of the
   window.
 */
[[nodiscard]] std::optional<CommonFields> findCommonFields(const CommonQuestion &question, QThreadPool &pool,
                                                           const std::atomic_bool &cancelled);

} // namespace dlo
