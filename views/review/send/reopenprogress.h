// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/reopening.h"
#include "views/common/banner.h"

namespace dlo {

class Session;

//! reopenLetters() with a progress dialog that belongs to \a window. Updates the session, and returns what to report.
QCoro::Task<std::pair<Banner::Kind, sentences::Message>> reopenWithProgress(QPointer<Session> session, size_t count,
                                                                            std::function<LetterKey(size_t)> keyAt,
                                                                            Reopening which, QWidget *window);

} // namespace dlo
