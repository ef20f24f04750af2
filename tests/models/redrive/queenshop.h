// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "models/redrive/queenworld.h"
#include "redrive/plan/methodchoice.h"
#include "redrive/preflight/plancheck.h"
#include "redrive/verification/verifier.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace dlo::test {

//! A practice Queen with producers and consumers, and an operator who takes every default.
struct QueenShop : QueenWorld
{
    Operator who;

    explicit QueenShop(practice::Profile profile = practice::Profile::Raft30)
        : QueenWorld(profile)
    { }

    //! A GET, or with \a body a POST.
    QJsonObject api(const QString &path, const QJsonObject &body = {})
    {
        const auto response
            = await(m_http.send({.verb = body.isEmpty() ? "GET" : "POST",
                                 .url = server.url().resolved(QUrl(u"/api/v1/"_s + path)),
                                 .headers = {{"Content-Type", "application/json"}},
                                 .body = body.isEmpty() ? QByteArray() : QJsonDocument(body).toJson()}));
        if (!response || response->status >= 300)
            qFatal("the request for %s has failed", qPrintable(path));
        return QJsonDocument::fromJson(response->body).object();
    }

    void push(const QString &to, const QString &partition, const QJsonArray &payloads)
    {
        QJsonArray items;
        for (const auto payload : payloads)
            items += QJsonObject{{u"queue"_s, to}, {u"partition"_s, partition}, {u"payload"_s, payload}};
        api(u"push"_s, {{u"items"_s, items}});
    }

    //! Takes all that waits for \a group, and fails it if there is an \a error. Returns the transaction IDs.
    QStringList consume(const QString &error = {}, const QString &group = u"billing"_s, const QString &from = {})
    {
        const QString path = u"pop/queue/%1?consumerGroup=%2&subscriptionMode=all&batch=100&wait=false"_s.arg(
            from.isEmpty() ? queue : from, group);
        QStringList ids;
        for (QJsonArray messages; !(messages = api(path)[u"messages"].toArray()).isEmpty();) {
            for (const auto each : std::as_const(messages)) {
                const QJsonObject message = each.toObject();
                ids += message[u"transactionId"].toString();
                api(u"ack"_s,
                    {{u"transactionId"_s, message[u"transactionId"]},
                     {u"partitionId"_s, message[u"partitionId"]},
                     {u"leaseId"_s, message[u"leaseId"]},
                     {u"consumerGroup"_s, group},
                     {u"status"_s, error.isEmpty() ? u"completed"_s : u"dlq"_s},
                     {u"error"_s, error}});
            }
        }
        return ids;
    }

    [[nodiscard]] RedrivePlan defaultPlan(const PlannedLetters &selected)
    {
        return {.action = await(harmlessAction({}, selected, client.get(), {}, {&who.journal, who.origin.broker})),
                .letters = selected};
    }

    [[nodiscard]] std::unique_ptr<PlanCheck> check(const RedrivePlan &plan, const QueueAnswers &answers = {})
    {
        auto made = std::make_unique<PlanCheck>(plan, answers, [this](RedrivePlan pass, QObject *parent) {
            auto *preflight = new Preflight(std::move(pass), who.origin, who.journal, parent);
            preflight->setBroker(client.get());
            return preflight;
        });
        QCoro::waitFor(made->runToEnd());
        return made;
    }

    //! Sends what the check lets through. Returns the codes of what it has left out.
    QStringList redrive(RedrivePlan plan, const QueueAnswers &answers = {})
    {
        const auto checked = check(plan, answers);
        plan.letters = checked->letters();
        if (!plan.letters.empty())
            std::ignore = who.run(plan, *client);
        QStringList codes;
        for (const Finding &finding : checked->leftOut())
            codes += finding.code();
        return codes;
    }

    //! Of the latest redrive, as a check would find it so much later.
    Verification verify(std::chrono::milliseconds later = {})
    {
        Verifier verifier(who.journal, who.origin.broker,
                          [later] { return QDateTime::currentMSecsSinceEpoch() + later.count(); });
        await(verifier.load(client.get(), {.rechecksHeld = true})).value();
        await(verifier.readProgress(client.get())).value();
        await(verifier.conclude(client.get(), Verifier::Reading::All)).value();
        Verification result = verifier.redrives().rbegin()->second.latest;
        result.failedAgain = std::ssize(verifier.failures());
        return result;
    }

private:
    HttpClient m_http;
};

} // namespace dlo::test
