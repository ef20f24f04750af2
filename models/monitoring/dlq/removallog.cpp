// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/removallog.h"

#include "base/core/job.h"
#include "monitoring/dlq/indexcontext.h"
#include "journal/entries/removalcursor.h"
#include "journal/journalworker.h"
#include "messages/groups/maskedgroups.h"
#include "monitoring/dlq/historystore.h"
#include "monitoring/dlq/maskedcauses.h"

#include <QDateTime>

namespace dlo {

std::vector<LetterEntry> recordRemovals(std::vector<DlqChange> changes, const FailureRules &rules,
                                        const MessageDecoder *decoder, bool hasDlqs, RemovalsByQueue &removals)
{
    // Where dead letters lie beside their queue, a restore is a redrive.
    std::erase_if(changes, [hasDlqs](const DlqChange &change) {
        return change.kind != DlqChange::Kind::Removed && (change.kind != DlqChange::Kind::Restored || !hasDlqs);
    });
    auto letters = takeLetters(changes, rules);
    for (size_t i = 0; i < letters.size(); ++i) {
        JournalRemovals &ofQueue = removals[letters[i].queue()];
        if (changes[i].kind == DlqChange::Kind::Restored)
            ++ofQueue.restores[FailureRecord::idOf(letters[i])];
        else
            (decoder ? ofQueue.removed.add(letters[i], *decoder) : ofQueue.removed.addWithoutCause(letters[i])).leftAt
                = changes[i].at;
    }
    return letters;
}

RemovalLog::RemovalLog(IndexContext &context, HistoryStore &store)
    : m_context(context)
    , m_store(store)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (m_context.isActing() && !m_patience.hasExpired())
            m_timer.start(std::chrono::milliseconds(200));
        else if (m_isDue && !m_isReading)
            read();
    });
}

void RemovalLog::update()
{
    if (m_context.connection.isFile)
        return;
    if (!std::exchange(m_isDue, true))
        m_patience.setRemainingTime(std::chrono::seconds(5));
    if (!m_timer.isActive())
        m_timer.start(0);
}

void RemovalLog::reload()
{
    if (std::exchange(m_cursor, nullptr))
        update();
}

QCoro::Task<> RemovalLog::read()
{
    const QPointer self(this);
    m_isDue = false;
    m_isReading = true;
    const bool isFirstPass = !m_cursor;
    if (isFirstPass)
        m_cursor = std::make_shared<RemovalCursor>(m_context.connection.brokerKey,
                                                   QDateTime::currentMSecsSinceEpoch()
                                                       - std::chrono::milliseconds(maxAge).count());
    const auto cursor = m_cursor;
    const auto removals = std::make_shared<RemovalsByQueue>();
    do {
        auto reading = callJournal(&m_context.journal, [cursor](JournalFile &file) { return cursor->next(file); });
        auto changes = co_await reading;
        if (!self)
            co_return;
        if (!changes)
            m_cursor = nullptr; // the history is a lower bound without the journal too
        if (!changes || changes->empty())
            continue;
        const auto masked
            = co_await onWorker([removals, changes = *std::move(changes), decoder = m_context.letters.decoder(),
                                 hasDlqs = m_context.can().deadLetterQueues, masks = m_context.masks()] mutable {
                  const FailureRules rules = decoder.settings().failures.value_or(FailureRules());
                  return maskCauses(recordRemovals(std::move(changes), rules, &decoder, hasDlqs, *removals), masks,
                                    decoder);
              });
        if (!self)
            co_return;
        publishMaskedCauses(m_context.connection.id, masked);
    } while (cursor == m_cursor && !cursor->atEnd());
    for (const auto &[queue, ofQueue] : *removals) {
        if (ofQueue.removed.needsSamples())
            m_sampled += queue;
    }
    if (cursor == m_cursor)
        m_store.addRemovals(std::move(*removals), isFirstPass);
    m_isReading = false;
    if (m_isDue)
        update();
    Q_EMIT finished();
}

} // namespace dlo
