// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/textzoom.h"

#include "views/common/windowactions.h"

#include <QApplication>
#include <QFontDatabase>
#include <QMainWindow>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto zoomKey = "window/zoom"_L1;
constexpr int minZoom = 50;
constexpr int maxZoom = 300;

QFont scaled(QFont font, int percent)
{
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * percent / 100.0);
    else
        font.setPixelSize(qMax(1, font.pixelSize() * percent / 100));
    return font;
}

} // namespace

TextZoom::TextZoom(const WindowActions &actions, QSettings &settings, QMainWindow &window)
    : QObject(&window)
    , m_actions(actions)
    , m_settings(settings)
    , m_window(window)
    , m_percent(qBound(minZoom, settings.value(zoomKey, 100).toInt(), maxZoom))
{
    connect(actions.zoomIn, &QAction::triggered, this, [this] { setPercent(m_percent + 10); });
    connect(actions.zoomOut, &QAction::triggered, this, [this] { setPercent(m_percent - 10); });
    connect(actions.zoomReset, &QAction::triggered, this, [this] { setPercent(100); });
}

void TextZoom::setPercent(int percent)
{
    m_percent = qBound(minZoom, percent, maxZoom);
    m_settings.setValue(zoomKey, m_percent);
    apply();
}

void TextZoom::apply()
{
    const QFont text = scaled(QApplication::font(), m_percent);
    m_window.setFont(text);
    m_window.menuBar()->setFont(text); // a menu bar has a font of its own on some platforms
    const QFont fixed = scaled(QFontDatabase::systemFont(QFontDatabase::FixedFont), m_percent);
    for (QPlainTextEdit *editor : m_window.findChildren<QPlainTextEdit *>())
        editor->setFont(fixed);
    const QString reason = tr("The text already has this size.");
    WindowActions::permit(m_actions.zoomIn, m_percent < maxZoom ? QString() : reason);
    WindowActions::permit(m_actions.zoomOut, m_percent > minZoom ? QString() : reason);
    WindowActions::permit(m_actions.zoomReset, m_percent != 100 ? QString() : reason);
}

} // namespace dlo
