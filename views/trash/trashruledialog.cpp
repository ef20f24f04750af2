// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashruledialog.h"

#include "views/common/dialogparts.h"
#include "views/trash/retentionform.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

TrashRuleDialog::TrashRuleDialog(TrashKeeper &keeper, QWidget *parent)
    : QDialog(parent)
{
    setObjectName("trashRuleDialog"_L1);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Trash retention"));
    auto *form = new RetentionForm(keeper, this);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    buttons->button(QDialogButtonBox::Ok)->setObjectName("trashRuleOk"_L1);
    buttons->button(QDialogButtonBox::Ok)->setText(tr("&Save"));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(this, &QDialog::accepted, form, &RetentionForm::apply);
    auto *column = dialogColumn(this);
    column->addWidget(form);
    column->addStretch(1);
    column->addWidget(buttons);
    resize(520, sizeHint().height());
}

} // namespace dlo
