// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/webhookbody.h"
#include "base/core/result.h"

#include <QCoroTask>

namespace dlo {

class Journal;

//! The latest event of an alert that a receiver has not accepted yet. It holds no secret.
struct PendingWebhook
{
    QString alertId = {};
    QString target = {}; //!< AlertWebhook::secretId
    webhookbody::Event event = webhookbody::Event::Fired;
};

//! Their table in the journal, so that they survive a restart. GUI thread.
namespace pendingwebhooks {

QCoro::Task<Result<void>> put(Journal &journal, const PendingWebhook &pending);
//! Unless a later event has replaced it.
QCoro::Task<Result<void>> remove(Journal &journal, const PendingWebhook &pending);
QCoro::Task<Result<std::vector<PendingWebhook>>> all(Journal &journal);

} // namespace pendingwebhooks

} // namespace dlo
