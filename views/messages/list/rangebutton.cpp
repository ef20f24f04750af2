// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/rangebutton.h"

#include "base/core/displaytime.h"
#include "session/session.h"
#include "views/common/text/timerange.h"
#include "views/common/rangedialog.h"

#include <QActionGroup>
#include <QMenu>

#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo {

RangeButton::RangeButton(QWidget *parent)
    : QToolButton(parent)
    , m_states(new QActionGroup(this))
{
    setObjectName(u"lettersRange"_s);
    setToolTip(tr("Choose the states and the time range to read from the broker"));
    setPopupMode(InstantPopup);
    auto *choices = new QMenu(this);
    addStates(choices);
    choices->addSeparator();
    addTimes(choices);
    setMenu(choices);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &RangeButton::reflect);
    reflect();
}

void RangeButton::addStates(QMenu *menu)
{
    const std::tuple<StateFilter, QString, QString> states[]
        = {{StateFilter::Open, u"rangeOpen"_s, tr("O&pen", "messages that are not handled yet")},
           {StateFilter::Handled, u"rangeHandled"_s, tr("&Handled")},
           {StateFilter::All, u"rangeAll"_s, tr("&All", "messages in any state")}};
    for (const auto &[filter, name, title] : states) {
        QAction *action = m_states->addAction(menu->addAction(title));
        action->setObjectName(name);
        action->setCheckable(true);
        connect(action, &QAction::triggered, this, [this, filter] {
            if (m_session)
                m_session->loader().setRange({filter, range().since, range().until});
        });
    }
}

void RangeButton::addTimes(QMenu *menu)
{
    const auto add = [this, menu](const QString &name, const QString &title, const auto &slot) {
        menu->addAction(title, this, slot)->setObjectName(name);
    };
    // The start is fixed when it is chosen, so that a refresh drops no row; the button shows it.
    const auto last = [this](qint64 hours) {
        return [this, hours] {
            if (m_session)
                setTimes(m_session->brokerClock().now() - hours * 3'600'000, std::nullopt);
        };
    };
    add(u"rangeAnyTime"_s, tr("Any &time"), [this] { setTimes(std::nullopt, std::nullopt); });
    add(u"rangeHour"_s, tr("&Last hour"), last(1));
    add(u"rangeDay"_s, tr("Last &24 hours"), last(24));
    add(u"rangeWeek"_s, tr("Last &7 days"), last(168));
    add(u"rangeCustom"_s, tr("&Custom time range…"), [this] {
        auto *dialog = new RangeDialog(range().since, range().until, this);
        connect(dialog, &QDialog::accepted, this, [this, dialog] { setTimes(dialog->since(), dialog->until()); });
        dialog->open();
    });
}

void RangeButton::openChoices()
{
    // The list's pane may be closed.
    menu()->popup(isVisible() ? mapToGlobal(rect().bottomLeft()) : window()->geometry().center());
    menu()->setActiveAction(m_states->checkedAction());
}

void RangeButton::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    if (session) {
        connect(session, &Session::stateChanged, this, &RangeButton::reflect);
        connect(&session->loader(), &LetterLoader::changed, this, &RangeButton::reflect);
    }
    reflect();
}

ReadRange RangeButton::range() const
{
    return m_session ? m_session->loader().query().range : ReadRange();
}

void RangeButton::setTimes(std::optional<qint64> since, std::optional<qint64> until)
{
    if (m_session)
        m_session->loader().setRange({range().states, since, until});
}

QString RangeButton::timeText() const
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto moment = [now](qint64 at) {
        const bool today = DisplayTime::at(at).date() == DisplayTime::at(now).date();
        return today ? DisplayTime::minute(at) : DisplayTime::dateAndMinute(at);
    };
    const ReadRange shown = range();
    if (shown.since && shown.until)
        return sentences::timeRange(*shown.since, *shown.until, now);
    if (shown.since)
        return tr("since %1", "a time").arg(moment(*shown.since));
    return shown.until ? tr("before %1", "a time").arg(moment(*shown.until)) : QString();
}

void RangeButton::reflect()
{
    setVisible(m_session && m_session->policy().listsHandled());
    QAction *state = m_states->actions().at(qsizetype(range().states));
    state->setChecked(true);
    const QString time = timeText();
    setText(time.isEmpty() ? state->iconText() : state->iconText() + u" · "_s + time);
    setAccessibleName(tr("Messages to read: %1").arg(text()));
}

} // namespace dlo
