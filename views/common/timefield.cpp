// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/timefield.h"

#include "base/core/typedtime.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QTimeZone>

namespace dlo {

//! Replaces the whole value, although usually just one section is selected.
void TimeField::keyPressEvent(QKeyEvent *event)
{
    const bool pastes = event->matches(QKeySequence::Paste) && !isReadOnly();
    const QDateTime at = pastes ? read(QGuiApplication::clipboard()->text()) : QDateTime();
    if (at.isValid())
        setDateTime(at);
    else
        QDateTimeEdit::keyPressEvent(event);
}

//! For text from the context menu or a drop.
QValidator::State TimeField::validate(QString &text, int &position) const
{
    const QDateTime at = read(text);
    const QValidator::State state = QDateTimeEdit::validate(text, position);
    if (state != QValidator::Invalid || !at.isValid())
        return state;
    text = textFromDateTime(at);
    position = 0;
    return QDateTimeEdit::validate(text, position);
}

QDateTime TimeField::read(const QString &text) const
{
    const auto named = typedvalue::moment(text, QDateTime::currentDateTime(timeZone()));
    if (!named)
        return {};
    // The value must not hold more than the field shows.
    const qint64 step = displayedSections().testFlag(SecondSection) ? 1000 : 60'000;
    return QDateTime::fromMSecsSinceEpoch(named->from - named->from % step, timeZone());
}

} // namespace dlo
