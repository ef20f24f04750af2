// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/session.h"
#include "support/await.h"
#include "repeats/repeatfailuretracker.h"
#include "repeats/redrivesummary.h"

#include <QTest>

namespace dlo::test {

//! After one redrive, a refresh counts as a check for repeat failures, and the counts agree with the \a left messages.
inline void expectRefreshToCheck(Session &session, qint64 left)
{
    const RepeatFailureTracker follower(session, session.journal(), nullptr, {});
    const auto latest = [&session] {
        return await(redrivesummary::latest(&session.journal(), session.broker())).value().value_or(RedriveSummary());
    };
    QTRY_VERIFY(!session.isBusy() && follower.isIdle());
    QVERIFY(!latest().checkedAt);
    QCOMPARE(follower.followed(), 1);
    session.refresh();
    QTRY_VERIFY(session.loader().tellsAll());
    QCOMPARE(follower.checkState(latest().id()), CheckState::Unsupported);
    QTRY_VERIFY(follower.isIdle());
    QCOMPARE(latest().run.diedAgain, 0);
    QTRY_VERIFY2(latest().checkedAt, qPrintable(follower.obstacleOf(latest().id())));
    QCOMPARE(session.counts().ofList(), left);
    QCOMPARE(session.listUpdater().newLetters(), 0);
}

} // namespace dlo::test
