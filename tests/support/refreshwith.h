// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/lettertablemodel.h"

namespace dlo::test {

//! Refreshes \a model from a list that differs only in \a changed.
inline void refreshWith(LetterTableModel &model, const DeadLetter &changed)
{
    std::vector<DeadLetter> letters;
    for (qsizetype row = 0; row < model.store().size(); ++row) {
        const DeadLetter letter = model.store().at(row);
        letters.push_back(letter.key() == changed.key() ? changed : letter);
    }
    model.update(std::move(letters));
}

} // namespace dlo::test
