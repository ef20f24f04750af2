// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectionband.h"

#include "base/core/displaytime.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/badge.h"
#include "views/common/namedparts.h"
#include "views/common/pill.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/connections/environmentlabel.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QAccessible>
#include <QAction>
#include <QDateTime>
#include <QHBoxLayout>
#include <QLocale>
#include <QStyleOption>
#include <QStylePainter>
#include <QToolButton>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr EpochMs recoveryShownFor = 30'000;
constexpr int stripeHeight = 3;
constexpr int bandMargin = 12;
constexpr int maxNameWidth = 260;
constexpr int maxSearchWidth = 560;

QToolButton *bandButton(QAction *action, const QString &name, QWidget *parent)
{
    auto *button = namedWidget<QToolButton>(name, parent);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    button->setAccessibleName(action->text().remove(u'&'));
    return button;
}

//! A button that looks like a search field.
class SearchButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        QStylePainter painter(this);
        QStyleOptionFrame field;
        field.initFrom(this);
        field.lineWidth = 1;
        painter.drawPrimitive(QStyle::PE_PanelLineEdit, field);
        const QRect inner = rect().adjusted(bandMargin, 0, -bandMargin, 0);
        painter.setPen(colours::muted(palette()));
        painter.drawText(inner, Qt::AlignLeading | Qt::AlignVCenter,
                         fontMetrics().elidedText(text().replace("&&"_L1, "&"_L1), Qt::ElideRight, inner.width()));
    }
};

class AlertsButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

    QSize sizeHint() const override
    {
        return pill::size(text(), font()).expandedTo({0, style::rowHeight(font())}) + QSize(style::smallGap, 0);
    }

protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        QStylePainter painter(this);
        pill::paint(painter,
                    QStyle::alignedRect(layoutDirection(), Qt::AlignCenter, pill::size(text(), font()), rect()), text(),
                    pill::Tone::Problem, palette());
        if (hasFocus()) {
            QStyleOptionFocusRect focus;
            focus.initFrom(this);
            painter.drawPrimitive(QStyle::PE_FrameFocusRect, focus);
        }
    }
};

} // namespace

ConnectionBand::ConnectionBand(QAction *refresh, QAction *unlock, QAction *lock, QWidget *parent)
    : QWidget(parent)
    , m_identity(new QWidget(this))
    , m_name(elidedLabel("bandName", m_identity))
    , m_environment(namedWidget<Badge>("bandEnvironment", m_identity))
    , m_search(namedWidget<SearchButton>("bandSearch", this))
    , m_stateArea(new QWidget(this))
    , m_details(elidedLabel("bandText", m_stateArea))
    , m_status(namedWidget<Badge>("bandStatus", m_stateArea))
    , m_alerts(namedWidget<AlertsButton>("bandAlerts", m_stateArea))
    , m_unlock(bandButton(unlock, u"bandUnlock"_s, m_stateArea))
    , m_lock(bandButton(lock, u"bandLock"_s, m_stateArea))
    , m_refresh(bandButton(refresh, u"bandRefresh"_s, this))
{
    onEvent(this, QEvent::FontChange, [this] { reserveWidths(); });
    setObjectName(u"connectionBand"_s);
    setBackgroundRole(QPalette::Window);
    setAutoFillBackground(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_name->setAccessibleDescription(tr("Connection"));
    style::setFont(m_name, style::Text::PaneTitle);
    style::setFont(m_environment, style::Text::Caption);
    setSearch({});
    m_search->setCursor(Qt::IBeamCursor);
    style::setMuted(m_details);
    m_alerts->setAutoRaise(true);
    m_alerts->setToolTip(tr("Show the alerts that are firing"));
    m_tick.setInterval(250); // The countdown must not skip a second.
    buildLayout();

    connect(m_search, &QToolButton::clicked, this, &ConnectionBand::searchRequested);
    connect(m_alerts, &QToolButton::clicked, this, &ConnectionBand::alertsRequested);
    connect(&m_tick, &QTimer::timeout, this, &ConnectionBand::updateStatus);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &ConnectionBand::updateConnection);
    setFiringAlerts(0);
    updateConnection();
}

void ConnectionBand::buildLayout()
{
    auto *identity = innerRow(m_identity, style::smallGap);
    identity->addWidget(m_name, 1);
    identity->addWidget(m_environment);
    identity->addStretch();

    QSizePolicy reserved = m_alerts->sizePolicy();
    reserved.setRetainSizeWhenHidden(true);
    m_alerts->setSizePolicy(reserved);
    m_status->setMinimumWidth(1); // In a narrow window, it shrinks before the buttons do.
    auto *state = paddedRow(m_stateArea, {style::smallGap, 0, 0, 0});
    state->addWidget(m_details, 1);
    state->addWidget(m_status);
    state->addStretch();
    for (QToolButton *button : {m_alerts, m_unlock, m_lock})
        state->addWidget(button);

    // These two share the free width in a fixed ratio, whatever they contain.
    m_search->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_search->setMaximumWidth(maxSearchWidth);
    m_stateArea->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *row = paddedRow(this, {bandMargin, style::smallGap, style::pageMargins.right(), style::gap + stripeHeight},
                          style::gap);
    row->addWidget(m_identity);
    row->addWidget(m_search, 2);
    row->addWidget(m_stateArea, 3);
    row->addWidget(m_refresh);
}

//! The search box starts where the page's content does, unless the connection's name needs more space.
void ConnectionBand::reserveWidths()
{
    const QFontMetrics bold(style::font(style::Text::PaneTitle, font()));
    const int name = qMin(maxNameWidth, bold.horizontalAdvance(m_name->fullText()) + style::smallGap);
    const QString widestLabel = m_session ? tr("%1 · locked").arg(environmentLabel(m_session->profile())) : QString();
    m_name->setMaximumWidth(name);
    m_identity->setFixedWidth(qMax(style::sidebarWidth + style::pageMargins.left() - bandMargin - style::gap,
                                   name + style::gap + pill::size(widestLabel, font()).width()));
    m_alerts->setMinimumWidth(pill::size(tr("%Ln alert(s)", nullptr, 99), font()).width() + style::smallGap);
    for (QToolButton *button : {m_unlock, m_lock})
        button->setMinimumWidth(qMax(m_unlock->sizeHint().width(), m_lock->sizeHint().width()));
}

void ConnectionBand::setSearch(const QString &summary)
{
    constexpr qsizetype maxLength = 200;
    const QString prompt = tr("Find a message, queue or command (%1)")
                               .arg(QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText));
    QString text = summary.isEmpty() ? prompt : summary.left(maxLength);
    m_search->setAccessibleName(text);
    m_search->setAccessibleDescription(summary.isEmpty() ? QString() : prompt);
    m_search->setText(text.replace(u'&', "&&"_L1));
}

void ConnectionBand::setResultsAction(QAction *action)
{
    QToolButton *button = bandButton(action, u"bandResults"_s, m_stateArea);
    qobject_cast<QBoxLayout *>(m_stateArea->layout())->insertWidget(0, button);
    setTabOrder(m_search, button);
    button->setVisible(action->isEnabled());
    connect(action, &QAction::enabledChanged, button, &QWidget::setVisible);
}

QWidget *ConnectionBand::searchBox() const
{
    return m_search;
}

void ConnectionBand::setSession(Session *session)
{
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    if (session) {
        connect(session, &Session::stateChanged, this, &ConnectionBand::updateConnection);
        connect(session, &Session::permissionsChanged, this, &ConnectionBand::updateConnection);
    }
    updateConnection();
}

void ConnectionBand::addIndicator(QWidget *indicator)
{
    auto *row = qobject_cast<QBoxLayout *>(m_stateArea->layout());
    row->insertWidget(row->indexOf(m_alerts), indicator);
    style::setFont(indicator, style::Text::PaneTitle);
    setTabOrder(m_search, indicator);
}

void ConnectionBand::setFiringAlerts(int count)
{
    m_alerts->setText(tr("%Ln alert(s)", nullptr, count));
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
    const QString when = sentences::minuteOrDate(changedAt, now);
    if (!m_session->isUnreachable())
        return !sampler.error() && now - changedAt < recoveryShownFor ? tr("Reconnected at %1").arg(when) : QString();
    const EpochMs left = sampler.sampledAt() + sampler.nextDelay().count() - now;
    return left > 0 ? tr("Offline since %1, retrying in %2 s").arg(when, QLocale().toString((left + 999) / 1000))
                    : tr("Offline since %1, retrying…").arg(when);
}

QString ConnectionBand::details() const
{
    if (!m_session)
        return {};
    if (isFileConnection(m_session->profile()))
        return tr("read-only");
    QStringList parts;
    if (const auto left = m_session->writeLock().unlockedFor(); left.count() > 0)
        parts << tr("unlocked until %1").arg(DisplayTime::minute(QDateTime::currentMSecsSinceEpoch() + left.count()));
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
    return parts.join(u" · "_s);
}

void ConnectionBand::updateConnection()
{
    const bool isLocked = m_session && m_session->writeLock().isLocked();
    m_name->setText(m_session ? visible(m_session->profile().name) : tr("Not connected"));
    if (m_session) {
        const QString label = environmentLabel(m_session->profile());
        m_environment->show(m_session->profile().environment, isLocked ? tr("%1 · locked").arg(label) : label);
    } else {
        m_environment->clear();
        m_environment->hide();
    }
    m_details->setText(details());
    m_unlock->setVisible(isLocked);
    m_lock->setVisible(m_session && !isLocked && m_session->writeLock().unlockedFor().count() > 0);
    setAccessibleName(sentences::dotted({m_name->fullText(), m_environment->text(), m_details->fullText()}));
    reserveWidths();
    updateStatus();
    update();
    const bool isOffline = m_session && m_session->isUnreachable();
    if (std::exchange(m_wasOffline, isOffline) != isOffline && !m_status->isHidden()) {
        QAccessibleAnnouncementEvent announcement(this, m_status->text());
        QAccessible::updateAccessibility(&announcement);
    }
}

void ConnectionBand::updateStatus()
{
    const QString text = status();
    m_details->setVisible(text.isEmpty());
    if (text.isEmpty()) {
        m_status->clear();
        m_status->hide();
        m_tick.stop();
        return;
    }
    m_status->show(m_session->isUnreachable() ? colours::State::Warning : colours::State::Success, text);
    if (!m_tick.isActive())
        m_tick.start();
}

void ConnectionBand::paintEvent(QPaintEvent * /*event*/)
{
    const Environment environment = m_session ? m_session->profile().environment : Environment::Development;
    const int thickness = environment == Environment::Development ? 1 : stripeHeight;
    QPainter(this).fillRect(0, height() - thickness, width(), thickness, colours::stripe(environment, palette()));
}

} // namespace dlo
