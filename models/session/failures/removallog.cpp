// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/removallog.h"

#include "journal/entries/removalcursor.h"
#include "journal/journalworker.h"
#include "letters/groups/maskedgroups.h"
#include "session/failures/historystore.h"
#include "session/failures/maskedcauses.h"
#include "session/session.h"

#include <QCoroFuture>
#include <QDateTime>

namespace dlo {

namespace {

//! Returns the removed messages. May wait for a decoder, so it must not run on the journal's worker.
EntryList classifyRemovals(std::vector<DlqChange> changes, const MessageDecoder &decoder, bool hasDlqs,
                           RemovalsByQueue &removals)
{
    // Where dead letters lie beside their queue, a restore is a redrive.
    std::erase_if(changes, [hasDlqs](const DlqChange &change) {
        return change.kind != DlqChange::Kind::Removed && (change.kind != DlqChange::Kind::Restored || !hasDlqs);
    });
    const auto letters = takeLetters(changes, decoder.settings().failures.value_or(FailureRules()));
    for (size_t i = 0; i < letters.size(); ++i) {
        JournalRemovals &ofQueue = removals[letters[i].queue()];
        if (changes[i].kind == DlqChange::Kind::Restored)
            ++ofQueue.restores[FailureRecord::idOf(letters[i])];
        else
            ofQueue.removed.add(letters[i], decoder).leftAt = changes[i].at;
    }
    return letters;
}

} // namespace

RemovalLog::RemovalLog(Session &session, HistoryStore &store)
    : m_session(session)
    , m_store(store)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (m_session.isBusy())
            m_timer.start(std::chrono::milliseconds(200));
        else if (m_isDue && !m_isReading)
            read();
    });
    connect(&session, &Session::acted, this, &RemovalLog::update);
    connect(&session, &Session::brokerChanged, this, &RemovalLog::reload);
}

void RemovalLog::update()
{
    m_isDue = true;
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
        m_cursor = std::make_shared<RemovalCursor>(
            m_session.broker(), QDateTime::currentMSecsSinceEpoch() - std::chrono::milliseconds(maxAge).count());
    const auto cursor = m_cursor;
    const auto removals = std::make_shared<RemovalsByQueue>();
    do {
        auto reading = callJournal(&m_session.journal(), [cursor](JournalFile &file) { return cursor->next(file); });
        auto changes = co_await reading;
        if (!self)
            co_return;
        if (!changes)
            m_cursor = nullptr; // the history is a lower bound without the journal too
        if (!changes || changes->empty())
            continue;
        auto classifying
            = QtConcurrent::run([removals, changes = *std::move(changes), decoder = m_session.letters().decoder(),
                                 hasDlqs = m_session.info().capabilities.deadLetterQueues,
                                 masks = DisplayMask::instance().rules(m_session.profile().id)] mutable {
                  return maskCauses(classifyRemovals(std::move(changes), decoder, hasDlqs, *removals), masks, decoder);
              });
        const auto masked = co_await qCoro(classifying).takeResult();
        if (!self)
            co_return;
        publishMaskedCauses(m_session.profile().id, masked);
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
