// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/keepasidedialog.h"

#include "views/common/dialogparts.h"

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
    auto *text = wrappedLabel("keepAsideText"_L1, this, lines.join(u"\n\n"_s));
    auto *column = dialogColumn(this);
    column->addWidget(text, 1);
    column->addWidget(buttonRow(u"keepAside"_s, new QPushButton(tr("&Start new journal"), this), true));
    resize(520, sizeHint().height());
}

} // namespace dlo
