// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/dlq/failurerecords.h"

#include <QCoroTask>
#include <QDeadlineTimer>
#include <QTimer>

namespace dlo {

class HistoryStore;
class IndexContext;
class RemovalCursor;
struct DlqChange;

//! Adds \a changes to \a removals, and returns their messages. Without a \a decoder, they get no causes. May wait for
//! the decoder, so it must not run on the journal's worker.
std::vector<LetterEntry> recordRemovals(std::vector<DlqChange> changes, const FailureRules &rules,
                                        const MessageDecoder *decoder, bool hasDlqs, RemovalsByQueue &removals);

//! Passes the messages that the journal shows as removed to a HistoryStore. Reads less often during actions. GUI
//! thread.
class RemovalLog final : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::days maxAge{31};

    RemovalLog(IndexContext &context, HistoryStore &store);

    void update(); //!< reads the new entries, also those of other processes
    void reload(); //!< after the names of causes have changed
    [[nodiscard]] bool needsSamples(const QString &queue) const { return m_isReading || m_sampled.contains(queue); }
    [[nodiscard]] bool isIdle() const { return !m_isDue && !m_isReading; }

Q_SIGNALS:
    void finished();

private:
    QCoro::Task<> read();

    IndexContext &m_context;
    HistoryStore &m_store;
    std::shared_ptr<RemovalCursor> m_cursor; //!< null: the next pass reads everything
    QSet<QString> m_sampled;
    QTimer m_timer;
    QDeadlineTimer m_patience; //!< how long a due read waits for actions to end
    bool m_isDue = false;
    bool m_isReading = false;
};

} // namespace dlo
