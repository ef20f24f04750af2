// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/groupsflow.h"

#include "letters/groups/searchline.h"
#include "session/groupnotes.h"
#include "session/workspace.h"
#include "views/groups/grouprows.h"
#include "views/groups/groupspane.h"
#include "views/list/letterspane.h"
#include "views/list/lettertableview.h"

#include <utility>

namespace dlo {

GroupsFlow::GroupsFlow(Workspace &workspace, GroupsPane &pane, LettersPane &letters, const QString &notesFile,
                       QObject *parent)
    : QObject(parent)
    , m_pane(pane)
    , m_letters(letters)
    , m_notes(new GroupNotes(notesFile, this))
{
    connect(m_notes, &GroupNotes::changed, this, &GroupsFlow::reflectNotes);
    connect(m_notes, &GroupNotes::failed, &pane, &GroupsPane::showNotesError);
    connect(m_notes, &GroupNotes::putAside, &pane, &GroupsPane::showNotesAside);
    connect(&pane, &GroupsPane::groupByChanged, this, &GroupsFlow::reflectNotes);
    connect(&pane, &GroupsPane::filterRequested, this, &GroupsFlow::filter);
    connect(&pane, &GroupsPane::selectionAsked, this,
            [this] { m_pane.askAboutSelected(m_letters.table()->selectedLetters()); });
    connect(pane.rows(), &LetterGroupsModel::noteChanged, this, &GroupsFlow::keepNote);
    connect(&workspace, &Workspace::currentChanged, this, &GroupsFlow::follow);
    connect(&workspace, &Workspace::sessionClosing, this, [this](const Session *session) {
        if (session == m_session)
            follow(nullptr);
    });
    follow(workspace.current());
}

GroupsFlow::~GroupsFlow() = default;

void GroupsFlow::follow(Session *session)
{
    if (m_session)
        m_session->letters().disconnect(this);
    m_session = session;
    m_clause.clear();
    m_selecting.clear();
    m_pane.setLetters(session ? &session->letters() : nullptr);
    if (session) {
        connect(&session->letters(), &LetterTableModel::orderChanged, this, &GroupsFlow::selectAll);
        m_notes->load(); // others may have written meanwhile
    }
    reflectNotes();
}

void GroupsFlow::filter(const QString &clause, bool select)
{
    if (!m_session)
        return;
    LetterTableModel &letters = m_session->letters();
    const QString line = searchline::narrowed(letters.filter(), m_clause, clause);
    m_clause = clause;
    m_selecting.clear();
    const bool isNew = letters.filter() != line;
    m_letters.filterBy(line);
    if (!select || letters.filter() != line)
        return;
    m_selecting = line;
    if (!letters.isBusy() || !isNew)
        selectAll();
}

//! Of a long list the filter comes later, unless another one was typed meanwhile.
void GroupsFlow::selectAll()
{
    if (m_selecting.isEmpty() || !m_session || std::exchange(m_selecting, {}) != m_session->letters().filter())
        return;
    m_letters.table()->selectAll();
    m_letters.focusTable();
}

void GroupsFlow::reflectNotes()
{
    if (m_session)
        m_pane.rows()->setNotes(m_notes->notes(m_session->profile().id, m_pane.rows()->groupBy().id()));
}

void GroupsFlow::keepNote(const QByteArray &key, const QString &note)
{
    if (!m_session)
        return;
    const ConnectionProfile &profile = m_session->profile();
    m_notes->set({.connection = profile.id, .by = m_pane.rows()->groupBy().id(), .key = key}, note, !profile.temporary);
}

} // namespace dlo
