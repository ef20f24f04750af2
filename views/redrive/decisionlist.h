// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/foundletters.h"

#include <QListWidget>

namespace dlo {

//! The causes and decisions that one run carries out, each with a check box. Object name: planDecisions.
class DecisionList final : public QListWidget
{
    Q_OBJECT
public:
    //! \a unticked: rows of DecidedPlan::decided(). The last ticked row cannot be unticked.
    DecisionList(const FoundLetters &found, const QSet<int> &unticked, QWidget *parent);

Q_SIGNALS:
    void toggled(int row, bool isTicked);
};

} // namespace dlo
