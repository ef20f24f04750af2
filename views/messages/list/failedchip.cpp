// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/failedchip.h"

#include "base/core/displaytime.h"
#include "views/common/text/timerange.h"

#include <QDateTime>

namespace dlo {

using namespace Qt::StringLiterals;

FailedChip::FailedChip(QWidget *parent)
    : FilterChip(parent)
{
    setObjectName(u"lettersFailedBetween"_s);
    connect(this, &QToolButton::clicked, this, [this] { setRange(std::nullopt); });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &FailedChip::reflect);
}

void FailedChip::setLetters(LetterTableModel *letters)
{
    if (m_letters)
        m_letters->disconnect(this);
    m_letters = letters;
    if (letters) {
        connect(letters, &LetterTableModel::orderChanged, this, &FailedChip::reflect);
        connect(letters, &QAbstractItemModel::modelReset, this, &FailedChip::reflect);
    }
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
    if (const auto &tail = m_letters->tail()) {
        const QString words = tr("Last %Ln in queue order", nullptr, int(tail->size()));
        setCondition(words);
        setToolTip(tr("%1. Click to clear", "a filter").arg(words));
        setAccessibleName(tr("%1: remove from the filter").arg(words));
        return;
    }
    const auto &range = *m_letters->failedBetween();
    const QString words
        = (m_letters->rangeUsesSendTime() ? tr("First sent %1") : tr("Failed %1", "a range of time: 09:40 to 09:55"))
              .arg(sentences::timeRange(range.first, range.second, QDateTime::currentMSecsSinceEpoch()));
    setCondition(words);
    setToolTip(words + u'\n' + tr("Only messages known to have failed in this time range are shown. Click to clear"));
    setAccessibleName(tr("%1: clear time range", "which letters are shown").arg(words));
}

} // namespace dlo
