// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/list/manyletters.h"
#include "redrive/plannedletters.h"

namespace dlo {

//! Hands what \a look makes of \a letters to \a done: at once when they are few, else after a worker has looked, if \a
//! context still lives.
template <typename Look, typename Done>
void lookThrough(const PlannedLetters &letters, Look look, QObject *context, Done done)
{
    if (letters.size() <= fewLetters)
        done(look(letters));
    else
        onWorker(std::move(look), letters).then(context, std::move(done));
}

} // namespace dlo
