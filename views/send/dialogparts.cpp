// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/dialogparts.h"

#include "views/text/sentences.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>
#include <QCheckBox>

namespace dlo {

PlainLabel *wrappedLabel(QAnyStringView name, QWidget *parent, const QString &text)
{
    auto *label = new PlainLabel(text, PlainLabel::Fit::Wrap, parent);
    label->setObjectName(name);
    return label;
}

PlainLabel *connectionLabel(QAnyStringView name, const ConnectionProfile &profile, QWidget *parent)
{
    auto *label = new PlainLabel(sentences::connection(profile), PlainLabel::Fit::Elide, parent);
    label->setObjectName(name);
    auto bold = label->font();
    bold.setBold(true);
    label->setFont(bold);
    return label;
}

QPushButton *plainButton(QAnyStringView name, const QString &text, QWidget *parent)
{
    auto *button = new QPushButton(text, parent);
    button->setObjectName(name);
    button->setAutoDefault(false);
    return button;
}

QCheckBox *checkBox(QAnyStringView name, const QString &text, QWidget *parent)
{
    auto *box = new QCheckBox(text, parent);
    box->setObjectName(name);
    return box;
}

QProgressBar *progressBar(QAnyStringView name, const QString &accessibleName, QWidget *parent)
{
    auto *bar = new QProgressBar(parent);
    bar->setObjectName(name);
    bar->setAccessibleName(accessibleName);
    bar->setTextVisible(false);
    return bar;
}

QVBoxLayout *innerColumn(QWidget *part, int spacing)
{
    auto *column = new QVBoxLayout(part);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing);
    return column;
}

QVBoxLayout *dialogColumn(QDialog *dialog)
{
    auto *column = new QVBoxLayout(dialog);
    column->setContentsMargins(16, 16, 16, 16);
    column->setSpacing(8);
    return column;
}

QWidget *closeButtonRow(QAnyStringView name, QDialog *dialog)
{
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    buttons->button(QDialogButtonBox::Close)->setObjectName(name);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    return buttons;
}

void showLine(PlainLabel *label, const QString &text)
{
    label->setText(text);
    label->setVisible(!text.isEmpty());
}

} // namespace dlo
