// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QHash>

#include <mutex>
#include <optional>

namespace dlo::kafka {

/*! The secrets that the cluster has rejected, by number. librdkafka would try them again and again, from every client,
    which can lock the account. Any thread. */
class RejectedLogins
{
public:
    void add(int secret, const Error &error)
    {
        const std::scoped_lock lock(m_mutex);
        m_errors.insert(secret, error);
    }

    [[nodiscard]] std::optional<Error> find(int secret) const
    {
        const std::scoped_lock lock(m_mutex);
        return m_errors.contains(secret) ? std::optional(m_errors.value(secret)) : std::nullopt;
    }

    void clear()
    {
        const std::scoped_lock lock(m_mutex);
        m_errors.clear();
    }

    //! Held for the first login after a lost connection, so that the other clients learn its result.
    std::timed_mutex firstAttempt;

private:
    mutable std::mutex m_mutex;
    QHash<int, Error> m_errors;
};

} // namespace dlo::kafka
