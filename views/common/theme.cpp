// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/theme.h"

#include <QApplication>
#include <QPointer>
#include <QStyleHints>
#include <QWidget>

namespace dlo::theme {

namespace {

//! Qt tells only windows of a new application palette, but a widget that sets colours of its own must hear of it too.
void announcePalette(QWidget *widget)
{
    QEvent palette(QEvent::ApplicationPaletteChange);
    QCoreApplication::sendEvent(widget, &palette);
    if (!widget->inherits("QToolBar")) { // which would reset its margins
        QEvent theme(QEvent::ThemeChange); // unlike the first, this one reaches changeEvent()
        QCoreApplication::sendEvent(widget, &theme);
    }
    const auto found = widget->findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    for (const QPointer<QWidget> &child : QList<QPointer<QWidget>>(found.begin(), found.end())) {
        if (child)
            announcePalette(child);
    }
}

} // namespace

// The colour scheme is a request that most Linux platform themes ignore, so the palette is set as well.
void apply(Choice choice)
{
    QStyleHints *hints = QApplication::styleHints();
    switch (choice) {
    case Choice::System:
        hints->unsetColorScheme();
        QApplication::setPalette(QPalette()); // overrides no role
        break;
    case Choice::Light:
        hints->setColorScheme(Qt::ColorScheme::Light);
        QApplication::setPalette(lightPalette());
        break;
    case Choice::Dark:
        hints->setColorScheme(Qt::ColorScheme::Dark);
        QApplication::setPalette(darkPalette());
        break;
    }
    for (QWidget *window : QApplication::topLevelWidgets()) {
        if (!window->parentWidget())
            announcePalette(window);
    }
}

QPalette darkPalette()
{
    QPalette palette(QColor(0x35, 0x38, 0x3d), QColor(0x2b, 0x2d, 0x31));
    palette.setColor(QPalette::Base, QColor(0x1e, 0x1f, 0x22));
    palette.setColor(QPalette::AlternateBase, QColor(0x25, 0x26, 0x2a));
    palette.setColor(QPalette::Highlight, QColor(0x2f, 0x6f, 0xb0));
    palette.setColor(QPalette::HighlightedText, Qt::white);
    palette.setColor(QPalette::PlaceholderText, QColor(0x9a, 0x9d, 0xa3));
    palette.setColor(QPalette::Link, QColor(0x6c, 0xb2, 0xf0));
    return palette;
}

QPalette lightPalette()
{
    QPalette palette(QColor(0xef, 0xef, 0xef), QColor(0xef, 0xef, 0xef));
    palette.setColor(QPalette::Base, Qt::white);
    palette.setColor(QPalette::AlternateBase, QColor(0xf5, 0xf5, 0xf5));
    palette.setColor(QPalette::Highlight, QColor(0x30, 0x8c, 0xc6));
    palette.setColor(QPalette::HighlightedText, Qt::white);
    palette.setColor(QPalette::PlaceholderText, QColor(0x6e, 0x6e, 0x6e));
    palette.setColor(QPalette::Link, QColor(0x1a, 0x5f, 0xb4));
    return palette;
}

} // namespace dlo::theme
