// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tray/trayicon.h"

#include "views/common/colours.h"
#include "views/common/text/visibletext.h"

#include <QAction>
#include <QFontMetrics>
#include <QIcon>
#include <QLocale>
#include <QMenu>
#include <QPainter>
#include <QPointer>
#include <QSystemTrayIcon>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

const auto iconFile = u":/icons/io.github.deadletteroffice.DeadLetterOffice.svg"_s;

//! The lower half of the icon is the number, white on a dark ground with a light edge: panels are light or dark.
QPixmap withBadge(const QIcon &icon, int size, const QString &text, const colours::Pair &colour)
{
    QPixmap pixmap(icon.pixmap(QSize(size, size), 1.0));
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    QFont font;
    font.setBold(true);
    font.setPixelSize(std::max(8, size * 9 / 16));
    if (text.size() > 2)
        font.setStretch(QFont::Condensed); // rather narrow than small
    while (QFontMetrics(font).horizontalAdvance(text) > size - 2 && font.pixelSize() > 6)
        font.setPixelSize(font.pixelSize() - 1);
    const QFontMetrics metrics(font);
    const qreal height = std::min<qreal>(size, metrics.capHeight() + size / 6.0 + 2);
    const qreal width = std::clamp<qreal>(metrics.horizontalAdvance(text) + size / 6.0, height, size);
    const QRectF badge(size - width, size - height, width, height);
    painter.setPen(QPen(colour.text, std::max(1.0, size / 32.0)));
    painter.setBrush(colour.background);
    painter.drawRoundedRect(badge.adjusted(0.5, 0.5, -0.5, -0.5), height / 4, height / 4);
    painter.setFont(font);
    painter.setPen(colour.text);
    const auto box = metrics.tightBoundingRect(text);
    painter.drawText(
        QPointF(badge.center().x() - metrics.horizontalAdvance(text) / 2.0, badge.center().y() - box.center().y()),
        text);
    return pixmap;
}

} // namespace

TrayIcon::TrayIcon(QObject *parent)
    : QObject(parent)
    , m_menu(std::make_unique<QMenu>())
    , m_icon(new QSystemTrayIcon(QIcon(iconFile), this))
    , m_firstOwn(m_menu->addSeparator())
    , m_pause(nullptr)
    , m_resume(nullptr)
{
    const auto add = [this](const char *name, const QString &text, void (TrayIcon::*signal)()) {
        auto *action = m_menu->addAction(text);
        action->setObjectName(QLatin1StringView(name));
        connect(action, &QAction::triggered, this, signal);
        return action;
    };
    m_menu->setObjectName("trayMenu"_L1);
    m_menu->setDefaultAction(add("trayShow", tr("&Show window"), &TrayIcon::showRequested));
    m_pause = add("trayPause", tr("&Pause"), &TrayIcon::pauseRequested);
    m_resume = add("trayResume", tr("&Resume"), &TrayIcon::resumeRequested);
    m_menu->addSeparator();
    add("trayQuit", tr("&Quit"), &TrayIcon::quitRequested);
    m_icon->setContextMenu(m_menu.get());
    connect(m_icon, &QSystemTrayIcon::messageClicked, this, [this] {
        const QPointer self(this);
        Q_EMIT messageClicked();
        if (self)
            Q_EMIT showRequested();
    });
    connect(m_icon, &QSystemTrayIcon::activated, this, [this](QSystemTrayIcon::ActivationReason reason) {
        if (reason == QSystemTrayIcon::Trigger || reason == QSystemTrayIcon::DoubleClick)
            Q_EMIT showRequested();
    });
    m_icon->show();
}

TrayIcon::~TrayIcon()
{
    m_icon->hide();
    m_icon->setContextMenu(nullptr);
}

QString TrayIcon::forDesktop(const QString &text)
{
    QString plain = visible(text.simplified());
    plain.replace(u'<', u'‹').replace(u'>', u'›').replace(u'&', u'＆');
    constexpr qsizetype most = 300;
    return plain.size() > most ? plain.left(most) + u'…' : plain;
}

void TrayIcon::show(const Situation &situation)
{
    if (m_shown == situation && !m_icon->toolTip().isEmpty())
        return; // it is asked for each second, and a change goes over the bus of the desktop
    m_shown = situation;
    QStringList plain;
    for (const auto &line : situation.lines)
        plain.append(forDesktop(line));
    while (m_lines.size() > plain.size())
        delete m_lines.takeLast();
    while (m_lines.size() < plain.size()) {
        auto *line = new QAction(m_menu.get());
        line->setEnabled(false);
        m_menu->insertAction(m_firstOwn, line);
        m_lines.append(line);
    }
    for (qsizetype i = 0; i < plain.size(); ++i)
        m_lines[i]->setText(plain[i]);
    m_pause->setVisible(situation.canPause);
    m_resume->setVisible(situation.canResume);
    m_icon->setToolTip((QStringList{tr("Dead Letter Office")} + plain).join(u'\n'));
}

QString TrayIcon::shortNumber(qint64 number)
{
    constexpr qint64 thousand = 1000;
    constexpr qint64 million = thousand * thousand;
    const QLocale locale;
    const auto scaled = [&locale](qint64 value, qint64 unit) {
        // Cut, not rounded: never more than there are. One digit after the point where there is room for it.
        const qint64 tenths = value / (unit / 10);
        return value < 10 * unit ? locale.toString(double(tenths) / 10.0, 'f', 1)
                                 : locale.toString(std::min<qint64>(value / unit, 999));
    };
    if (number < thousand)
        return locale.toString(number);
    return number < million ? scaled(number, thousand) + u'k' : scaled(number, million) + u'M';
}

void TrayIcon::setCount(std::optional<qint64> letters, int alerts)
{
    if (std::exchange(m_count, {letters, alerts}) == m_count)
        return;
    const QIcon plain(iconFile);
    if (letters.value_or(0) <= 0 && alerts == 0) {
        m_icon->setIcon(plain);
        return;
    }
    const auto text = letters.value_or(0) > 0 ? shortNumber(*letters) : u"!"_s;
    QIcon icon;
    for (const int size : {16, 22, 24, 32, 48, 64, 128})
        icon.addPixmap(withBadge(plain, size, text, colours::trayBadge(alerts > 0)));
    m_icon->setIcon(icon);
}

void TrayIcon::tell(const QString &title, const QString &text)
{
    const auto plainTitle = forDesktop(title);
    const auto plain = forDesktop(text);
    m_icon->showMessage(plainTitle, plain, QIcon(iconFile));
    Q_EMIT told(plainTitle, plain);
}

} // namespace dlo
