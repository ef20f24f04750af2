// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "session/causenote.h"
#include "views/common/pill.h"

namespace dlo {

//! What a CauseTable shows of its model's rows beside their text. The columns are those of LetterGroupsModel.
class CauseRows
{
public:
    using Colours = std::function<QColor(const QByteArray &key)>;
    struct Pill
    {
        QString text;
        pill::Tone tone;
    };
    enum class RowStyle : std::uint8_t
    {
        Cause,
        Text,
        Heading,
    };
    enum class StepStyle : std::uint8_t
    {
        None,
        Button,
        PrimaryButton,
        Text, //!< what follows " · " is muted
    };

    virtual ~CauseRows() = default;
    [[nodiscard]] virtual RowStyle rowStyleAt(int row) const = 0;
    [[nodiscard]] virtual StepStyle stepStyleAt(int row) const = 0;
    [[nodiscard]] virtual QColor colourAt(int row) const = 0; //!< may be invalid
    [[nodiscard]] virtual CauseNote noteAt(int row) const = 0; //!< of all its queues, for display
    [[nodiscard]] virtual QList<Pill> pillsAt(int row) const = 0;
    [[nodiscard]] virtual bool isFilterable(int row) const = 0; //!< it can be highlighted
};

} // namespace dlo
