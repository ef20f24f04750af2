// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/actionpreview.h"

#include <QSet>

/*! What the `where` condition of a reading queue or consumer group depends on. It is not evaluated: a copy matches as
    its original did unless it differs in something that the condition names. Any thread. */
namespace dlo::queen::filter {

//! Each word of \a condition that does not lead on to a member, in lower case: "tier" of `data.customer.tier`.
[[nodiscard]] QSet<QString> namesIn(const QString &condition);
//! Those of \a names that are the name of a member or header in which \a push differs from its original.
[[nodiscard]] QSet<QString> changedNames(const PreviewedPush &push, const QSet<QString> &names);

} // namespace dlo::queen::filter
