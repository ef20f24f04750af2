// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/lettertablemodel.h"

#include <QPointer>
#include <QToolButton>

namespace dlo {

//! Says that only letters are shown that failed in a certain time, and takes that back when it is clicked.
class FailedChip final : public QToolButton
{
    Q_OBJECT
public:
    explicit FailedChip(QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    void setRange(const LetterTableModel::FailedBetween &range);
    [[nodiscard]] bool isFiltering() const { return m_letters && m_letters->failedBetween(); }

private:
    void reflect();

    QPointer<LetterTableModel> m_letters;
};

} // namespace dlo
