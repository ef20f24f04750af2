// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/webhooksender.h"

#include "monitoring/alerts/alertwebhook.h"
#include "base/core/errorcode.h"

#include <QHostAddress>
#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::milliseconds longestRetryAfter = std::chrono::minutes(1);
constexpr qsizetype longestShownResponse = 300;

bool isWorthAnother(const Result<HttpResponse> &answer)
{
    constexpr int requestTimeout = 408;
    constexpr int tooMany = 429;
    constexpr int serverTrouble = 500;
    if (answer)
        return answer->status == requestTimeout || answer->status == tooMany || answer->status >= serverTrouble;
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

void WebhookSender::send(Delivery delivery)
{
    if (!delivery.finished)
        delivery.finished = [](bool) { };
    if (alertwebhook::fault(delivery.target, delivery.format)) {
        delivery.finished(false);
        Q_EMIT ended(delivery.alert, codeName(ErrorCode::WebhookRefused), {});
    } else if (m_waiting.size() >= mostWaiting) {
        delivery.finished(true);
        Q_EMIT ended(delivery.alert, codeName(ErrorCode::WebhookMany), {});
    } else {
        const auto id = webhookbody::alertId(delivery.alert);
        m_waiting.emplace_back(id, std::move(delivery));
        startNext();
    }
}

void WebhookSender::startNext()
{
    const auto next
        = std::ranges::find_if(m_waiting, [this](const auto &each) { return !m_inFlight.contains(each.first); });
    if (next == m_waiting.end() || m_inFlight.size() >= mostAtOnce)
        return;
    m_inFlight.insert(next->first);
    auto delivery = std::move(next->second);
    m_waiting.erase(next);
    post(std::move(delivery));
}

QCoro::Task<void> WebhookSender::post(Delivery delivery)
{
    const QPointer self(this);
    Result<HttpResponse> response = fail({.kind = ErrorKind::Cancelled});
    auto wait = m_firstWait;
    for (int tries = 1; tries <= mostTries; ++tries) {
        response = co_await postOnce(delivery);
        if (!self || m_http.isClosed())
            co_return;
        if (!isWorthAnother(response) || tries == mostTries)
            break;
        const auto asked = response ? response->retryAfter().value_or(wait) : wait;
        const bool hasWaited = co_await m_http.wait(std::max(wait, std::min(asked, longestRetryAfter)));
        if (!hasWaited || !self)
            co_return;
        wait *= 4;
    }
    m_inFlight.remove(webhookbody::alertId(delivery.alert));
    delivery.finished(!response || isWorthAnother(response));
    report(delivery, response);
    if (self)
        startNext();
}

QCoro::Task<Result<HttpResponse>> WebhookSender::postOnce(Delivery delivery)
{
    // Plain HTTP is allowed only for this computer, so it must not travel to a proxy on another one.
    const QUrl url = alertwebhook::urlOf(delivery.target);
    if (const auto proxy = ProxySettings::parse(delivery.proxy.setting);
        url.scheme() == "http"_L1 && proxy && !QHostAddress(proxy->host).isLoopback())
        delivery.proxy = {.setting = u"none"_s};
    // It applies to the next request; those in flight keep their proxy.
    if (const auto routed = m_http.setTls({.proxy = delivery.proxy}); !routed)
        co_return fail(routed.error());
    HttpRequest request;
    request.verb = "POST";
    request.url = url;
    request.headers.emplace_back("Content-Type", "application/json");
    if (delivery.format == WebhookFormat::Json && !delivery.target.authorization.isEmpty())
        request.secretHeaders.emplace_back("Authorization", delivery.target.authorization);
    request.secretBody = webhookbody::of(delivery.format, delivery.target, delivery.alert, delivery.event);
    request.timeout = m_timeout;
    request.maxBody = qint64(64) * 1024;
    request.idempotent = false;
    co_return co_await m_http.send(std::move(request));
}

void WebhookSender::report(const Delivery &delivery, const Result<HttpResponse> &response)
{
    using webhookbody::Event;
    const auto shown = [&delivery](const QString &text) {
        return alertwebhook::redact(delivery.target, text).simplified().left(longestShownResponse);
    };
    if (!response) {
        const Error &error = response.error();
        const auto host = alertwebhook::urlOf(delivery.target).host();
        Q_EMIT ended(delivery.alert, error.code,
                     host + ": "_L1 + shown(error.serverText.isEmpty() ? error.code.text() : error.serverText));
        return;
    }
    const auto body = shown(QString::fromUtf8(response->body));
    const QString detail = QString::number(response->status) + (body.isEmpty() ? QString() : " (%1)"_L1.arg(body));
    if (response->status / 100 != 2)
        Q_EMIT ended(delivery.alert, codeName(ErrorCode::WebhookStatus), detail);
    else if (delivery.event == Event::Fired || delivery.event == Event::Test)
        Q_EMIT ended(delivery.alert, {}, detail);
}

} // namespace dlo
