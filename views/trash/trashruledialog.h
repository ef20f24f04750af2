// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>

namespace dlo {

class TrashKeeper;

//! A RetentionForm with Save and Cancel. Deletes itself when closed. objectName "trashRuleDialog".
class TrashRuleDialog final : public QDialog
{
    Q_OBJECT
public:
    TrashRuleDialog(TrashKeeper &keeper, QWidget *parent);
};

} // namespace dlo
