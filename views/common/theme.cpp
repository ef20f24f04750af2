// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/theme.h"

#include "views/common/colours.h"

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

struct Tones
{
    QColor bar;
    QColor page;
    QColor alternate;
    QColor button;
    QColor text;
    QColor disabledText;
    QColor selection;
};

QPalette paletteFrom(const Tones &tones)
{
    QPalette palette(tones.bar, tones.bar);
    palette.setColor(QPalette::Base, tones.page);
    palette.setColor(QPalette::AlternateBase, tones.alternate);
    palette.setColor(QPalette::Button, tones.button);
    palette.setColor(QPalette::ToolTipBase, tones.button);
    palette.setColor(QPalette::ToolTipText, tones.text);
    palette.setColor(QPalette::Highlight, tones.selection);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::HighlightedText}) {
        palette.setColor(role, tones.text);
        palette.setColor(QPalette::Disabled, role, tones.disabledText);
    }
    palette.setColor(QPalette::PlaceholderText, colours::muted(palette));
    for (const auto role : {QPalette::Accent, QPalette::Link, QPalette::LinkVisited})
        palette.setColor(role, colours::primary(palette));
    return palette;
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
    return paletteFrom({.bar = QColor(0x25282e),
                        .page = QColor(0x1b1d22),
                        .alternate = QColor(0x212429),
                        .button = QColor(0x2d3138),
                        .text = QColor(0xe8ebf0),
                        .disabledText = QColor(0x7b8390),
                        .selection = QColor(0x27405f)});
}

QPalette lightPalette()
{
    return paletteFrom({.bar = QColor(0xf3f4f6),
                        .page = QColor(0xffffff),
                        .alternate = QColor(0xf8f9fb),
                        .button = QColor(0xffffff),
                        .text = QColor(0x1b2230),
                        .disabledText = QColor(0x939ba8),
                        .selection = QColor(0xd9e7fb)});
}

} // namespace dlo::theme
