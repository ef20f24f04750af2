// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/rememberform.h"

#include "core/displaytime.h"
#include "core/workerresult.h"
#include "letters/groups/groupreader.h"
#include "session/groupnotes.h"
#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/dialogparts.h"
#include "views/text/decisiontexts.h"
#include "masking/displaymask.h"
#include "views/review/conditionchips.h"

#include <QCheckBox>
#include <QVBoxLayout>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct NoteEditor
{
    QPointer<GroupNotes> notes;
    QString profileId;
    bool isStored = false;

    void change(const QString &queue, const QString &cause,
                const std::function<CauseNote(const CauseNote &)> &edit) const
    {
        if (!notes)
            return;
        const GroupNoteId id{profileId, GroupBy().id(), GroupReader::valueOfCause(cause).key, queue};
        const CauseNote before = notes->notes(id.connection, id.by).ofQueue(queue).value(id.key);
        if (const CauseNote after = edit(before); after != before)
            notes->set(id, after, isStored);
    }
};

} // namespace

RememberForm::RememberForm(Session *session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_box(checkBox("planRemember"_L1, tr("Remember &this decision"), this))
    , m_scope(wrappedLabel("planRememberScope"_L1, this))
    , m_conditions(new ConditionChips(this))
{
    m_box->setToolTip(tr(
        "Later messages of the same kind are then listed as decided. Nothing is done to them until you review them."));
    style::setMuted(m_scope);
    m_scope->hide();
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    column->addWidget(m_box);
    column->addWidget(m_scope);
    column->addWidget(m_conditions);
    hide();
    connect(m_box, &QCheckBox::toggled, this, [this] {
        m_removedConditions.clear();
        check();
    });
    connect(m_conditions, &ConditionChips::removeRequested, this, [this](const QString &name) {
        m_removedConditions += name;
        check();
    });
}

void RememberForm::offer(GroupNotes *notes, const QString &filter)
{
    m_notes = notes;
    m_filter = filter;
    updateVisibility();
}

void RememberForm::setContinued(std::vector<Continued> decisions)
{
    m_continued = std::move(decisions);
    updateVisibility();
}

void RememberForm::updateVisibility()
{
    const PlannedLetters letters = m_draft ? m_draft->selected().letters : PlannedLetters();
    setVisible(m_notes && m_continued.size() <= 1 && (letters.isFromList() || letters.foundIn()));
    m_box->setText(m_isDecrypted             ? tr("Remember &this decision, and write its decrypted values to disk")
                       : m_continued.empty() ? tr("Remember &this decision")
                                             : tr("Remember changes to &this decision"));
}

void RememberForm::setDraft(const PlanDraft &draft)
{
    if (draft.needsScope()) {
        ++m_request;
        m_isChecking = m_box->isChecked();
        return m_draft.reset();
    }
    const bool isSame = m_draft && m_draft->scope() == draft.scope() && m_draft->change() == draft.change()
        && m_draft->keepsOriginals() == draft.keepsOriginals();
    m_draft = draft;
    if (isSame)
        return;
    // The box was not selected with this consequence in sight.
    if (const bool isDecrypted = draft.change().specification().decrypted;
        !std::exchange(m_isDecrypted, isDecrypted) && isDecrypted)
        m_box->setChecked(false);
    updateVisibility();
    if (m_box->isChecked())
        check();
}

std::optional<ReviewedMessages> RememberForm::reviewed() const
{
    if (!m_draft)
        return std::nullopt;
    ReviewedMessages messages{.letters = m_draft->scope()->letters,
                              .filter = m_filter,
                              .zone = DisplayTime::timeZone(),
                              .defaultPace = m_draft->defaultPace(),
                              .masks = DisplayMask::instance().rules(m_session->profile().id),
                              .removedConditions = m_removedConditions};
    messages.listed = messages.letters.foundIn();
    if (messages.listed)
        return messages;
    const LetterQuery &query = m_session->loader().query();
    messages.listed = m_session->letters().store().snapshot();
    messages.group = query.group.value_or(QString());
    return query.range.isDefault() && messages.letters.isFromList() ? std::optional(messages) : std::nullopt;
}

void RememberForm::check()
{
    const quint64 request = ++m_request;
    m_causes.clear();
    m_isChecking = m_box->isChecked() && m_notes && m_session;
    if (!m_isChecking || m_removedConditions.isEmpty()) { // the next chip stays under the pointer
        showLine(m_scope, {});
        m_conditions->setConditions({});
    }
    if (m_isChecking && m_draft) {
        const auto messages = reviewed();
        if (!messages)
            return take(std::unexpected(RememberObstacle::PartOfCause));
        onWorker(reviewedCauses, *messages, m_draft->plan().head, m_notes->decisions(*m_session), m_draft->rules())
            .then(this, [this, request](const std::expected<ReviewedCauses, RememberObstacle> &result) {
                if (request == m_request)
                    take(result);
            });
    }
    Q_EMIT changed();
}

void RememberForm::take(const std::expected<ReviewedCauses, RememberObstacle> &result)
{
    m_isChecking = false;
    if (!result) {
        const QSignalBlocker blocker(m_box);
        m_box->setChecked(false);
    }
    m_causes = result.value_or(ReviewedCauses());
    std::vector<Conditions> conditions;
    for (const ReviewedCause &cause : m_causes) {
        if (!std::ranges::contains(conditions, cause.decision.conditions()))
            conditions.push_back(cause.decision.conditions());
    }
    m_conditions->setConditions(conditions);
    showLine(m_scope,
             result ? scopeText() : tr("It cannot be remembered. %1").arg(decisiontexts::obstacle(result.error())));
    Q_EMIT changed();
}

QString RememberForm::scopeText() const
{
    QSet<QString> causes;
    QSet<QString> queues;
    Decision all;
    for (const ReviewedCause &cause : m_causes) {
        causes += cause.decision.cause;
        queues += cause.queue;
        all.eventTypes += cause.decision.eventTypes;
        all.filter = cause.decision.filter;
    }
    all.eventTypes.removeDuplicates();
    QStringList parts{tr("For %Ln cause(s)", nullptr, int(causes.size())),
                      tr("%Ln queue(s)", nullptr, int(queues.size())), decisiontexts::scope(all)};
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

RememberForm::Recorder RememberForm::recorder(const PlanHead &head) const
{
    if (!m_notes || !m_session)
        return {};
    const ReviewedCauses causes = m_causes;
    std::vector<Continued> continued = causes.empty() ? m_continued : std::vector<Continued>();
    std::erase_if(continued, [&head](const Continued &each) {
        const PlanHead decided = each.decision.head();
        return (head.parts.isEmpty() && decided.change.specification().steps != head.change.specification().steps)
            || (decided.action == RedriveAction::Remove) != (head.action == RedriveAction::Remove);
    });
    const NoteEditor editor{m_notes, m_session->profile().id, !m_session->profile().temporary};
    const DecisionsByQueue stored = m_notes->decisions(*m_session);
    const bool hasWaits
        = std::ranges::contains(stored | std::views::join | std::views::join, Decision::Kind::Wait, &Decision::kind);
    const auto waiting = hasWaits && causes.empty() ? reviewed() : std::nullopt;
    return [=, head = decisiontexts::named(head), rules = RepublishRules::of(m_session->client())](qint64 run) {
        for (const ReviewedCause &each : causes)
            editor.change(each.queue, each.decision.cause,
                          [&](const CauseNote &note) { return each.addTo(note, head, run); });
        for (const Continued &each : continued)
            editor.change(each.queue, each.decision.cause,
                          [&](const CauseNote &note) { return withRun(note, each.decision, each.perDay, run); });
        if (!waiting || !editor.notes)
            return;
        onWorker(reviewedCauses, *waiting, head, stored, rules)
            .then(editor.notes, [editor](const std::expected<ReviewedCauses, RememberObstacle> &done) {
                for (const ReviewedCause &each : done.value_or(ReviewedCauses()))
                    editor.change(each.queue, each.decision.cause, std::bind_front(&ReviewedCause::endWaitIn, &each));
            });
    };
}

} // namespace dlo
