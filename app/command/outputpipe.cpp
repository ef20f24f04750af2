// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/outputpipe.h"

#include "base/platform/console.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

namespace dlo {

struct OutputPipe::State
{
    std::mutex mutex = {};
    std::condition_variable changed = {};
    QByteArray waiting = {};
    bool writing = false;
    int error = 0;
    bool isGathering = false;
    bool closing = false;
    bool abandoned = false; //!< drain() has waited for the reader in vain

    [[nodiscard]] bool hasMore() const { return error == 0 && (writing || !waiting.isEmpty()); }
    void work(int descriptor)
    {
        std::unique_lock lock(mutex);
        while (true) {
            changed.wait(lock, [this] { return closing || !waiting.isEmpty(); });
            if (waiting.isEmpty() || error != 0 || closing)
                return;
            const QByteArray bytes = std::exchange(waiting, {});
            writing = true;
            lock.unlock();
            const int failed = platform::writeAll(descriptor, bytes);
            lock.lock();
            writing = false;
            error = failed;
            changed.notify_all();
        }
    }
};

OutputPipe::OutputPipe(int descriptor)
    : m_state(std::make_shared<State>())
{
    std::thread([state = m_state, descriptor] { state->work(descriptor); }).detach();
}

OutputPipe::~OutputPipe()
{
    const std::lock_guard lock(m_state->mutex);
    m_state->closing = true;
    m_state->changed.notify_all();
}

void OutputPipe::put(const QByteArray &bytes)
{
    const std::lock_guard lock(m_state->mutex);
    if (m_state->error != 0)
        return;
    constexpr qsizetype mostGathered = qsizetype(64) * 1024;
    m_state->waiting += bytes;
    if (!m_state->isGathering || m_state->waiting.size() >= mostGathered)
        m_state->changed.notify_all();
}

void OutputPipe::gather(const std::function<void()> &putMany)
{
    const auto setGathering = [this](bool isOn) {
        const std::lock_guard lock(m_state->mutex);
        m_state->isGathering = isOn;
        if (!isOn && !m_state->waiting.isEmpty())
            m_state->changed.notify_all();
    };
    setGathering(true);
    putMany();
    setGathering(false);
}

bool OutputPipe::drain(const std::function<bool()> &giveUp)
{
    std::unique_lock lock(m_state->mutex);
    m_state->changed.notify_all(); // it may be gathering
    while (m_state->hasMore()) {
        if (giveUp && giveUp()) {
            // The last lines report what was done, so a reader that still reads must get them.
            const auto patience = std::chrono::seconds(std::exchange(m_state->abandoned, true) ? 0 : 3);
            if (!m_state->changed.wait_for(lock, patience, [this] { return !m_state->hasMore(); }))
                return false;
            m_state->abandoned = false;
            break;
        }
        m_state->changed.wait_for(lock, std::chrono::milliseconds(50));
    }
    return m_state->error == 0;
}

bool OutputPipe::isBroken() const
{
    return error() != 0;
}

int OutputPipe::error() const
{
    const std::lock_guard lock(m_state->mutex);
    return m_state->error;
}

} // namespace dlo
