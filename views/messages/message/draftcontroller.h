// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "views/messages/message/currentletter.h"
#include "views/messages/message/schemaloader.h"
#include "views/messages/message/viewmemory.h"
#include "views/editor/payload/drafts.h"

#include <QSet>

class QAction;

namespace dlo {

class Banner;
class DraftStore;
class HeadersView;
class LetterNotice;
class PayloadPanel;

/*! Loads the current message into the editors and keeps what the user changes there: in memory for every message, and
   on disk where ActionPolicy::draftRule() allows it. */
class DraftController : public QObject
{
    Q_OBJECT
public:
    //! \a banner says where a draft comes from; errors go to \a notice.
    DraftController(CurrentLetter &current, PayloadPanel &payload, HeadersView &headers, Banner &banner,
                    LetterNotice &notice);

    void setStore(DraftStore *store); //!< not owned; null: memory only

    void load(); //!< after CurrentLetter::select(): its draft, or else its payload
    void showOriginal(); //!< CurrentLetter::shown(), replacing the payload in the editor
    void replaceWithOriginal(); //!< the same, and forgets where the draft came from
    void reloadDecoders(); //!< unless the payload is edited
    void edit(Draft draft); //!< of the shown payload, as if the user had just made it
    void capture(); //!< copies the editors' content into drafts()
    void flush(); //!< captures and saves
    void remove(const LetterId &id); //!< from memory, disk and the editors
    //! Removes the draft of \a id if it is what was sent. Later edits are kept.
    void removeIfSent(const LetterId &id, const QByteArray &payload, const std::optional<std::vector<Header>> &headers);
    //! Moves drafts from disk to memory if their payloads have turned out to be encrypted.
    void evictEncrypted();

    [[nodiscard]] const Drafts &drafts() const { return m_drafts; }
    [[nodiscard]] bool isEdited() const; //!< the current message's payload or headers
    [[nodiscard]] bool isLoading() const { return m_loading; } //!< from disk
    [[nodiscard]] std::optional<EpochMs> editedAt() const;
    [[nodiscard]] bool hasUnsavedEdits() const; //!< that would be lost on exit
    [[nodiscard]] QString warning() const; //!< why the current draft is not saved; empty if it is

Q_SIGNALS:
    void draftsChanged();
    void stateChanged(); //!< isLoading() or isEdited()
    void warningChanged();
    void originalRestored(); //!< a draft was discarded or could not be read
    void evicted(int count);

private:
    void onHeadersChanged();
    void scheduleSave();
    void save();
    [[nodiscard]] bool mayBeSaved() const;
    [[nodiscard]] QString whyNotSaved() const;
    void offerEarlierDraft();
    void openEarlierDraft();
    QCoro::Task<void> read(LetterId id);
    void restore(const Draft &draft);
    void updateBanner();
    void dismissBanner();
    void discard();
    void rebase();
    QCoro::Task<void> evict(std::vector<LetterId> ids);

    CurrentLetter &m_current;
    PayloadPanel &m_payload;
    HeadersView &m_headers;
    Banner &m_banner;
    LetterNotice &m_notice;
    ViewMemory m_viewMemory;
    SchemaLoader m_schemaLoader;
    QAction *m_discard;
    QAction *m_rebase;
    QAction *m_openEarlier;
    QPointer<DraftStore> m_store;
    Drafts m_drafts;
    QSet<LetterId> m_evicting;
    QTimer m_saveTimer;
    std::optional<LetterId> m_earlier; //!< the draft of an earlier failure of the same message
    std::optional<EpochMs> m_restoredAt; //!< when the draft that was read from disk was last edited
    EpochMs m_editedAt = 0;
    LatestJob<std::optional<Draft>> m_rebasing;
    bool m_loading = false;
    bool m_dirty = false;
    bool m_hadDraft = false; //!< the current message
};

} // namespace dlo
