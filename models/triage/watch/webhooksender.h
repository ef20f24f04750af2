// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/webhookbody.h"
#include "base/core/httpclient.h"

#include <QCoroTask>
#include <QObject>
#include <QSet>

#include <chrono>
#include <list>
#include <functional>

namespace dlo {

/*! Posts to webhooks. Network errors, 429 and 5xx are retried, and a receiver recognises a retry by the alert's ID. The
   requests about one alert go out in order, so that a retried trigger cannot overtake its resolve. GUI thread. */
class WebhookSender : public QObject
{
    Q_OBJECT
public:
    static constexpr int mostTries = 3;
    static constexpr int mostAtOnce = 20;
    static constexpr std::size_t mostWaiting = 1000;

    struct Delivery
    {
        WebhookFormat format = WebhookFormat::Json;
        WebhookTarget target = {};
        AlertRecord alert = {};
        webhookbody::Event event = webhookbody::Event::Fired;
        ProxyOptions proxy = {};
        //! Called once at the end. \a mayRetry: it was neither accepted nor refused for good.
        std::function<void(bool mayRetry)> finished = {};
    };

    using QObject::QObject;
    ~WebhookSender() override;

    //! Reports by ended(). A target that alertwebhook::fault() refuses gets no request.
    void send(Delivery delivery);
    void setTimes(std::chrono::milliseconds timeout, std::chrono::milliseconds firstWait);

Q_SIGNALS:
    //! \a code: empty (2xx), "webhook-status", "webhook-refused", "webhook-many", or that of HttpClient's Error.
    //! \a detail: the status and the start of the body, or the Error's text; without the target's secrets. Not emitted
    //! when the end of an alert was delivered.
    void ended(const dlo::AlertRecord &alert, const QString &code, const QString &detail);

private:
    void startNext();
    QCoro::Task<void> post(Delivery delivery);
    QCoro::Task<Result<HttpResponse>> postOnce(Delivery delivery);
    void report(const Delivery &delivery, const Result<HttpResponse> &response);

    HttpClient m_http;
    std::chrono::milliseconds m_timeout = std::chrono::seconds(10);
    std::chrono::milliseconds m_firstWait = std::chrono::seconds(2);
    std::list<std::pair<QString, Delivery>> m_waiting; //!< with the alert's ID
    QSet<QString> m_inFlight; //!< alert IDs
};

} // namespace dlo
