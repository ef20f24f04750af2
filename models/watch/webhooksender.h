// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "alerts/alertrule.h"
#include "core/httpclient.h"

#include <QCoroTask>
#include <QObject>

#include <chrono>

namespace dlo {

/*! Tells webhooks of alerts: a POST with JSON (alertwebhook::body()), without credentials. It is tried again where
   nobody may have heard, at most three times in all; a receiver tells repeated tries by the alertId in it. GUI thread.
 */
class WebhookSender : public QObject
{
    Q_OBJECT
public:
    static constexpr int mostTries = 3;
    static constexpr int mostAtOnce = 20;

    using QObject::QObject;
    ~WebhookSender() override;

    //! Tells by ended(). An address that alertwebhook::fault() refuses is not asked.
    void send(const AlertWebhook &webhook, const AlertRecord &alert, bool test);
    void setTimes(std::chrono::milliseconds timeout, std::chrono::milliseconds firstWait);

Q_SIGNALS:
    //! \a code: empty (a status of 2xx), "webhook-refused", "webhook-status" (with the number), "webhook-many", or that
    //! of the Error with which HttpClient::send() ended.
    void ended(const dlo::AlertRecord &alert, const QString &code, const QString &detail);

private:
    QCoro::Task<void> post(AlertWebhook webhook, AlertRecord alert, bool test);

    HttpClient m_http;
    std::chrono::milliseconds m_timeout = std::chrono::seconds(10);
    std::chrono::milliseconds m_firstWait = std::chrono::seconds(2);
    int m_underWay = 0;
};

} // namespace dlo
