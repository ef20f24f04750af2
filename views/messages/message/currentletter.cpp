// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/currentletter.h"

#include "base/core/job.h"
#include "redrive/republishrules.h"
#include "session/session.h"
#include "messages/exchange/letterline.h"
#include "views/common/dialogparts.h"

#include <chrono>

using namespace std::chrono_literals;

namespace dlo {

namespace {
//! The row with what only a single read tells. Error and retries stay the row's: the single read may answer with
//! another group's (pitfalls Q11).
DeadLetter merged(DeadLetter row, const DeadLetter &details)
{
    if (details.enqueuedAt)
        row.enqueuedAt = details.enqueuedAt;
    if (details.expiresAt)
        row.expiresAt = details.expiresAt;
    if (row.messageId.isEmpty())
        row.messageId = details.messageId;
    if (row.producer.isEmpty())
        row.producer = details.producer;
    if (row.traceId.isEmpty())
        row.traceId = details.traceId;
    if (row.headers.empty() || (row.bodyNotKept && details.payload.isPresent()))
        row.headers = details.headers;
    const bool opened = row.protection == Protection::Envelope && isDecrypted(details.protection);
    if ((opened || !row.payload.isPresent()) && details.payload.isPresent()) {
        row.payload = details.payload;
        row.protection = details.protection;
        row.protectionAssumed = details.protectionAssumed;
    }
    return row;
}
} // namespace

CurrentLetter::CurrentLetter(std::function<bool()> isPayloadEdited)
    : m_isPayloadEdited(std::move(isPayloadEdited))
{
    // moving through the list with the keyboard reads only the last message
    setUpDelay(m_detailsTimer, 80ms, this, &CurrentLetter::readDetails);
}

Session *CurrentLetter::session() const
{
    return m_session;
}

std::optional<LetterId> CurrentLetter::id() const
{
    return m_key ? std::optional(LetterId(m_connection, *m_key)) : std::nullopt;
}

bool CurrentLetter::isBusy() const
{
    return m_session && m_key && m_session->redriver().isBusy(*m_key);
}

void CurrentLetter::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    if (!session)
        return;
    m_connection = session->profile().id;
    const auto *letters = &session->letters();
    connect(letters, &QAbstractItemModel::dataChanged, this, &CurrentLetter::refresh);
    connect(letters, &QAbstractItemModel::rowsRemoved, this, &CurrentLetter::refresh);
    connect(letters, &QAbstractItemModel::rowsInserted, this, &CurrentLetter::refresh);
    connect(letters, &QAbstractItemModel::modelReset, this, &CurrentLetter::refresh);
    connect(letters, &LetterTableModel::totalChanged, this, &CurrentLetter::refresh);
    connect(&session->loader(), &LetterLoader::changed, this, &CurrentLetter::refresh);
}

void CurrentLetter::select(const std::optional<LetterKey> &key)
{
    ++m_generation;
    m_detailsTimer.stop();
    m_gone = false;
    m_decrypting = false;
    m_original.reset();
    const auto row = key && m_session ? m_session->letters().store().find(*key) : -1;
    if (row < 0) {
        m_key.reset();
        m_listed = m_latest = m_shown = std::nullopt;
        return;
    }
    m_key = key;
    m_listed = m_latest = m_shown = m_session->letters().store().at(row);
    m_decrypting
        = m_listed->protection == Protection::Envelope && m_session->info().capabilities.can(Ability::DecryptOnRead);
    m_detailsTimer.start();
    unwrap();
}

//! A long body is read on a worker. Until then the editor has the whole body, which a republish unwraps too.
void CurrentLetter::unwrap()
{
    constexpr qsizetype readAtOnce = qsizetype(64) * 1024;
    const auto rules = RepublishRules::of(m_session->client());
    if (!rules.decoder().mayUnwrap())
        return;
    if (m_listed->payload.size() <= readAtOnce) {
        m_original = rules.decoder().originalOf(*m_listed);
        m_latest = m_shown = withOriginal(*m_listed, m_original);
        return;
    }
    onWorker([rules, letter = *m_listed] {
        return rules.decoder().originalOf(letter);
    }).then(this, [this, generation = m_generation](const std::optional<WrappedMessage> &original) {
        if (generation != m_generation || !original)
            return;
        m_original = original;
        m_latest = withOriginal(*m_latest, original);
        const bool reload = !m_isPayloadEdited();
        if (reload)
            m_shown = m_latest;
        Q_EMIT shownChanged();
        Q_EMIT detailsRead(reload);
    });
}

bool CurrentLetter::isUnwrapped() const
{
    // A draft of an earlier version is based on the whole record.
    return m_original && m_shown->payload.view() != m_listed->payload.view();
}

DeadLetter CurrentLetter::whole() const
{
    DeadLetter letter = *m_shown;
    if (m_original) {
        letter.payload = m_listed->payload;
        letter.headers = m_listed->headers;
    }
    return letter;
}

void CurrentLetter::setShownPayload(const QByteArray &payload, Protection protection, const QString &keyName)
{
    m_shown->payload = Slice::of(payload);
    m_shown->protection = protection;
    m_shown->keyName = keyName;
    Q_EMIT shownChanged();
}

void CurrentLetter::showLatest()
{
    m_shown = m_latest;
    Q_EMIT shownChanged();
}

void CurrentLetter::refresh()
{
    if (!m_session || !m_key)
        return;
    const auto &store = m_session->letters().store();
    if (const auto row = store.find(*m_key); row >= 0) {
        follow(store.at(row));
    } else {
        const auto &loader = m_session->loader();
        if (m_gone || loader.state() == LetterLoader::State::Loading || !loader.query().matches(*m_listed))
            return;
        m_gone = true;
        Q_EMIT goneChanged(true);
    }
    Q_EMIT refreshed();
}

void CurrentLetter::follow(const DeadLetter &row)
{
    if (std::exchange(m_gone, false))
        Q_EMIT goneChanged(false);
    if (row.error != m_listed->error || row.retries != m_listed->retries
        || row.deliveriesLeft != m_listed->deliveriesLeft || row.handling != m_listed->handling) {
        m_listed->handling = m_latest->handling = m_shown->handling = row.handling;
        m_listed->deliveriesLeft = m_latest->deliveriesLeft = m_shown->deliveriesLeft = row.deliveriesLeft;
        m_listed->error = m_latest->error = m_shown->error = row.error;
        m_listed->retries = m_latest->retries = m_shown->retries = row.retries;
        Q_EMIT shownChanged();
    }
    if (m_isPayloadEdited() && !m_original && row.payload.isPresent() && row.protection == m_latest->protection
        && row.payload.view() != m_latest->payload.view()) {
        m_latest->payload = row.payload;
        Q_EMIT latestPayloadChanged();
    }
}

QCoro::Task<void> CurrentLetter::readDetails()
{
    if (!m_session || !m_listed)
        co_return;
    const QPointer self(this);
    const auto generation = m_generation;
    const auto details = co_await m_session->details(*m_listed);
    if (!self || generation != m_generation)
        co_return;
    const bool waited = std::exchange(m_decrypting, false);
    auto shown = details ? merged(*m_listed, *details) : *m_listed;
    m_listed->headers = shown.headers; // the list may lack them, and a republish must send them
    shown = withOriginal(std::move(shown), m_original);
    m_latest = shown;
    const bool decryptedHere
        = m_shown->protection == Protection::DecryptedHere && shown.protection == Protection::Envelope;
    if (m_isPayloadEdited() || decryptedHere) {
        shown.payload = m_shown->payload;
        shown.protection = m_shown->protection;
        shown.keyName = m_shown->keyName;
    }
    const bool newPayload
        = shown.protection != m_shown->protection || (shown.payload.isPresent() && !m_shown->payload.isPresent());
    m_shown = shown;
    Q_EMIT shownChanged();
    Q_EMIT detailsRead(waited || newPayload);
    if (waited && !details && m_shown && m_shown->protection == Protection::Envelope)
        Q_EMIT decryptionFailed(details.error());
}

} // namespace dlo
