// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/filefield.h"

#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "base/core/typedvalue.h"
#include "views/common/namedparts.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QToolButton>

namespace dlo {

using namespace Qt::StringLiterals;

FileField::FileField(const QString &objectName, const QString &accessibleName, const QString &filter, QWidget *parent)
    : QWidget(parent)
    , m_line(namedWidget<QLineEdit>(objectName, accessibleName, this))
    , m_filter(filter)
{
    m_line->setPlaceholderText(tr("No file"));
    fieldlimit::guard(m_line); // a path that long names no file: it cannot be read, which is said
    auto *button = toolButton(objectName + u"Browse"_s, tr("…"), this);
    button->setToolTip(tr("Choose a file"));
    button->setAccessibleName(tr("Choose a file: %1").arg(accessibleName));
    auto *row = innerRow(this);
    row->addWidget(m_line, 1);
    row->addWidget(button);
    setFocusProxy(m_line);
    connect(button, &QToolButton::clicked, this, &FileField::browse);
    connect(m_line, &QLineEdit::textChanged, this, &FileField::changed);
}

QString FileField::file() const
{
    return typedvalue::unquoted(m_line->text());
}

void FileField::setFile(const QString &file)
{
    m_line->setText(file);
}

void FileField::browse()
{
    auto *dialog = openFileDialog({}, this, tr("Choose a file"), QFileInfo(file()).path(), m_filter);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this](const QString &name) { setFile(QDir::toNativeSeparators(name)); });
    dialog->open();
}

} // namespace dlo
