// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "brokers/brokerregistry.h"
#include "base/core/httpclient.h"
#include "practice/practicebroker.h"
#include "redrive/preflight/preflight.h"
#include "redrive/redriverunner.h"
#include "support/await.h"

#include <QTemporaryDir>
#include <QTest>

namespace dlo::test {

using namespace Qt::StringLiterals;

//! Every dead letter of \a queue, from the broker's own list.
inline std::vector<DeadLetter> listAll(Broker &broker, const QString &queue)
{
    std::vector<DeadLetter> all;
    for (const auto reader = broker.read({.queue = queue}, ReadAhead::None); !reader->atEnd();) {
        const auto page = await(reader->next());
        if (!page)
            qFatal("the list cannot be read: %s", qPrintable(page.error().code));
        for (const DeadLetter &letter : page->letters) {
            if (!std::ranges::contains(all, letter.key(), &DeadLetter::key))
                all.push_back(letter);
        }
    }
    return all;
}

//! One desktop: a journal of its own.
struct Operator
{
    QTemporaryDir dir;
    Journal journal{dir.filePath(u"journal.sqlite"_s)};
    Redriver::Origin origin{.broker = u"broker"_s};

    [[nodiscard]] std::unique_ptr<Preflight> preflight(const RedrivePlan &plan, Broker &broker,
                                                       Preflight::Mode mode = Preflight::Mode::DryRun)
    {
        auto made = std::make_unique<Preflight>(plan, origin, journal);
        made->setBroker(&broker);
        made->setMode(mode);
        made->start();
        if (!QTest::qWaitFor([&] { return made->state() != Preflight::State::Running; }, patience))
            qFatal("the preflight does not end");
        return made;
    }

    //! Until it has finished or paused.
    [[nodiscard]] std::unique_ptr<RedriveRunner> run(const RedrivePlan &plan, Broker &broker)
    {
        using State = RedriveRunner::State;
        auto made = std::make_unique<RedriveRunner>(plan, origin, journal);
        made->redriver().setBroker(&broker);
        made->setRun(await(journal.beginRun({.broker = origin.broker})).value());
        made->start();
        if (!QTest::qWaitFor([&] { return made->state() == State::Finished || made->state() == State::Paused; },
                             patience))
            qFatal("the run does not end");
        return made;
    }

    //! The letters in the trash, with the payloads that it has.
    [[nodiscard]] QHash<LetterKey, DeadLetter> trash()
    {
        QHash<LetterKey, DeadLetter> kept;
        const auto entries = await(journal.entries(100'000));
        for (const JournalEntry &entry : entries.value()) {
            if (fateOf(entry))
                kept.insert(entry.letter, await(journal.kept(entry.id)).value());
        }
        return kept;
    }

    static constexpr int patience = 60'000; //!< milliseconds
};

//! An empty practice Queen with the queue "refunds", and a client.
struct QueenWorld
{
    const QString queue = u"refunds"_s;
    practice::PracticeBroker server;
    std::unique_ptr<Broker> client;

    explicit QueenWorld(practice::Profile profile, bool encrypted = false)
        : server({.profile = profile, .letters = 0, .consumers = false})
        , m_encrypted(encrypted)
    {
        if (!server.start())
            qFatal("the practice broker does not start");
        setDeduplication(true);
        client = std::move(*makeBroker({.kind = u"queen"_s, .url = server.url()}));
        if (!await(client->probe()))
            qFatal("the practice broker is not recognised");
    }

    void setDeduplication(bool on)
    {
        const QByteArray body = R"({"queue":"refunds","options":{"deadLetterQueue":true,"encryptionEnabled":)"_ba
            + (m_encrypted ? "true" : "false") + R"(,"dedupWindowSeconds":)" + (on ? "3600" : "0") + "}}";
        HttpClient http;
        const auto response = await(http.send({.verb = "POST",
                                               .url = server.url().resolved(QUrl(u"/api/v1/configure"_s)),
                                               .headers = {{"Content-Type", "application/json"}},
                                               .body = body}));
        if (!response || response->status != 200)
            qFatal("the queue cannot be configured");
    }

    //! One message, dead for each of \a groups. It is a new message also when its id was used before.
    void bury(const QString &id, const QByteArray &payload, const QStringList &groups,
              const QString &partition = u"p"_s, const QString &error = u"broken"_s)
    {
        const bool reused = m_ids.contains({partition, id});
        m_ids.insert({partition, id});
        if (reused)
            setDeduplication(false);
        server.addDeadLetter(queue, partition, groups.front(), id, payload, error);
        if (reused)
            setDeduplication(true);
        for (const QString &group : groups.mid(1))
            server.addDeadLetter(queue, partition, group, id, payload, error);
    }

    [[nodiscard]] std::vector<DeadLetter> letters(const QString &group = {}) const
    {
        auto all = listAll(*client, queue);
        std::erase_if(all, [&](const DeadLetter &letter) { return !group.isEmpty() && letter.address.group != group; });
        return all;
    }

    //! The payloads that were sent to the queue, oldest first.
    [[nodiscard]] QByteArrayList arrived() const
    {
        QByteArrayList payloads;
        for (const auto &message : server.messages(queue))
            payloads.append(message.payload);
        return payloads;
    }

private:
    bool m_encrypted;
    QSet<std::pair<QString, QString>> m_ids;
};

} // namespace dlo::test
