// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/expirynotice.h"

#include "base/core/displaytime.h"
#include "views/overview/depth/forecasttexts.h"

#include <utility>

namespace dlo {

using namespace Qt::StringLiterals;

ExpiryNotice::ExpiryNotice(QWidget *parent)
    : Banner(parent)
    , m_watch(new ExpiryWatch(this))
{
    setObjectName(u"lettersExpiry"_s);
    connect(m_watch, &ExpiryWatch::changed, this, &ExpiryNotice::reflect);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &ExpiryNotice::reflect);
}

void ExpiryNotice::setLetters(LetterTableModel *letters)
{
    m_told = 0;
    dismiss();
    m_watch->setLetters(letters);
    reflect();
}

QString ExpiryNotice::sentence(const ExpiryWatch::Figures &figures, EpochMs now)
{
    const EpochMs at = figures.first.value_or(now);
    const bool today = DisplayTime::at(at).date() == DisplayTime::at(now).date();
    const QString time = today ? DisplayTime::minute(at) : DisplayTime::dateAndMinute(at);
    return tr("%Ln message(s) expire within 24 hours, the first at %1.", nullptr, int(figures.letters)).arg(time);
}

void ExpiryNotice::reflect()
{
    const auto &figures = m_watch->figures();
    const qint64 told = std::exchange(m_told, figures.letters);
    if (figures.letters == 0)
        return dismiss();
    if (isHidden() && figures.letters <= told)
        return; // it was closed
    const EpochMs left = *figures.first - m_watch->now();
    if (left <= 0) {
        return show(Kind::Warning,
                    {tr("%Ln open message(s) are past their retention or reach it within 24 hours.", nullptr,
                        int(figures.letters)),
                     tr("The broker may delete them at any moment, so export or republish them now.")
                         .append(u' ' + m_note)
                         .trimmed()});
    }
    show(Kind::Warning,
         {sentence(figures, m_watch->now()),
          tr("Time left: about %1. The broker deletes expired messages, so export or republish them first.")
              .arg(forecasttexts::duration({left, left, left}))
              .append(u' ' + m_note)
              .trimmed()});
}

} // namespace dlo
