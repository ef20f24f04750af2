// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectionband.h"

#include "core/displaytime.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QAccessible>
#include <QAction>
#include <QDateTime>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QToolButton>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

QToolButton *button(QAction *action, const QString &name, Qt::ToolButtonStyle style, QWidget *parent)
{
    auto *made = new QToolButton(parent);
    made->setObjectName(name);
    made->setDefaultAction(action);
    made->setToolButtonStyle(style);
    made->setAutoRaise(true);
    made->setAccessibleName(action->text().remove(u'&'));
    return made;
}

constexpr EpochMs recoveryShownFor = 30'000;

void paintIn(QWidget *widget, const colours::Pair &pair)
{
    QPalette palette = QGuiApplication::palette();
    for (const auto role : {QPalette::Window, QPalette::Button})
        palette.setColor(role, pair.background);
    for (const auto group : {QPalette::Active, QPalette::Inactive}) {
        for (const auto role : {QPalette::WindowText, QPalette::ButtonText, QPalette::Text})
            palette.setColor(group, role, pair.text);
    }
    widget->setPalette(palette);
}

} // namespace

ConnectionBand::ConnectionBand(QAction *unlock, QAction *lock, QWidget *parent)
    : QWidget(parent)
    , m_environment(new QLabel(this))
    , m_text(elidedLabel("bandText", this))
    , m_status(new QLabel(this))
    , m_alerts(new QToolButton(this))
    , m_readAt(new QLabel(this))
    , m_unlock(button(unlock, u"bandUnlock"_s, Qt::ToolButtonTextOnly, this))
    , m_lock(button(lock, u"bandLock"_s, Qt::ToolButtonTextOnly, this))
{
    setObjectName(u"connectionBand"_s);
    setAutoFillBackground(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_text->setAccessibleDescription(tr("Connection"));
    m_readAt->setTextFormat(Qt::PlainText);
    m_readAt->setObjectName(u"bandReadAt"_s);
    m_readAt->setAccessibleDescription(tr("Last updated"));
    m_environment->setObjectName(u"bandEnvironment"_s);
    m_status->setObjectName(u"bandStatus"_s);
    for (QLabel *label : {m_environment, m_status}) {
        label->setTextFormat(Qt::PlainText);
        label->setAutoFillBackground(true);
        label->setContentsMargins(8, 0, 8, 0);
    }
    m_alerts->setObjectName(u"bandAlerts"_s);
    m_alerts->setToolTip(tr("Show the alerts that are firing"));
    setFiringAlerts(0);
    connect(m_alerts, &QToolButton::clicked, this, &ConnectionBand::alertsRequested);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_environment, m_text, m_status, m_alerts})
        style::setFont(widget, style::Text::PaneTitle);
    m_tick.setInterval(250); // often enough that the countdown skips no second
    connect(&m_tick, &QTimer::timeout, this, &ConnectionBand::reflectStatus);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &ConnectionBand::reflect);

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(style::barMargins);
    row->addStrut(m_alerts->sizeHint().height()); // so that the panes stay in place when a button appears
    row->addWidget(m_environment);
    row->addWidget(m_text, 1);
    row->addWidget(m_status);
    row->addWidget(m_alerts);
    row->addWidget(m_unlock);
    row->addWidget(m_lock);
    row->addSpacing(style::gap);
    row->addWidget(m_readAt);
    reflect();
}

void ConnectionBand::setSession(Session *session)
{
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    if (session) {
        connect(session, &Session::stateChanged, this, &ConnectionBand::reflect);
        connect(session, &Session::permissionsChanged, this, &ConnectionBand::reflect);
        connect(session, &Session::dataChanged, this, &ConnectionBand::reflectReading);
        connect(&session->loader(), &LetterLoader::changed, this, &ConnectionBand::reflectReading);
    }
    reflect();
}

void ConnectionBand::addIndicator(QWidget *indicator)
{
    auto *row = qobject_cast<QBoxLayout *>(layout());
    row->insertWidget(row->indexOf(m_alerts), indicator);
    style::setFont(indicator, style::Text::PaneTitle);
    setTabOrder(m_text, indicator);
}

void ConnectionBand::setFiringAlerts(int count)
{
    m_alerts->setText(tr("Alerts (%1)").arg(QLocale().toString(count)));
    m_alerts->setAccessibleName(m_alerts->text());
    m_alerts->setVisible(count > 0);
}

QString ConnectionBand::status() const
{
    if (!m_session || m_session->state() != Session::State::Ready || m_session->health().reachChangedAt() == 0)
        return {};
    const DepthSampler &sampler = m_session->depth();
    const EpochMs changedAt = m_session->health().reachChangedAt();
    const EpochMs now = sampler.now();
    const bool today = DisplayTime::at(changedAt).date() == DisplayTime::at(now).date();
    const QString when = today ? DisplayTime::minute(changedAt) : DisplayTime::dateAndMinute(changedAt);
    if (!m_session->isUnreachable())
        return !sampler.error() && now - changedAt < recoveryShownFor ? tr("Reconnected at %1").arg(when) : QString();
    const EpochMs left = sampler.sampledAt() + sampler.nextDelay().count() - now;
    return left > 0 ? tr("Offline since %1, retrying in %2 s").arg(when, QLocale().toString((left + 999) / 1000))
                    : tr("Offline since %1, retrying…").arg(when);
}

QString ConnectionBand::text() const
{
    if (!m_session)
        return tr("Not connected");
    if (isFileConnection(m_session->profile()))
        return tr("FILE · %1 · read-only").arg(visible(m_session->profile().name));
    QStringList parts;
    if (!m_session->isUnreachable())
        parts << sentences::environment(m_session->profile().environment).toUpper();
    parts << visible(m_session->profile().name);
    switch (m_session->state()) {
    case Session::State::Connecting:
        parts << tr("connecting…");
        break;
    case Session::State::Failed:
        parts << tr("not connected");
        break;
    case Session::State::Closed:
        parts << tr("disconnected");
        break;
    case Session::State::Ready:
        if (const QString generation = sentences::generation(m_session->info()); !generation.isEmpty())
            parts << generation;
        // Queue IDs and node names would say nothing here.
        if (const BrokerIdentity &identity = m_session->info().identity;
            !identity.name.isEmpty() || (!identity.id.isEmpty() && identity.members.isEmpty()))
            parts << (m_session->info().isAccount ? tr("account %1") : tr("cluster %1")).arg(visible(identity.label()));
        if (const QString &source = m_session->info().credentialSource; !source.isEmpty())
            parts << visible(source);
        break;
    }
    if (m_session->writeLock().isLocked())
        parts << tr("read-only");
    else if (const auto left = m_session->writeLock().unlockedFor(); left.count() > 0)
        parts << tr("unlocked until %1").arg(DisplayTime::minute(QDateTime::currentMSecsSinceEpoch() + left.count()));
    return parts.join(u" · "_s);
}

void ConnectionBand::reflect()
{
    m_text->setText(text());
    m_unlock->setVisible(m_session && m_session->writeLock().isLocked());
    m_lock->setVisible(m_session && !m_session->writeLock().isLocked()
                       && m_session->writeLock().unlockedFor().count() > 0);
    reflectReading();
    const bool offline = m_session && m_session->isUnreachable();
    const bool wasOffline = !m_environment->isHidden();
    m_environment->setText(offline ? sentences::environment(m_session->profile().environment).toUpper() : QString());
    m_environment->setVisible(offline);
    setAccessibleName(offline ? QString(m_environment->text() + u" · "_s + m_text->fullText()) : m_text->fullText());
    reflectStatus();
    reflectColours();
    if (offline != wasOffline && !m_status->isHidden()) {
        QAccessibleAnnouncementEvent announcement(this, m_status->text());
        QAccessible::updateAccessibility(&announcement);
    }
}

void ConnectionBand::reflectStatus()
{
    const QString shown = status();
    m_status->setText(shown);
    m_status->setVisible(!shown.isEmpty());
    if (shown.isEmpty())
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start();
}

void ConnectionBand::reflectColours()
{
    const QPalette base = QGuiApplication::palette();
    const bool offline = m_session && m_session->isUnreachable();
    const colours::Pair usual
        = m_session && m_session->state() != Session::State::Closed && m_session->state() != Session::State::Failed
        ? isFileConnection(m_session->profile()) ? colours::state(colours::State::Info, base)
                                                 : colours::environment(m_session->profile().environment, base)
        : colours::Pair{.background = base.color(QPalette::Window), .text = base.color(QPalette::WindowText)};
    const colours::Pair notice = colours::state(offline ? colours::State::Warning : colours::State::Success, base);
    paintIn(this, offline ? notice : usual);
    paintIn(m_environment, usual);
    // Inverted: the pale warning colour alone is too close to that of staging.
    paintIn(m_status, offline ? colours::Pair{.background = notice.text, .text = notice.background} : notice);
    paintIn(m_alerts, colours::state(colours::State::Error, base));
}

void ConnectionBand::reflectReading()
{
    const EpochMs at = m_session ? qMax(m_session->catalogue().readAt(), m_session->loader().readAt()) : 0;
    const bool reading = m_session && m_session->loader().state() == LetterLoader::State::Loading;
    m_readAt->setVisible(m_session && !isFileConnection(m_session->profile()));
    if (reading)
        m_readAt->setText(tr("loading…"));
    else if (at == 0)
        m_readAt->setText(tr("not loaded yet"));
    else
        m_readAt->setText(tr("updated %1").arg(DisplayTime::time(at)));
}

bool ConnectionBand::event(QEvent *event)
{
    if (event->type() == QEvent::ApplicationPaletteChange)
        reflect();
    return QWidget::event(event);
}

} // namespace dlo
