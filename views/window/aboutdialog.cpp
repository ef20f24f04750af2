// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/aboutdialog.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"

#include <QCoreApplication>
#include <QDialog>
#include <QIcon>
#include <QLabel>
#include <QVBoxLayout>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

// Where translators find the texts of this file.
struct AboutDialog
{
    Q_DECLARE_TR_FUNCTIONS(dlo::AboutDialog)
};

} // namespace

void openAboutDialog(QWidget *window)
{
    auto *dialog = new QDialog(window);
    setUpDialog(dialog, "aboutDialog", AboutDialog::tr("About Dead Letter Office"));
    auto *picture = new QLabel(dialog);
    picture->setPixmap(QIcon(u":/icons/io.github.deadletteroffice.DeadLetterOffice.svg"_s)
                           .pixmap(QSize(64, 64), dialog->devicePixelRatio()));
    const QString version = QCoreApplication::applicationVersion();
    auto *title = new PlainLabel(u"Dead Letter Office "_s + version, PlainLabel::Fit::Wrap, dialog);
    style::setFont(title, style::Text::Headline);
    auto *words = new PlainLabel(
        AboutDialog::tr(
            "Inspect, repair and redrive messages in dead-letter queues.\n\nCopyright: the Dead Letter Office authors. "
            "Free software under the GNU General Public License, version 3 or later. It comes with no warranty."),
        PlainLabel::Fit::Wrap, dialog);
    auto *libraries = new PlainLabel(
        AboutDialog::tr(
            "Built on Qt %1 (LGPL 3; Qt Charts: GPL 3), KDE Frameworks 6 Syntax Highlighting (MIT), QCoro (MIT), "
            "QtKeychain (BSD 3-clause), jsoncons (Boost), OpenSSL (Apache 2.0), zlib (zlib), "
            "Zstandard, LZ4 and Snappy (BSD), and SQLite (public domain).")
            .arg(QString::fromLatin1(qVersion())),
        PlainLabel::Fit::Wrap, dialog);
    auto *text = new QVBoxLayout;
    text->addWidget(title);
    text->addWidget(words);
    text->addSpacing(8);
    text->addWidget(libraries);
    auto *row = nestedRow(16);
    row->addWidget(picture, 0, Qt::AlignTop);
    row->addLayout(text, 1);
    auto *column = new QVBoxLayout(dialog);
    column->addLayout(row, 1);
    column->addWidget(closeButtonRow({}, dialog));
    dialog->resize(520, 300);
    dialog->open();
}

} // namespace dlo
