// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/webhooksender.h"

#include "alerts/alertwebhook.h"

#include <QPointer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isWorthAnother(const Result<HttpResponse> &answer)
{
    constexpr int tooMany = 429;
    constexpr int serverTrouble = 500;
    if (answer)
        return answer->status == tooMany || answer->status >= serverTrouble;
    return answer.error().kind == ErrorKind::Network || answer.error().kind == ErrorKind::Timeout;
}

} // namespace

WebhookSender::~WebhookSender()
{
    m_http.close(); // what waits ends here, while the members still live
}

void WebhookSender::setTimes(std::chrono::milliseconds timeout, std::chrono::milliseconds firstWait)
{
    m_timeout = timeout;
    m_firstWait = firstWait;
}

void WebhookSender::send(const AlertWebhook &webhook, const AlertRecord &alert, bool test)
{
    if (alertwebhook::fault(webhook.url))
        Q_EMIT ended(alert, u"webhook-refused"_s, {});
    else if (m_underWay >= mostAtOnce)
        Q_EMIT ended(alert, u"webhook-many"_s, {});
    else
        QCoro::connect(post(webhook, alert, test), this, [] { });
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<void> WebhookSender::post(AlertWebhook webhook, AlertRecord alert, bool test)
{
    const QPointer self(this);
    ++m_underWay;
    Result<HttpResponse> answer = fail({.kind = ErrorKind::Cancelled});
    auto wait = m_firstWait;
    for (int tries = 1; tries <= mostTries; ++tries) {
        HttpRequest request;
        request.verb = "POST";
        request.url = webhook.url;
        request.headers.emplace_back("Content-Type", "application/json");
        request.body = alertwebhook::body(alert, test);
        request.timeout = m_timeout;
        request.maxBody = qint64(64) * 1024;
        request.idempotent = false;
        answer = co_await m_http.send(std::move(request));
        if (!self || m_http.isClosed())
            co_return;
        if (!isWorthAnother(answer) || tries == mostTries)
            break;
        if (!co_await m_http.wait(wait) || !self)
            co_return;
        wait *= 4;
    }
    --m_underWay;
    if (!answer)
        Q_EMIT ended(alert, answer.error().code, answer.error().serverText);
    else if (answer->status / 100 != 2)
        Q_EMIT ended(alert, u"webhook-status"_s, QString::number(answer->status));
    else
        Q_EMIT ended(alert, {}, {});
}

} // namespace dlo
