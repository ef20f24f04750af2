// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/lettertablemodel.h"
#include "views/common/filterchip.h"

#include <QPointer>

namespace dlo {

//! The chip for the time range of the list, or for the QueueTail that stands in for one.
class FailedChip final : public FilterChip
{
    Q_OBJECT
public:
    explicit FailedChip(QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    void setRange(const LetterTableModel::FailedBetween &range);
    [[nodiscard]] bool isFiltering() const { return m_letters && m_letters->hasRange(); }

private:
    void reflect();

    QPointer<LetterTableModel> m_letters;
};

} // namespace dlo
