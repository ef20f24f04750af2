// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/dialogparts.h"

#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"
#include "views/common/banner.h"

#include <QAction>
#include <QCheckBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QPainter>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QStandardPaths>
#include <QToolButton>
#include <QVBoxLayout>

namespace dlo {

namespace {

struct EventReaction final : QObject
{
    using QObject::QObject;

    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == type)
            react();
        return false;
    }

    QEvent::Type type = QEvent::None;
    std::function<void()> react;
};

} // namespace

void onEvent(QWidget *widget, QEvent::Type type, std::function<void()> react)
{
    auto *filter = new EventReaction(widget);
    filter->type = type;
    filter->react = std::move(react);
    widget->installEventFilter(filter);
}

PlainLabel *wrappedLabel(QAnyStringView name, QWidget *parent, const QString &text)
{
    auto *label = new PlainLabel(text, PlainLabel::Fit::Wrap, parent);
    label->setObjectName(name);
    return label;
}

PlainLabel *elidedLabel(QAnyStringView name, QWidget *parent, const QString &text)
{
    auto *label = new PlainLabel(text, PlainLabel::Fit::Elide, parent);
    label->setObjectName(name);
    return label;
}

QLabel *labelFor(QWidget *field, const QString &text)
{
    auto *label = new QLabel(text, field->parentWidget());
    label->setBuddy(field);
    return label;
}

void setFormRowVisible(QWidget *field, bool visible)
{
    for (auto *form : field->parentWidget()->findChildren<QFormLayout *>()) {
        if (form->indexOf(field) >= 0)
            form->setRowVisible(field, visible);
    }
}

Banner *hiddenBanner(QAnyStringView name, QWidget *parent)
{
    return namedWidget<Banner>(name, parent);
}

PlainLabel *connectionLabel(QAnyStringView name, const ConnectionProfile &profile, QWidget *parent)
{
    auto *label = elidedLabel(name, parent, sentences::connection(profile));
    setFontWeight(label, QFont::Bold);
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
    auto *bar = namedWidget<QProgressBar>(name, accessibleName, parent);
    bar->setTextVisible(false);
    return bar;
}

QVBoxLayout *paddedColumn(QWidget *part, const QMargins &margins, int spacing)
{
    auto *column = new QVBoxLayout(part);
    column->setContentsMargins(margins);
    column->setSpacing(spacing);
    return column;
}

QVBoxLayout *innerColumn(QWidget *part, int spacing)
{
    return paddedColumn(part, {}, spacing);
}

QVBoxLayout *nestedColumn(int spacing)
{
    auto *column = new QVBoxLayout;
    column->setSpacing(spacing);
    return column;
}

QHBoxLayout *paddedRow(QWidget *part, const QMargins &margins, int spacing)
{
    auto *row = new QHBoxLayout(part);
    row->setContentsMargins(margins);
    row->setSpacing(spacing);
    return row;
}

QHBoxLayout *innerRow(QWidget *part, int spacing)
{
    return paddedRow(part, {}, spacing);
}

QHBoxLayout *nestedRow(int spacing)
{
    auto *row = new QHBoxLayout;
    row->setSpacing(spacing);
    return row;
}

QVBoxLayout *dialogColumn(QDialog *dialog)
{
    return paddedColumn(dialog, style::dialogMargins, style::gap);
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

void setFontWeight(QWidget *widget, QFont::Weight weight)
{
    QFont font = widget->font();
    font.setWeight(weight);
    widget->setFont(font);
}

void setTextColour(QWidget *widget, const QColor &colour)
{
    QPalette palette = widget->palette();
    palette.setColor(QPalette::WindowText, colour);
    palette.setColor(QPalette::Text, colour); // Labels on a page use this role.
    widget->setPalette(palette);
}

void raiseWindow(QWidget *window)
{
    window->raise();
    window->activateWindow();
}

QFileDialog *saveFileDialog(QAnyStringView name, const QString &title, QWidget *parent)
{
    auto *dialog = new QFileDialog(parent, title);
    dialog->setObjectName(name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    return dialog;
}

QMessageBox *questionBox(QAnyStringView name, QMessageBox::Icon icon, const QString &title, const QString &text,
                         QWidget *parent)
{
    auto *box = new QMessageBox(icon, title, {}, QMessageBox::Cancel, parent);
    box->setObjectName(name);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setText(text);
    box->setDefaultButton(QMessageBox::Cancel);
    return box;
}

QPushButton *addAnswer(QMessageBox *box, QAnyStringView name, const QString &text, QMessageBox::ButtonRole role)
{
    QPushButton *button = box->addButton(text, role);
    button->setObjectName(name);
    return button;
}

QFileDialog *openFileDialog(QAnyStringView name, QWidget *parent, const QString &title, const QString &folder,
                            const QString &filter)
{
    auto *dialog = new QFileDialog(parent, title, folder, filter);
    dialog->setObjectName(name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    return dialog;
}

QToolButton *toolButton(QAnyStringView name, const QString &text, QWidget *parent)
{
    auto *button = namedWidget<QToolButton>(name, parent);
    button->setText(text);
    return button;
}

QToolButton *symbolButton(QAnyStringView name, const QString &symbol, const QString &meaning, QWidget *parent)
{
    QToolButton *button = toolButton(name, symbol, parent);
    button->setToolTip(meaning);
    button->setAccessibleName(meaning);
    button->setAutoRaise(true);
    return button;
}

QToolButton *iconButton(QAnyStringView name, const QString &icon, const QString &meaning, QWidget *parent)
{
    QToolButton *button = symbolButton(name, {}, meaning, parent);
    button->setIcon(lineIcon(icon));
    return button;
}

QPlainTextEdit *textBox(QAnyStringView name, const QString &accessibleName, QWidget *parent)
{
    auto *box = namedWidget<QPlainTextEdit>(name, accessibleName, parent);
    box->setTabChangesFocus(true);
    return box;
}

QPlainTextEdit *readOnlyTextBox(QAnyStringView name, const QString &accessibleName, QWidget *parent)
{
    QPlainTextEdit *box = textBox(name, accessibleName, parent);
    box->setReadOnly(true);
    return box;
}

QPushButton *actionButton(QAnyStringView name, const QString &text, QAction *action, QWidget *parent)
{
    QPushButton *button = plainButton(name, text, parent);
    const auto follow = [action, button] {
        button->setEnabled(action->isEnabled());
        button->setChecked(action->isChecked());
        button->setToolTip(action->toolTip());
    };
    button->setCheckable(action->isCheckable());
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    follow();
    return button;
}

QString documentsFolder()
{
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo(documents).isDir() ? documents : QDir::homePath();
}

void paintCard(QWidget *card, const QRect &rect, const QBrush &fill)
{
    QPainter painter(card);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(fill);
    painter.drawRoundedRect(rect, style::radius, style::radius);
}

} // namespace dlo
