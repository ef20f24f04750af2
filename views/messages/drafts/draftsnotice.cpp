// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/drafts/draftsnotice.h"

#include "base/core/displaytime.h"
#include "journal/drafts/draftstore.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "views/editor/payload/drafts.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/drafts/draftsdialog.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "base/core/errorcode.h"
#include "views/messages/message/draftcontroller.h"

#include <QDir>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

DraftsNotice::DraftsNotice(Workspace &workspace, LettersPane &letters, LetterPane &letter, const QString &file,
                           QWidget *window)
    : Banner(window)
    , m_workspace(workspace)
    , m_letters(letters)
    , m_letter(letter)
    , m_file(file)
    , m_store(new DraftStore(file, {}, this))
{
    setObjectName(u"draftsNotice"_s);
    connectStore();
    workspace.forEachSession(this, &DraftsNotice::watch);
    connect(&letter, &LetterPane::draftsChanged, this, &DraftsNotice::mark);
    letter.draftController().setStore(m_store);
}

void DraftsNotice::connectStore()
{
    connect(m_store, &DraftStore::changed, this, &DraftsNotice::mark);
    connect(m_store, &DraftStore::unusable, this, [this](const Error &error) {
        const bool inUse = error.code == ErrorCode::DraftsInUse;
        const auto why
            = error.code == ErrorCode::DraftsFull ? tr("No space is left for drafts.") : visible(error.serverText);
        show(Kind::Warning,
             {inUse ? tr("Cannot save drafts: the drafts file is damaged or from a newer version, and another window "
                         "is using it.")
                    : tr("Cannot save drafts. %1").arg(why),
              tr("Your edits will be lost on exit. Drafts file: %1").arg(QDir::toNativeSeparators(m_file))});
    });
    connect(m_store, &DraftStore::putAside, this, [this](const QString &name, const QString &code) {
        const auto what = code == ErrorCode::DraftsNewer
            ? tr("The drafts file is from a newer version of Dead Letter Office.")
            : code == ErrorCode::DraftsForeign ? tr("The drafts file belongs to another application.")
                                               : tr("The drafts file is damaged.");
        show(Kind::Warning,
             {what, tr("A new file was created. The old one is kept as %1.").arg(QDir::toNativeSeparators(name))});
    });
    connect(m_store, &DraftStore::dropped, this, [this](const std::vector<DraftEntry> &entries) {
        QStringList names;
        constexpr std::size_t most = 5;
        for (std::size_t i = 0; i < std::min(entries.size(), most); ++i)
            names.append(tr("%1 (%2)", "a dead letter; a date")
                             .arg(visible(entries[i].letter.queue), DisplayTime::dateAndMinute(entries[i].savedAt)));
        if (entries.size() > most)
            names.append(u"…"_s);
        show(Kind::Warning,
             {tr("Deleted the %Ln oldest draft(s) to free up space.", nullptr, int(entries.size())),
              names.join(u", "_s)});
    });
    connect(&m_letter, &LetterPane::draftsNotKeptAnyMore, this, [this](int count) {
        show(Kind::Info,
             {tr("Deleted %Ln draft(s) from disk because the broker encrypts the payload(s).", nullptr, count),
              tr("Your edits are kept only until you exit.")});
    });
}

void DraftsNotice::watch(Session *session)
{
    connect(&session->loader(), &LetterLoader::changed, this, [this] {
        mark();
        goOn();
    });
}

void DraftsNotice::mark()
{
    QHash<QString, QSet<LetterKey>> marked;
    for (const auto &entry : m_store->entries())
        marked[entry.connection].insert(entry.letter);
    for (const auto &[connection, letter] : m_letter.drafts().ids())
        marked[connection].insert(letter);
    for (Session *session : m_workspace.sessions())
        session->letters().setDrafts(marked.value(session->profile().id));
}

void DraftsNotice::openDialog()
{
    m_letter.draftController().flush();
    if (!m_dialog) {
        m_dialog = new DraftsDialog(m_workspace, *m_store, m_letter, window()); // deletes itself when closed
        connect(m_dialog, &DraftsDialog::openRequested, this, &DraftsNotice::openLetter);
    }
    m_dialog->show();
    raiseWindow(m_dialog);
}

void DraftsNotice::openLetter(const QString &connection, const LetterKey &letter)
{
    m_wanted = {connection, letter};
    m_asked = false;
    Q_EMIT messageRequested();
    if (auto *session = m_workspace.session(connection))
        m_workspace.setCurrent(session);
    else
        Q_EMIT connectRequested(connection);
    goOn();
}

//! Selects the letter that is wanted, or asks for the list that would have it.
void DraftsNotice::goOn()
{
    auto *session = m_wanted ? m_workspace.session(m_wanted->first) : nullptr;
    if (!session || session->state() != Session::State::Ready)
        return;
    auto &letters = session->letters();
    const auto key = m_wanted->second;
    if (letters.store().find(key) >= 0) {
        m_wanted.reset();
        m_workspace.setCurrent(session);
        letters.setFilter({});
        if (const auto row = letters.rowOf(key); row >= 0) {
            auto *table = m_letters.table();
            table->selectionModel()->setCurrentIndex(letters.index(row, 0),
                                                     QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
            table->scrollTo(letters.index(row, 0));
        }
        return;
    }
    if (session->loader().state() == LetterLoader::State::Loading)
        return;
    if (!std::exchange(m_asked, true))
        return session->loader().load({.queue = key.queue});
    m_wanted.reset();
    show(Kind::Warning,
         {tr("The message for this draft is no longer in the DLQ. It may have been redriven or deleted."),
          tr("You can copy or save the draft under “Drafts”.")});
}

} // namespace dlo
