// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/sharing/incidentcontroller.h"

#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/cause/causekey.h"
#include "messages/groups/groupby.h"
#include "triage/history/redrivesummary.h"
#include "triage/notes/decisionstore.h"
#include "session/heldfixes.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/filebroker.h"
#include "views/common/dialogparts.h"
#include "views/common/windowactions.h"
#include "views/messages/export/exportcontroller.h"
#include "views/messages/export/exportdialog.h"
#include "views/redrive/fixes/fixcontroller.h"
#include "views/window/sharing/incidentdialog.h"
#include "views/window/sharing/incidentsourcedialog.h"
#include "views/window/sharing/linkcontroller.h"
#include "base/platform/user.h"

#include <QAction>
#include <QScopedValueRollback>
#include <QToolButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

IncidentController::IncidentController(Workspace &workspace, const Parts &parts, QWidget *window)
    : SessionController(window)
    , m_workspace(workspace)
    , m_parts(parts)
    , m_window(window)
    , m_indicator(toolButton("bandIncident"_L1, tr("Notes, fixes and runs…"), window))
{
    m_indicator->setAccessibleName(m_indicator->text());
    connect(&parts.saveAction, &QAction::triggered, this, &IncidentController::save);
    connect(m_indicator, &QToolButton::clicked, this, &IncidentController::showIncident);
    connect(&parts.exportAction, &QAction::changed, this, &IncidentController::updateUi);
    connect(&parts.exports, &ExportController::opening, this, [this](ExportDialog *dialog) { supply(dialog); });
    connect(&parts.fixes, &FixController::chosenForFile, this, &IncidentController::addFix);
    connect(&workspace, &Workspace::sessionClosing, this,
            [this](const Session *session) { m_work.remove(session->profile().id); });
    follow(workspace);
}

QWidget *IncidentController::indicator() const
{
    return m_indicator;
}

void IncidentController::updateUi()
{
    WindowActions::permit(&m_parts.saveAction,
                          m_parts.exportAction.isEnabled() ? QString() : tr("The message list is empty."));
    const FileBroker *file = FileBroker::of(m_session);
    m_indicator->setVisible(file && file->summary().isIncident);
}

ConnectionNotes IncidentController::notesOf(const QString &profileId) const
{
    return m_parts.notes.causeNotes(m_workspace.decisionScope(profileId));
}

void IncidentController::showNotesOf(Session *file)
{
    const FileBroker *broker = FileBroker::of(file);
    if (!broker)
        return;
    const QString id = file->profile().id;
    ConnectionNotes::Stored notes;
    for (const IncidentCause &cause : broker->summary().incident.causes) {
        if (!cause.note.isEmpty()) {
            CauseNote &note = notes[{GroupBy().id(), causeNoteKey(cause.cause), cause.queue}];
            note = note.mergedWith(cause.note);
        }
    }
    m_parts.notes.setNotes({.connections = {id}, .isKept = false},
                           {notes.constKeyValueBegin(), notes.constKeyValueEnd()});
    m_work.insert(id, {.savedNotes = ConnectionNotes::select(notes, GroupBy().id())});
}

bool IncidentController::hasUnsavedWork() const
{
    return std::ranges::any_of(m_work.asKeyValueRange(), [this](const auto &each) {
        return each.second.hasUnsavedFix || each.second.savedNotes != notesOf(each.first);
    });
}

void IncidentController::save()
{
    const QScopedValueRollback saving(m_isSaving, true);
    m_parts.exportAction.trigger();
}

void IncidentController::addFix(const SavedFix &fix)
{
    if (!m_session)
        return;
    Work &work = m_work[m_session->profile().id];
    work.fixes.push_back(fix);
    work.hasUnsavedFix = true;
    save();
}

QCoro::Task<void> IncidentController::supply(QPointer<ExportDialog> dialog)
{
    if (!m_session)
        co_return;
    const FileBroker *file = FileBroker::of(m_session);
    if (m_isSaving || (file && file->summary().isIncident))
        dialog->chooseIncident();
    const QString id = m_session->profile().id;
    IncidentSources sources{.base = file ? file->summary().incident : Incident(),
                            .notes = notesOf(id),
                            .fixes = m_parts.notes.offeredFixes(m_session->decisionScope())};
    sources.base.head.source = ExportController::headOf(*m_session).source;
    sources.base.link = linkToList(*m_session);
    for (const QString option : {failureMappingOption, keepFailureDataOption}) {
        if (m_session->profile().options.contains(option))
            sources.base.failureOptions.insert(option, m_session->profile().options.value(option));
    }
    sources.base.author = platform::userName();
    std::ranges::copy(m_session->heldFixes().fixes(), std::back_inserter(sources.fixes));
    std::ranges::copy(m_work.value(id).fixes, std::back_inserter(sources.fixes));
    const QPointer self(this);
    auto editing = m_parts.fixes.currentFix();
    if (!file) {
        const auto runs
            = co_await readCauseActions(&m_workspace.journal(), m_session->broker(), m_session->loader().query().queue,
                                        std::nullopt, m_session->letters().decoder());
        sources.base.hasAllRuns = runs && runs->isComplete;
        if (self && runs)
            sources.runs = (co_await redrivesummary::withVerdicts(&m_workspace.journal(), *runs)).actions;
    }
    const auto edited = co_await editing;
    if (!self || !dialog)
        co_return;
    if (edited)
        sources.fixes.push_back(*edited);
    connect(dialog, &ExportDialog::incidentWritten, this,
            [this, id, notes = sources.notes, edited](const Incident &written) {
                const auto work = m_work.find(id);
                if (work == m_work.end())
                    return;
                work->hasUnsavedFix = false;
                work->savedNotes = notes;
                if (edited && std::ranges::any_of(written.causes, [&edited](const IncidentCause &cause) {
                        return std::ranges::contains(cause.fixes, edited->change, &IncidentFix::change);
                    })) {
                    work->fixes.push_back(*edited);
                    m_parts.fixes.discardEditOfFix();
                }
            });
    for (SavedFix &fix : sources.fixes) {
        if (fix.name.isEmpty())
            fix.name = tr("Fix by %1").arg(sources.base.author);
    }
    dialog->setIncidentSources(std::move(sources));
}

void IncidentController::showIncident()
{
    const FileBroker *file = FileBroker::of(m_session);
    if (!file)
        return;
    auto *dialog = new IncidentDialog(file->summary().incident, m_window);
    connect(dialog, &QDialog::accepted, this, [this, incident = file->summary().incident] {
        if (incident.link.kind.isEmpty())
            return askForSource(incident);
        m_parts.links.chooseConnection(incident.link,
                                       [this, incident](const QString &id) { continueOn(id, incident); });
    });
    dialog->open();
}

void IncidentController::askForSource(const Incident &incident)
{
    const auto fixed
        = std::ranges::find_if(incident.causes, [](const IncidentCause &each) { return !each.fixes.empty(); });
    const QString named = fixed != incident.causes.end() ? fixed->queue
        : incident.causes.empty()                        ? QString()
                                                         : incident.causes.front().queue;
    auto *dialog = new IncidentSourceDialog(m_workspace, named, m_window);
    connect(dialog, &QDialog::accepted, this, [this, dialog, named, placed = incident] mutable {
        placed.link = {.queue = dialog->queue()};
        for (IncidentCause &cause : placed.causes) {
            if (cause.queue == named)
                cause.queue = dialog->queue();
            if (cause.sourceCause == CauseKey::noError) // the broker may know the errors that the dump lacks
                cause.sourceCause = maskmarker::text;
        }
        continueOn(dialog->profileId(), placed);
    });
    dialog->open();
}

void IncidentController::continueOn(const QString &profileId, const Incident &incident)
{
    DeepLink link = incident.link;
    for (const IncidentCause &cause : incident.causes) {
        const NoteId id{GroupBy().id(), causeNoteKey(cause.sourceCause), cause.queue};
        const CauseNote ours = notesOf(profileId).ofQueue(id.queue).value(id.key);
        if (const CauseNote merged = ours.mergedWith(cause.note); !cause.note.isEmpty() && merged != ours)
            m_parts.notes.setNotes(m_workspace.decisionScope(profileId), {{id, merged}});
        for (const IncidentFix &fix : cause.fixes) // any decrypted values are already on disk, in the file
            m_parts.notes.addFix({fix.name, cause.queue, cause.sourceCause, fix.change});
        if (link.cause.isEmpty() && !cause.fixes.empty()) {
            link.queue = cause.queue;
            link.cause = cause.sourceCause;
        }
    }
    m_parts.links.open(link, profileId);
}

} // namespace dlo
