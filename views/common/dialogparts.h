// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/plainlabel.h"

#include <QAnyStringView>
#include <QEvent>
#include <QMessageBox>
#include <QTimer>

#include <functional>

class QAction;
class QCheckBox;
class QDialog;
class QFileDialog;
class QHBoxLayout;
class QPlainTextEdit;
class QProgressBar;
class QPushButton;
class QToolButton;
class QVBoxLayout;

// What dialogs and panes are built from. A name is an objectName.
namespace dlo {

class Banner;
struct ConnectionProfile;

[[nodiscard]] PlainLabel *wrappedLabel(QAnyStringView name, QWidget *parent, const QString &text = {});
[[nodiscard]] PlainLabel *elidedLabel(QAnyStringView name, QWidget *parent, const QString &text = {});
//! The caption of \a field, with the same parent. Its mnemonic focuses the field.
[[nodiscard]] QLabel *labelFor(QWidget *field, const QString &text);
//! With its label. Does nothing if \a field is in no form of its parent.
void setFormRowVisible(QWidget *field, bool visible);
[[nodiscard]] Banner *hiddenBanner(QAnyStringView name, QWidget *parent);
//! Says in bold on which connection an action takes place.
[[nodiscard]] PlainLabel *connectionLabel(QAnyStringView name, const ConnectionProfile &profile, QWidget *parent);
//! A button that Enter does not press from elsewhere in the dialog.
[[nodiscard]] QPushButton *plainButton(QAnyStringView name, const QString &text, QWidget *parent);
//! A plainButton() that triggers \a action, and follows its state and tooltip.
[[nodiscard]] QPushButton *actionButton(QAnyStringView name, const QString &text, QAction *action, QWidget *parent);
[[nodiscard]] QToolButton *toolButton(QAnyStringView name, const QString &text, QWidget *parent);
//! A flat button with a symbol or an icon. \a meaning is its tooltip and its accessible name.
[[nodiscard]] QToolButton *symbolButton(QAnyStringView name, const QString &symbol, const QString &meaning,
                                        QWidget *parent);
[[nodiscard]] QToolButton *iconButton(QAnyStringView name, const QString &icon, const QString &meaning,
                                      QWidget *parent);
[[nodiscard]] QCheckBox *checkBox(QAnyStringView name, const QString &text, QWidget *parent);
//! A box for several lines of text, which Tab leaves.
[[nodiscard]] QPlainTextEdit *textBox(QAnyStringView name, const QString &accessibleName, QWidget *parent);
[[nodiscard]] QPlainTextEdit *readOnlyTextBox(QAnyStringView name, const QString &accessibleName, QWidget *parent);
[[nodiscard]] QProgressBar *progressBar(QAnyStringView name, const QString &accessibleName, QWidget *parent);
//! The layout of a part of a dialog: without margins. A \a spacing of -1 is the style's.
[[nodiscard]] QVBoxLayout *innerColumn(QWidget *part, int spacing = -1);
[[nodiscard]] QHBoxLayout *innerRow(QWidget *part, int spacing = -1);
//! The layout of \a part, with \a margins.
[[nodiscard]] QVBoxLayout *paddedColumn(QWidget *part, const QMargins &margins, int spacing = -1);
[[nodiscard]] QHBoxLayout *paddedRow(QWidget *part, const QMargins &margins, int spacing = -1);
//! A layout to be added to another one.
[[nodiscard]] QVBoxLayout *nestedColumn(int spacing);
[[nodiscard]] QHBoxLayout *nestedRow(int spacing);
//! The outer layout of \a dialog.
[[nodiscard]] QVBoxLayout *dialogColumn(QDialog *dialog);
[[nodiscard]] QWidget *closeButtonRow(QAnyStringView name, QDialog *dialog);

//! Hides \a label while \a text is empty.
void showLine(PlainLabel *label, const QString &text);
void setFontWeight(QWidget *widget, QFont::Weight weight);
void setTextColour(QWidget *widget, const QColor &colour);
//! Puts \a window in front of the others and activates it.
void raiseWindow(QWidget *window);
//! The rounded background of \a card, from its paintEvent().
void paintCard(QWidget *card, const QRect &rect, const QBrush &fill);
//! Where a file is saved unless the user has chosen a folder.
[[nodiscard]] QString documentsFolder();
//! Not open yet. It asks before it takes the name of an existing file, and deletes itself when closed.
[[nodiscard]] QFileDialog *saveFileDialog(QAnyStringView name, const QString &title, QWidget *parent);
//! Not open yet. It takes one existing file, and deletes itself when closed.
[[nodiscard]] QFileDialog *openFileDialog(QAnyStringView name, QWidget *parent, const QString &title,
                                          const QString &folder = {}, const QString &filter = {});
//! Not open yet. It shows plain text, defaults to Cancel, and deletes itself when closed.
[[nodiscard]] QMessageBox *questionBox(QAnyStringView name, QMessageBox::Icon icon, const QString &title,
                                       const QString &text, QWidget *parent);
[[nodiscard]] QPushButton *addAnswer(QMessageBox *box, QAnyStringView name, const QString &text,
                                     QMessageBox::ButtonRole role = QMessageBox::DestructiveRole);

//! Calls \a react whenever \a widget gets an event of this \a type, just before the widget handles it.
void onEvent(QWidget *widget, QEvent::Type type, std::function<void()> react);

//! Makes \a timer call \a slot once, \a delay after it was last started.
template <typename Receiver, typename Slot>
void setUpDelay(QTimer &timer, std::chrono::milliseconds delay, Receiver *receiver, Slot slot)
{
    timer.setSingleShot(true);
    timer.setInterval(delay);
    QObject::connect(&timer, &QTimer::timeout, receiver, slot);
}

} // namespace dlo
