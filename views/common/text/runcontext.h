// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoreApplication>

namespace dlo::runtexts {

//! The context under which the files of this namespace are translated.
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

} // namespace dlo::runtexts
