// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/failedchip.h"

#include "core/displaytime.h"
#include "views/text/timerange.h"

#include <QDateTime>

namespace dlo {

using namespace Qt::StringLiterals;

FailedChip::FailedChip(QWidget *parent)
    : QToolButton(parent)
{
    setObjectName(u"lettersFailedBetween"_s);
    setToolTip(tr("Only messages known to have failed in this time range are shown. Click to clear"));
    connect(this, &QToolButton::clicked, this, [this] { setRange(std::nullopt); });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &FailedChip::reflect);
    hide();
}

void FailedChip::setLetters(LetterTableModel *letters)
{
    m_letters = letters;
    reflect();
}

void FailedChip::setRange(const LetterTableModel::FailedBetween &range)
{
    if (m_letters)
        m_letters->setFailedBetween(range);
    reflect();
}

void FailedChip::reflect()
{
    setVisible(isFiltering());
    if (!isFiltering())
        return;
    const auto &range = *m_letters->failedBetween();
    const QString words
        = (m_letters->rangeUsesSendTime() ? tr("First sent %1") : tr("Failed %1", "a range of time: 09:40 to 09:55"))
              .arg(sentences::timeRange(range.first, range.second, QDateTime::currentMSecsSinceEpoch()));
    setText(words + u" ✕"_s);
    setAccessibleName(tr("%1: clear time range", "which letters are shown").arg(words));
}

} // namespace dlo
