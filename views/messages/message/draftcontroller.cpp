// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/draftcontroller.h"

#include "base/core/displaytime.h"
#include "journal/drafts/draftstore.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/text/visibletext.h"
#include "views/messages/message/draftrecords.h"
#include "views/messages/message/letternotice.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadpanel.h"
#include "base/core/errorcode.h"
#include "views/common/namedparts.h"
#include "brokers/messageidentity.h"

#include <QAction>

#include <algorithm>
#include <chrono>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! A crash loses about a second of typing, or more if the last write (in milliseconds) shows that the disk is slow.
std::chrono::milliseconds saveDelay(qint64 lastWrite)
{
    return std::clamp(4 * std::chrono::milliseconds(lastWrite), 1000ms, 10'000ms);
}

//! Neither keys nor a codec are stored with a draft.
bool needsTransform(const DecoderStack &stack)
{
    return stack.has(DecoderId::Decrypt) || stack.has(DecoderId::Codec);
}

} // namespace

DraftController::DraftController(CurrentLetter &current, PayloadPanel &payload, HeadersView &headers, Banner &banner,
                                 LetterNotice &notice)
    : m_current(current)
    , m_payload(payload)
    , m_headers(headers)
    , m_banner(banner)
    , m_notice(notice)
    , m_viewMemory(current, payload)
    , m_schemaLoader(current, *payload.views())
    , m_discard(namedAction("actionDiscardDraft", {}, &banner))
    , m_rebase(namedAction("actionMoveDraft", tr("Keep draft &on current payload"), &banner))
    , m_openEarlier(namedAction("actionShowEarlierDraft", tr("&Open draft"), &banner))
{
    connect(m_discard, &QAction::triggered, this, &DraftController::discard);
    connect(m_rebase, &QAction::triggered, this, &DraftController::rebase);
    connect(m_openEarlier, &QAction::triggered, this, &DraftController::openEarlierDraft);
    m_saveTimer.setSingleShot(true);
    connect(&m_saveTimer, &QTimer::timeout, this, &DraftController::save);

    connect(&payload, &PayloadPanel::editedChanged, this, [this](bool edited) {
        if (!edited)
            capture(); // forgets the draft; edits are captured when another message is shown
        scheduleSave();
    });
    connect(&payload, &PayloadPanel::typed, this, [this] {
        m_rebasing.cancel();
        if (!m_payload.views()->isRestoring())
            m_editedAt = QDateTime::currentMSecsSinceEpoch();
        scheduleSave();
    });
    connect(&payload, &PayloadPanel::composedChanged, this, &DraftController::scheduleSave);
    connect(&headers, &HeadersView::changed, this, &DraftController::onHeadersChanged);
    connect(&current, &CurrentLetter::latestPayloadChanged, this, &DraftController::updateBanner);
    connect(&current, &CurrentLetter::detailsRead, this, [this](bool reload) {
        m_headers.updateOwn(m_current.shown()->headers);
        if (reload && !m_loading)
            showOriginal();
        if (m_payload.isEdited())
            updateBanner();
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        if (m_banner.isHidden())
            return;
        if (m_restoredAt)
            updateBanner();
        else if (m_earlier && !isEdited())
            offerEarlierDraft();
    });
}

void DraftController::setStore(DraftStore *store)
{
    if (m_store)
        m_store->disconnect(this);
    m_store = store;
    if (!store)
        return;
    connect(store, &DraftStore::changed, this, [this] {
        evictEncrypted();
        Q_EMIT warningChanged();
    });
}

bool DraftController::isEdited() const
{
    return m_payload.isEdited() || m_headers.isEdited();
}

std::optional<EpochMs> DraftController::editedAt() const
{
    return isEdited() && m_editedAt > 0 ? std::optional(m_editedAt) : std::nullopt;
}

void DraftController::load()
{
    dismissBanner();
    m_earlier.reset();
    m_loading = false;
    m_hadDraft = false;
    m_schemaLoader.clear();
    const auto id = m_current.id();
    if (!id) {
        m_payload.clear();
        m_headers.showHeaders({});
        return;
    }
    const auto draft = m_drafts.find(id->first, id->second);
    m_loading = !draft && m_store && m_store->find(*id);
    m_headers.showHeaders(m_current.shown()->headers, draft ? draft->headers : std::nullopt);
    if (draft && draft->editsPayload()) {
        restore(*draft);
    } else if (m_loading) {
        m_payload.clear();
        read(*id);
    } else { // also with edited headers: the payload may be better known by now
        showOriginal();
        offerEarlierDraft();
    }
}

void DraftController::showOriginal()
{
    const bool decrypting = m_current.isDecrypting();
    m_payload.showPayload(*m_current.shown(), decrypting);
    if (!decrypting)
        m_schemaLoader.load(!m_viewMemory.restore());
}

void DraftController::reloadDecoders()
{
    const auto &shown = m_current.shown();
    if (!shown || m_loading || m_current.isDecrypting() || m_payload.isEdited())
        return;
    m_payload.showPayload(*shown, false);
    m_schemaLoader.load(true);
}

void DraftController::replaceWithOriginal()
{
    dismissBanner();
    showOriginal();
}

void DraftController::edit(Draft draft)
{
    draft.protection = m_payload.protection();
    draft.keyName = m_payload.keyName();
    draft.at = QDateTime::currentMSecsSinceEpoch();
    dismissBanner();
    if (draft.headers)
        m_headers.showHeaders(m_current.shown()->headers, draft.headers);
    if (draft.editsPayload() || !draft.headers)
        restore(draft);
    scheduleSave();
}

void DraftController::onHeadersChanged()
{
    m_editedAt = QDateTime::currentMSecsSinceEpoch();
    if (!m_headers.isEdited())
        capture();
    scheduleSave();
}

void DraftController::capture()
{
    const auto id = m_current.id();
    if (!id || m_loading)
        return;
    const auto &[connection, key] = *id;
    if (m_payload.isEdited()) {
        if (auto draft = m_payload.draft()) {
            draft->at = m_editedAt;
            draft->headers = m_headers.edited();
            m_drafts.keep(connection, key, *draft);
        }
    } else if (m_headers.isEdited()) {
        m_drafts.keep(connection, key, {.headers = m_headers.edited(), .at = m_editedAt});
    } else if (!m_payload.isLoading()) {
        m_drafts.forget(connection, key);
    }
    Q_EMIT draftsChanged();
}

void DraftController::flush()
{
    if (!m_loading)
        m_viewMemory.save();
    capture();
    save();
}

void DraftController::scheduleSave()
{
    m_dirty = true;
    if (m_store && m_current.key() && !m_saveTimer.isActive())
        m_saveTimer.start(saveDelay(m_store->lastWrite()));
}

bool DraftController::mayBeSaved() const
{
    auto *session = m_current.session();
    return session && !needsTransform(m_payload.stack())
        && session->policy().draftRule(*m_current.listed(), m_payload.protection()) == DraftRule::Keep;
}

void DraftController::save()
{
    m_saveTimer.stop();
    if (!m_store || !m_current.key() || m_loading)
        return;
    const auto id = *m_current.id();
    if (!isEdited()) {
        // Only if the edit was undone here: another window may have its own draft of this message.
        if (!m_payload.isLoading() && std::exchange(m_hadDraft, false))
            m_store->forget(id);
        return;
    }
    m_hadDraft = true;
    if (!m_dirty && m_store->isKept(id))
        return;
    if (!mayBeSaved())
        return evictEncrypted();
    auto draft = m_payload.isEdited()
        ? m_payload.draft()
        : std::optional(Draft{.document = PayloadDocument(m_current.shown()->payload.bytes())});
    if (!draft)
        return; // it is still being restored, so there is nothing newer
    draft->headers = m_headers.edited();
    draft->at = m_editedAt;
    m_dirty = false;
    m_store->save(id, [id, draft = *std::move(draft)] { return draftrecords::recordOf(draft, id.first, id.second); });
    Q_EMIT warningChanged();
}

QString DraftController::warning() const
{
    auto *session = m_current.session();
    if (!m_store || !session || !m_current.key() || !isEdited())
        return {};
    QString why;
    switch (session->policy().draftRule(*m_current.listed(), m_payload.protection())) {
    case DraftRule::Temporary:
        return isFileConnection(session->profile()) ? tr("Edits do not change the file. Save the fix to keep it.")
                                                    : tr("Practice drafts are discarded on exit.");
    case DraftRule::Encrypted:
        why = tr("the payload is encrypted on the broker");
        break;
    case DraftRule::EncryptedQueue:
        why = tr("the queue is encrypted");
        break;
    case DraftRule::NotKnown:
        why = tr("the broker may have decrypted the payload");
        break;
    case DraftRule::Keep:
        why = needsTransform(m_payload.stack()) ? tr("decrypted text and codec output are not saved") : whyNotSaved();
        break;
    }
    return why.isEmpty() ? QString() : tr("Draft discarded on exit: %1.", "a reason").arg(why);
}

QString DraftController::whyNotSaved() const
{
    const auto trouble = m_store->trouble(*m_current.id());
    if (!trouble)
        return {};
    if (trouble->code == ErrorCode::DraftTooLarge)
        return tr("it is larger than %1").arg(sentences::size(DraftRecord::maxBytes));
    if (trouble->code == ErrorCode::DraftsFull)
        return tr("another window's drafts use all the available space");
    if (trouble->code == ErrorCode::DraftsInUse)
        return tr("the drafts file is damaged or from a newer version, and another window is using it");
    return tr("the drafts file cannot be written (%1)").arg(visible(trouble->serverText));
}

bool DraftController::hasUnsavedEdits() const
{
    const auto current = m_current.id();
    if (current && isEdited() && (!m_store || !mayBeSaved() || m_store->trouble(*current)))
        return true;
    return std::ranges::any_of(m_drafts.ids(),
                               [&](const LetterId &id) { return id != current && (!m_store || !m_store->isKept(id)); });
}

void DraftController::remove(const LetterId &id)
{
    m_drafts.forget(id.first, id.second);
    if (m_store)
        m_store->forget(id);
    if (id == m_current.id() && isEdited())
        discard();
    Q_EMIT draftsChanged();
}

void DraftController::removeIfSent(const LetterId &id, const QByteArray &payload,
                                   const std::optional<std::vector<Header>> &headers)
{
    if (id == m_current.id()) {
        if (m_headers.isEdited() && m_headers.edited() == headers)
            m_headers.showHeaders(m_current.shown()->headers);
        if (!m_headers.isEdited() && m_payload.views()->isComposedCurrent()
            && m_payload.views()->lastComposed().bytes == payload)
            remove(id);
        return;
    }
    const auto draft = m_drafts.find(id.first, id.second);
    if (!draft || draft->headers != headers)
        return;
    if (!draft->editsPayload())
        return remove(id);
    if (!needsTransform(draft->document.stack())
        && std::max(draft->document.present().size(), draft->document.payload().size())
            <= PayloadController::syncLimit) {
        if (draft->composed() == payload)
            remove(id);
        return;
    }
    onWorker([draft = *draft, payload] {
        return draft.composed() == payload;
    }).then(this, [this, id, revision = m_drafts.revision(id.first, id.second)](bool same) {
        if (same && m_drafts.revision(id.first, id.second) == revision && id != m_current.id())
            remove(id);
    });
}

//! A message that fails again is a new row, but the draft of its old row is still useful.
void DraftController::offerEarlierDraft()
{
    auto *session = m_current.session();
    if (!m_store || !session)
        return;
    const auto &key = *m_current.key();
    for (const auto &entry : m_store->entries()) {
        const bool other = entry.connection == m_current.connection() && entry.letter != key;
        const bool isSameMessage = shareAddress(entry.letter, key) && entry.letter.group == key.group;
        if (!other || !isSameMessage || session->letters().store().find(entry.letter) >= 0)
            continue;
        m_earlier = {entry.connection, entry.letter};
        m_banner.show(Banner::Kind::Info,
                      {tr("This message has failed before. Your draft from %1 is still available.")
                           .arg(DisplayTime::dateAndMinute(entry.savedAt)),
                       tr("It has not been sent.")},
                      m_openEarlier);
        return;
    }
}

void DraftController::openEarlierDraft()
{
    if (!m_earlier || !m_store || m_loading || isEdited())
        return;
    m_loading = true;
    m_banner.dismiss();
    m_payload.clear();
    read(*std::exchange(m_earlier, std::nullopt));
}

QCoro::Task<void> DraftController::read(LetterId id)
{
    const QPointer self(this);
    const auto generation = m_current.generation();
    const auto record = co_await m_store->read(id);
    if (!self || generation != m_current.generation())
        co_return;
    std::optional<Draft> draft;
    if (record) {
        auto decoded = co_await onWorker([record = *record] { return draftrecords::draftOf(record); });
        if (!self || generation != m_current.generation())
            co_return;
        if (decoded)
            draft = *std::move(decoded);
    }
    m_loading = false;
    if (!draft) {
        m_current.showLatest();
        showOriginal();
        Q_EMIT originalRestored();
        if (record || record.error().code != ErrorCode::NoDraft) // otherwise another window has deleted or sent it
            m_banner.show(Banner::Kind::Warning,
                          {tr("Could not read the draft of this message."),
                           tr("It is still listed under “Drafts”. Editing the payload replaces it.")});
        Q_EMIT stateChanged();
        co_return;
    }
    const auto current = *m_current.id();
    m_restoredAt = draft->at;
    m_headers.showHeaders(m_current.latest()->headers, draft->headers);
    restore(*draft);
    m_drafts.keep(current.first, current.second, *draft);
    if (m_store && id != current) {
        m_store->save(current, [current, draft = *draft] {
            return draftrecords::recordOf(draft, current.first, current.second);
        });
        m_store->forget(id);
    }
    evictEncrypted();
    Q_EMIT stateChanged();
}

//! Shows \a draft on the payload that it is based on.
void DraftController::restore(const Draft &draft)
{
    m_current.stopDecrypting();
    m_hadDraft = true;
    m_payload.showDraft(draft, m_current.shown()->protectionAssumed);
    m_editedAt = draft.at;
    m_current.setShownPayload(draft.document.payload(), draft.protection, draft.keyName);
    m_schemaLoader.load(false);
    updateBanner();
}

//! Says that the draft was read from disk, and whether the broker has a different payload by now.
void DraftController::updateBanner()
{
    const auto &latest = *m_current.latest();
    const auto &shown = *m_current.shown();
    const bool encrypted = latest.protection == Protection::Envelope || shown.protection == Protection::Envelope;
    const bool changed = !encrypted && !m_current.editsWrapper() && latest.payload.isPresent()
        && latest.payload.view() != shown.payload.view();
    m_discard->setText(changed ? tr("&Discard draft and use current payload") : tr("&Discard draft"));
    const auto when = m_restoredAt ? DisplayTime::dateAndMinute(*m_restoredAt) : QString();
    if (changed)
        m_banner.show(Banner::Kind::Warning,
                      {m_restoredAt
                           ? tr("Restored your draft from %1. The payload has since changed on the broker.").arg(when)
                           : tr("The payload has changed on the broker since you started editing."),
                       tr("Your draft is compared with the previous payload. Nothing has been sent.")},
                      m_rebase, m_discard);
    else if (m_restoredAt)
        m_banner.show(Banner::Kind::Info, {tr("Restored your draft from %1.").arg(when), tr("It has not been sent.")},
                      m_discard);
}

void DraftController::dismissBanner()
{
    m_rebasing.cancel();
    m_restoredAt.reset();
    m_banner.dismiss();
}

void DraftController::discard()
{
    const auto id = m_current.id();
    if (!id)
        return;
    dismissBanner();
    m_current.showLatest();
    m_headers.showHeaders(m_current.shown()->headers);
    m_payload.showPayload(*m_current.shown(), false);
    m_schemaLoader.load(true);
    m_drafts.forget(id->first, id->second);
    if (m_store)
        m_store->forget(*id);
    Q_EMIT draftsChanged();
    Q_EMIT originalRestored();
    Q_EMIT stateChanged();
}

//! Keeps the editor's content, but compares it with the payload that the broker has now.
void DraftController::rebase()
{
    const auto draft = m_payload.draft();
    if (!m_current.key() || !draft)
        return;
    const auto onLatest = [draft = *draft, payload = m_current.latest()->payload] { return draft.on(payload.bytes()); };
    m_rebasing.start(this, onLatest, [this](const std::optional<Draft> &rebased) {
        if (!rebased) {
            m_notice.post(
                LetterNotice::Topic::Other, Banner::Kind::Error,
                {tr("The draft cannot be encoded as a payload."), tr("Correct it first so that no edits are lost.")});
            return;
        }
        dismissBanner();
        m_current.showLatest();
        const auto editedAt = m_editedAt;
        restore(*rebased);
        m_editedAt = editedAt;
        scheduleSave();
        Q_EMIT stateChanged();
    });
}

void DraftController::evictEncrypted()
{
    auto *session = m_current.session();
    if (!m_store || !session || m_loading)
        return;
    std::vector<LetterId> encrypted;
    const auto &letters = session->letters().store();
    for (const auto &entry : m_store->entries()) {
        if (entry.connection != m_current.connection() || m_evicting.contains({entry.connection, entry.letter}))
            continue;
        const auto row = letters.find(entry.letter);
        DeadLetter letter;
        letter.address.queue = entry.letter.queue;
        letter.protection = row >= 0 ? letters.at(row).protection : Protection::Plain;
        const auto shown = m_current.key() == entry.letter ? m_payload.protection() : Protection::Plain;
        const auto rule = session->policy().draftRule(letter, shown);
        if (rule == DraftRule::Encrypted || rule == DraftRule::EncryptedQueue)
            encrypted.emplace_back(entry.connection, entry.letter);
    }
    if (encrypted.empty())
        Q_EMIT warningChanged();
    else
        evict(std::move(encrypted));
}

QCoro::Task<void> DraftController::evict(std::vector<LetterId> ids)
{
    const QPointer self(this);
    for (const auto &id : ids)
        m_evicting.insert(id);
    for (const auto &id : ids) {
        const bool inEditor = id == m_current.id() && isEdited();
        if (!inEditor && !m_drafts.find(id.first, id.second)) {
            const auto record = co_await m_store->read(id);
            if (!self || !m_store)
                co_return;
            const auto draft = co_await onWorker(
                [record] { return record ? draftrecords::draftOf(*record) : std::unexpected(DecodeProblem()); });
            if (!self || !m_store)
                co_return;
            if (draft && !m_drafts.find(id.first, id.second))
                m_drafts.keep(id.first, id.second, *draft);
        }
        m_store->forget(id);
        m_evicting.remove(id);
    }
    Q_EMIT evicted(int(ids.size()));
    Q_EMIT warningChanged();
}

} // namespace dlo
