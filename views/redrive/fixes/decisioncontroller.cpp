// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/fixes/decisioncontroller.h"

#include "triage/notes/decisionstore.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "views/overview/causes/causenotedialog.h"
#include "views/overview/causes/overviewcausetexts.h"
#include "views/review/send/questiondialog.h"
#include "views/common/text/decisiontexts.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/visibletext.h"
#include "messages/groups/groupby.h"
#include "base/core/errorcode.h"
#include "views/overview/causes/editwatch.h"

using namespace Qt::StringLiterals;

namespace dlo {

DecisionController::DecisionController(Workspace &workspace, DecisionStore &notes, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_notes(notes)
    , m_window(window)
{
    connect(&notes, &DecisionStore::failed, this, [this](const Error &error) {
        const bool isReading = error.code == ErrorCode::NotesUnreadable;
        const QString what
            = isReading ? tr("Could not load the decisions and notes.") : tr("Could not save the decision or note.");
        Q_EMIT notified(Banner::Kind::Error,
                        {what + u' ' + visible(error.serverText),
                         isReading ? tr("Repair or remove that file.")
                                   : tr("It is kept until you quit, and saving is tried again.")});
    });
}

void DecisionController::store(const CausePart &part, const CauseEdit &edit)
{
    const DecisionScope scope = m_workspace.decisionScope(part.profileId);
    const QString place = overviewcausetexts::place(part);
    if (edit.notes.notes.contains(place)) {
        const ConnectionNotes notes = m_notes.causeNotes(scope);
        m_notes.setNotes(scope,
                         notes.changesFor({GroupBy().id(), part.cause.key},
                                          {{{part.queue, edit.notes.notes[place]}}, edit.notes.removesUntied},
                                          notes.aliasesOf(part.queue, part.cause.key, part.cause.aliases)));
    }
    for (const auto &[changed, change] : edit.decisions) {
        if (changed == place && !scope.broker.isEmpty())
            m_notes.changeDecisions(scope, part.queue, change);
    }
}

void DecisionController::edit(const OverviewCause &cause, bool waits)
{
    NotesByQueue notes;
    QMap<QString, DecisionSubject> subjects;
    for (const CausePart &part : cause.parts) {
        if (const Session *session = m_workspace.session(part.profileId)) {
            const QString place = overviewcausetexts::place(part);
            notes.insert(
                place,
                m_notes.causeNotes(session->decisionScope()).find(part.queue, part.cause.text, part.cause.aliases));
            auto shares = subjects.value(place).shares;
            shares.push_back(part.share);
            subjects.insert(place, {part.cause.text, session->broker(), session->info().identity.toString(), shares});
        }
    }
    if (notes.isEmpty())
        return;
    auto *dialog = new CauseNoteDialog(overviewcausetexts::title(cause), notes, subjects, m_window);
    connect(dialog, &QDialog::accepted, this, [this, dialog, cause] {
        for (const CausePart &part : cause.parts)
            store(part, dialog->edit());
    });
    watchEdits(*dialog, m_workspace, cause.parts, GroupBy().id());
    dialog->open();
    if (waits)
        dialog->decision().choose(DecisionForm::Choice::WaitForEvent);
}

void DecisionController::askToForget(const OverviewCause &cause)
{
    const CauseShare share = cause.parts.empty() ? CauseShare() : cause.parts.front().share;
    const SavedFix fix = cause.knownFix.value_or(SavedFix());
    const bool showsSteps = !fix.change.specification().decrypted;
    auto *question = new QuestionDialog(
        {.name = u"forget"_s,
         .title = share.decision ? tr("Forget decision") : tr("Forget saved fix"),
         .subject = overviewcausetexts::title(cause),
         .lines = share.decision
             ? QStringList{decisiontexts::summary(*share.decision),
                           tr("The cause will need a decision again. Its owner, ticket and note stay.")}
             : QStringList{visible(fix.name),
                           showsSteps ? describeChange(fix.change) : tr("Contains decrypted values.")},
         .confirm = tr("&Forget")},
        nullptr, m_window);
    connect(question, &ConfirmationDialog::confirmed, this,
            [this, cause, hasDecision = share.decision.has_value(), name = fix.name] {
                if (!hasDecision)
                    m_notes.removeFix(name);
                for (const CausePart &part : cause.parts) {
                    if (hasDecision)
                        m_notes.changeDecisions(m_workspace.decisionScope(part.profileId), part.queue,
                                                DecisionForm::forgetting({part.share}));
                }
            });
    question->open();
}

} // namespace dlo
