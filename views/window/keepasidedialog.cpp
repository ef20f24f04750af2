// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/keepasidedialog.h"

#include "views/common/plainlabel.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QPushButton>
#include <QVBoxLayout>

namespace dlo {

namespace {
using namespace Qt::StringLiterals;
} // namespace

KeepAsideDialog::KeepAsideDialog(const QString &file, QWidget *parent)
    : ConfirmationDialog(parent)
{
    setObjectName(u"keepAsideDialog"_s);
    setWindowTitle(tr("Start a new journal?"));
    const QStringList lines{
        tr("%1 and its related files get a dated name in the same folder. Their contents are not changed or deleted. "
           "An empty journal replaces them.")
            .arg(QDir::toNativeSeparators(file)),
        tr("The new journal has no record of messages already sent. Actions that are incomplete or have an unknown "
           "outcome are no longer listed, so their messages can be sent a second time without warning."),
        tr("Deleted messages remain only in the old file."),
    };
    auto *text = new PlainLabel(lines.join(u"\n\n"_s), PlainLabel::Fit::Wrap, this);
    text->setObjectName(u"keepAsideText"_s);
    auto *buttons = new QDialogButtonBox(this);
    auto *cancel = buttons->addButton(QDialogButtonBox::Cancel);
    cancel->setObjectName(u"keepAsideCancel"_s);
    auto *confirm = buttons->addButton(tr("&Start new journal"), QDialogButtonBox::ActionRole);
    confirm->setObjectName(u"keepAsideConfirm"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 16);
    column->setSpacing(8);
    column->addWidget(text, 1);
    column->addWidget(buttons);
    setButtons(confirm, cancel);
    cancel->setFocus();
    resize(520, sizeHint().height());
}

} // namespace dlo
