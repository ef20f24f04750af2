// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>

namespace dlo {

class Journal;
struct RunRecord;

//! Lists and exports the messages of a run in the journal. Deletes itself when closed. objectName "pastRunDialog".
class PastRunDialog final : public QDialog
{
    Q_OBJECT
public:
    PastRunDialog(Journal &journal, const RunRecord &run, QWidget *parent);
};

} // namespace dlo
