// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/healthysamples.h"

#include "base/core/job.h"
#include "messages/diagnosis/queueexpectations.h"
#include "session/fileconnection.h"
#include "session/heldfixes.h"
#include "session/session.h"

namespace dlo {

struct HealthySamples::Sampled
{
    SampleLoader loader = {};
    SampleLoader::Given given = {};
    QPointer<Broker> broker = nullptr; //!< that the loader has asked
    EpochMs listedAt = 0; //!< LetterLoader::startedAt() of the list that was used
    bool isDue = true;
    bool isLoading = false;
};

HealthySamples::HealthySamples(Session &session)
    : m_session(session)
    , m_expectations(std::make_shared<QueueExpectations>())
{
    connect(&session, &Session::decodersChanged, this, [this] {
        for (const QString &queue : m_queues.keys())
            reload(queue);
    });
    connect(&session.heldFixes(), &HeldFixes::copiesHeld, this, [this] {
        for (const QString &queue : m_queues.keys()) {
            if (const auto source = of(queue).source();
                source != Expectations::Source::File && source != Expectations::Source::Processed)
                reload(queue);
        }
    });
}

Expectations HealthySamples::of(const QString &queue) const
{
    return m_expectations->of(queue);
}

bool HealthySamples::isLoading(const QString &queue) const
{
    return m_queues.contains(queue) && m_queues.value(queue)->isLoading;
}

bool HealthySamples::isDue(const QString &queue) const
{
    return !m_queues.contains(queue) || m_queues.value(queue)->isDue;
}

std::shared_ptr<HealthySamples::Sampled> HealthySamples::stateOf(const QString &queue)
{
    auto &state = m_queues[queue];
    if (!state)
        state = std::make_shared<Sampled>();
    return state;
}

void HealthySamples::followList()
{
    connect(&m_session.loader(), &LetterLoader::changed, this, &HealthySamples::onListChanged);
    connect(&m_session.letters(), &LetterTableModel::totalChanged, this, &HealthySamples::onListChanged);
}

void HealthySamples::onListChanged()
{
    const EntryList &entries = m_session.letters().store().entries();
    if (!entries.empty()
        && (m_session.loader().query().queue == entries.front().queue() || isFileConnection(m_session.profile())))
        request(entries.front().queue());
}

void HealthySamples::request(const QString &queue)
{
    const LetterLoader &list = m_session.loader();
    if (list.state() == LetterLoader::State::Loading
        && m_session.letters().store().entries().size() < SampleLoader::surveyedLetters && list.query().queue)
        return; // followList() asks again
    const auto state = stateOf(queue);
    // Another list may give what the last one did not.
    const bool isNewList = std::exchange(state->listedAt, list.startedAt()) != list.startedAt();
    state->isDue |= isNewList && (of(queue).isEmpty() || state->broker != m_session.client());
    prepare(queue, {});
}

void HealthySamples::reload(const QString &queue)
{
    stateOf(queue)->isDue = true;
    prepare(queue, {});
}

QCoro::Task<SampleLoader::Messages> HealthySamples::firstLetters(QString queue)
{
    co_return co_await onWorker([queue, all = m_session.letters().store().snapshot()] {
        SampleLoader::Survey survey;
        for (const LetterEntry &letter : *all) {
            if (letter.queue() == queue && survey.wants(letter.sourceQueue()))
                survey.letters.push_back(letter.letter());
        }

        return survey.letters;
    });
}

QCoro::Task<> HealthySamples::prepare(QString queue, SampleLoader::Messages letters)
{
    const QPointer<HealthySamples> self(this);
    const auto state = stateOf(queue);
    if (!state->isDue)
        co_return;
    while (self && state->isDue && !state->isLoading && m_session.isReady()) {
        state->isLoading = true;
        auto listed = co_await firstLetters(queue);
        if (!listed.empty())
            letters = std::move(listed);
        if (!self || letters.empty() || !m_session.isReady()) {
            state->isLoading = false;
            break; // it stays due
        }
        state->isDue = false;
        if (std::exchange(state->broker, m_session.client()) != m_session.client())
            state->loader = {}; // another credential may be allowed more
        const SampleLoader::Connection connection{m_session.client(), &m_session.journal(), m_session.broker()};
        const Expectations found = co_await state->loader.load(connection, letters, state->given);
        state->isLoading = false;
        if (self && !state->isDue)
            publish(queue, found);
    }
    if (self && !state->isLoading)
        Q_EMIT loaded();
}

void HealthySamples::publish(const QString &queue, const Expectations &found)
{
    if (found.isEmpty() && of(queue).isEmpty())
        return;
    m_expectations->set(queue, found);
    m_session.letters().refreshCauses();
    Q_EMIT changed(queue);
}

QCoro::Task<std::expected<void, FileFault>> HealthySamples::takeFile(QString queue, QString sourceQueue, QString path)
{
    const QPointer<HealthySamples> self(this);
    const SampleLoader::Connection connection{m_session.client(), &m_session.journal(), m_session.broker()};
    auto letters = co_await firstLetters(queue);
    if (letters.empty())
        letters.push_back({.address = {.queue = queue}, .sourceQueue = sourceQueue});
    const auto messages = co_await onWorker(&SampleLoader::readFile, path, userfile::Source::RegularFile);
    if (!messages)
        co_return std::unexpected(messages.error());
    if (!self)
        co_return std::expected<void, FileFault>();
    SampleLoader::Given given = stateOf(queue)->given;
    std::erase_if(given.file, [&](const DeadLetter &earlier) { return earlier.sourceQueue == sourceQueue; });
    for (const DeadLetter &message : *messages)
        given.file.emplace_back(message).sourceQueue = sourceQueue;
    SampleLoader loader;
    const Expectations found = co_await loader.load(connection, letters, given);
    if (found.forSource(sourceQueue).source() != Expectations::Source::File)
        co_return std::unexpected(SampleLoader::unusableFile(path));
    if (self) {
        const auto state = stateOf(queue);
        state->given = given;
        state->isDue = state->isLoading; // that result is out of date
        publish(queue, found);
    }
    co_return std::expected<void, FileFault>();
}

} // namespace dlo
