// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/fixes/decisioncontroller.h"

#include "session/groupnotes.h"
#include "session/savedfixes.h"
#include "session/session.h"
#include "session/workspace.h"
#include "views/causes/causenotedialog.h"
#include "views/causes/overviewcausetexts.h"
#include "views/send/questiondialog.h"
#include "views/text/changesentences.h"
#include "views/text/decisiontexts.h"
#include "views/text/steptexts.h"
#include "views/text/visibletext.h"
#include "letters/groups/groupby.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

LegacyCauses aliasesOf(const CausePart &part, const ConnectionNotes &notes)
{
    LegacyCauses legacy;
    for (const QString &alias : part.cause.aliases) {
        if (notes.ofQueue(part.queue).contains(causeNoteKey(alias)))
            legacy[part.cause.key].insert(causeNoteKey(alias));
    }
    return legacy;
}

} // namespace

DecisionController::DecisionController(Workspace &workspace, GroupNotes &notes, SavedFixes &fixes, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_notes(notes)
    , m_fixes(fixes)
    , m_window(window)
{ }

CauseNote DecisionController::storedNote(const CausePart &part) const
{
    const ConnectionNotes notes = m_notes.notes(part.profileId, GroupBy().id());
    return notes.withAliases(aliasesOf(part, notes))
        .ofCause(part.cause.key, {part.queue}, part.cause.text)
        .value(part.queue);
}

void DecisionController::store(const CausePart &part, const CauseNote &note, bool removesUntied)
{
    const Session *session = m_workspace.session(part.profileId);
    if (!session)
        return;
    const ConnectionNotes notes = m_notes.notes(part.profileId, GroupBy().id());
    const auto changes
        = notes.changesFor({part.profileId, GroupBy().id(), part.cause.key}, {{{part.queue, note}}, removesUntied},
                           aliasesOf(part, notes), part.cause.text);
    for (const auto &[id, changed] : changes)
        m_notes.set(id, changed, !session->profile().temporary);
}

void DecisionController::edit(const OverviewCause &cause, bool waits)
{
    NotesByQueue notes;
    QMap<QString, DecisionSubject> subjects;
    for (const CausePart &part : cause.parts) {
        if (const Session *session = m_workspace.session(part.profileId)) {
            const QString place = overviewcausetexts::place(part);
            notes.insert(place, storedNote(part));
            auto shares = subjects.value(place).shares;
            shares.push_back(part.share);
            subjects.insert(place, {part.cause.text, session->broker(), session->info().identity.toString(), shares});
        }
    }
    if (notes.isEmpty())
        return;
    auto *dialog = new CauseNoteDialog(overviewcausetexts::title(cause), notes, subjects, m_window);
    connect(dialog, &QDialog::accepted, this, [this, dialog, cause] {
        const NoteEdit edit = dialog->edit();
        for (const CausePart &part : cause.parts) {
            if (const QString place = overviewcausetexts::place(part); edit.notes.contains(place))
                store(part, edit.notes[place], edit.removesUntied);
        }
    });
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
             ? QStringList{decisiontexts::summary(*share.decision, share.status),
                           tr("The cause will need a decision again. Its owner, ticket and note stay.")}
             : QStringList{visible(fix.name),
                           showsSteps ? describeChange(fix.change) : tr("Contains decrypted values.")},
         .confirm = tr("&Forget")},
        nullptr, m_window);
    connect(question, &ConfirmationDialog::confirmed, this,
            [this, cause, hasDecision = share.decision.has_value(), name = fix.name] {
                if (!hasDecision)
                    removeFix(name);
                for (const CausePart &part : cause.parts) {
                    if (hasDecision)
                        store(part, DecisionForm::forgotten(storedNote(part), {part.share}), false);
                }
            });
    question->open();
}

QCoro::Task<> DecisionController::removeFix(QString name)
{
    const QPointer self(this);
    if (const auto removed = co_await m_fixes.remove(name); self && !removed)
        Q_EMIT notified(Banner::Kind::Error, {changesentences::ofSavedFixesError(removed.error()), {}});
}

} // namespace dlo
