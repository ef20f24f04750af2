// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/review/send/preflightpanel.h"

#include <QTest>

namespace dlo::test {

//! Waits until the dialogs under \a window have checked the effects of their actions.
inline void waitForPreflights(const QWidget *window)
{
    const auto isChecking = [](const PreflightPanel *panel) {
        return panel->planCheck() && panel->planCheck()->state() == PlanCheck::State::Running;
    };
    const auto isDone = [&] { return std::ranges::none_of(window->findChildren<PreflightPanel *>(), isChecking); };
    QVERIFY(isDone() || QTest::qWaitFor(isDone, 60'000));
}

} // namespace dlo::test
