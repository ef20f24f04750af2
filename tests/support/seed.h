// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QtEnvironmentVariables>

namespace dlo::test {

//! The seed for generated input: always the same, unless DLO_TEST_SEED gives another.
inline quint32 seed()
{
    bool given = false;
    const quint32 wanted = qgetenv("DLO_TEST_SEED").toUInt(&given);
    return given ? wanted : 8812;
}

} // namespace dlo::test
