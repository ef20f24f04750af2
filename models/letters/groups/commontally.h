// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/commonfields.h"
#include "letters/groups/letterfields.h"

#include <QByteArray>
#include <QHash>

#include <vector>

namespace dlo {

/*! Counts the facts of the letters of a group, then those of the rest, and tells which are common in the one and rare
   in the other. Its memory is bounded: of the group only what can still be in nearly all of it is kept. One thread. */
class CommonTally
{
public:
    CommonTally(size_t ofGroup, size_t ofRest); //!< letters that will be added

    void addOfGroup(const std::vector<LetterFact> &facts);
    //! After all of the group.
    void addOfRest(const std::vector<LetterFact> &facts);
    //! The greatest difference first.
    [[nodiscard]] std::vector<CommonField> result() const;

private:
    struct Count
    {
        LetterField field = {};
        GroupValue value = {};
        qint64 group = 0;
        qint64 rest = 0;
    };
    using Counts = QHash<QByteArray, Count>;

    void countField(const LetterFact &fact, qint64 Count::*side);
    [[nodiscard]] bool isTold(const CommonField &common) const;
    [[nodiscard]] CommonField common(const Count &count, CommonField::Is is) const;
    [[nodiscard]] std::vector<CommonField> significant(const Counts &counts, CommonField::Is is) const;
    [[nodiscard]] std::vector<CommonField> presences(CommonField::Is is) const;

    static constexpr qsizetype mostFields = 20'000; //!< that are counted

    size_t m_group;
    size_t m_rest;
    size_t m_seen = 0; //!< of the group
    Counts m_values; //!< by field and value
    Counts m_fields; //!< by field: members and headers, whatever their value
};

/*! How likely it is that at least \a hits of \a letters have something by chance that \a others of \a rest have; about,
   and never too small by much. 0 to 1. */
[[nodiscard]] double chanceOf(size_t hits, size_t letters, size_t others, size_t rest);

} // namespace dlo
