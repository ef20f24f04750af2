// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/lettersnapshot.h"

#include "base/core/displaytime.h"
#include "messages/list/lettertablemodel.h"

#include <QDateTime>

namespace dlo {

LetterSnapshot LetterSnapshot::of(const LetterTableModel &model, Of of, const QString &line)
{
    LetterSnapshot snapshot{.letters = model.store().snapshot(), .usesSendTime = model.rangeUsesSendTime()};
    if (of != Of::All) {
        snapshot.failedBetween = model.failedBetween();
        snapshot.tail = model.tail();
    }
    if (of == Of::Shown)
        snapshot.search
            = LetterSearch::read(line, QDateTime::currentDateTime(DisplayTime::timeZone())).value_or(LetterSearch());
    snapshot.search.setDecoder(model.decoder());

    return snapshot;
}

bool LetterSnapshot::has(const LetterEntry &letter) const
{
    if (failedBetween) {
        const auto at = usesSendTime ? letter.ageFrom() : letter.failureTime();
        if (!at || *at < failedBetween->first || *at > failedBetween->second)
            return false;
    }
    return (!tail || tail->contains(letter)) && search.matches(letter);
}

} // namespace dlo
