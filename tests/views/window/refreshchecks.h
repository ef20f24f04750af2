// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/session.h"
#include "support/await.h"
#include "triage/repeats/repeatfailuretracker.h"
#include "triage/history/redrivesummary.h"

#include <QLabel>
#include <QTest>

namespace dlo::test {

inline bool showsLabelWith(const QWidget &window, const QString &text)
{
    return std::ranges::any_of(window.findChildren<QLabel *>(), [&text](const QLabel *label) {
        return label->isVisible() && label->text().contains(text);
    });
}

//! After one redrive whose copy nobody consumes, it has not held, and the counts agree with the \a left messages.
inline void expectRefreshToCheck(Session &session, qint64 left)
{
    RepeatFailureTracker follower(session, session.journal(), {});
    const auto latest = [&session] {
        return await(redrivesummary::latest(&session.journal(), session.broker())).value().value_or(RedriveSummary());
    };
    QTRY_VERIFY(!session.isBusy() && follower.isIdle());
    QVERIFY(!latest().checkedAt);
    QCOMPARE(follower.followed(), 1);
    session.refresh();
    QTRY_VERIFY(session.loader().tellsAll());
    follower.verification().checkNow(latest().id());
    QTRY_VERIFY(follower.isIdle() && latest().verification.at > 0);
    QCOMPARE(latest().run.diedAgain, 0);
    QVERIFY(!latest().checkedAt && latest().verification.state() != Verification::State::Held);
    QCOMPARE(session.counts().ofList(), left);
    QCOMPARE(session.listUpdater().newLetters(), 0);
}

} // namespace dlo::test
