// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/plainlabel.h"

#include <QAnyStringView>

class QCheckBox;
class QDialog;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

// What the dialogs and panes about sending are built from. A name is an objectName.
namespace dlo {

struct ConnectionProfile;

[[nodiscard]] PlainLabel *wrappedLabel(QAnyStringView name, QWidget *parent, const QString &text = {});
//! Says in bold on which connection an action takes place.
[[nodiscard]] PlainLabel *connectionLabel(QAnyStringView name, const ConnectionProfile &profile, QWidget *parent);
//! A button that Enter does not press from elsewhere in the dialog.
[[nodiscard]] QPushButton *plainButton(QAnyStringView name, const QString &text, QWidget *parent);
[[nodiscard]] QCheckBox *checkBox(QAnyStringView name, const QString &text, QWidget *parent);
[[nodiscard]] QProgressBar *progressBar(QAnyStringView name, const QString &accessibleName, QWidget *parent);
//! The layout of a part of a dialog: without margins.
[[nodiscard]] QVBoxLayout *innerColumn(QWidget *part, int spacing);
//! The outer layout of \a dialog.
[[nodiscard]] QVBoxLayout *dialogColumn(QDialog *dialog);
[[nodiscard]] QWidget *closeButtonRow(QAnyStringView name, QDialog *dialog);

//! Hides \a label while \a text is empty.
void showLine(PlainLabel *label, const QString &text);

} // namespace dlo
