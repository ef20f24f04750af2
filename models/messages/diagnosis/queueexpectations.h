// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/expectations.h"

#include <QHash>

#include <atomic>

namespace dlo {

//! The expectations of one connection, by DeadLetter::address.queue. One thread sets them, and any reads them.
class QueueExpectations
{
public:
    [[nodiscard]] Expectations of(const QString &queue) const { return m_queues.load()->value(queue); }
    void set(const QString &queue, const Expectations &expectations)
    {
        auto queues = std::make_shared<Queues>(*m_queues.load());
        queues->insert(queue, expectations);
        m_queues = std::move(queues);
        m_revision = nextRevision();
    }
    //! Changes with each set(), and no two objects share one. For caches.
    [[nodiscard]] quint64 revision() const { return m_revision; }

private:
    using Queues = QHash<QString, Expectations>;
    [[nodiscard]] static quint64 nextRevision();

    std::atomic<std::shared_ptr<const Queues>> m_queues = std::make_shared<const Queues>();
    std::atomic<quint64> m_revision = nextRevision();
};

} // namespace dlo
