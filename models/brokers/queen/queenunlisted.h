// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenlink.h"

#include <QSet>

namespace dlo::queen {

//! Whether Queen's JSON parser rejects \a json inside \a enclosingLevels containers, although it is valid. Any thread.
[[nodiscard]] bool exceedsParser(QByteArrayView json, int enclosingLevels = 0);

/*! The transaction IDs of the \a count dead letters of \a queue that 1.x cannot list. Empty unless all are found: they
    come from GET /api/v1/messages, which has only recent messages, and one row for all groups (queen-http.md section
   2).
    \a listedAsNull: the IDs of listed dead letters whose payload is null, as it is there for an unreadable one. */
QCoro::Task<QStringList> identifyUnlisted(QPointer<QueenLink> link, QString queue, qsizetype count,
                                          QSet<QString> listedAsNull);

} // namespace dlo::queen
