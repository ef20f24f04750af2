// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/rememberform.h"

#include "base/core/displaytime.h"
#include "base/core/job.h"
#include "triage/notes/decisionstore.h"
#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/dialogparts.h"
#include "views/common/text/decisiontexts.h"
#include "payload/masking/displaymask.h"
#include "views/review/conditionchips.h"
#include "redrive/preflight/plancheck.h"
#include "brokers/findingtypes.h"

#include <QCheckBox>
#include <QVBoxLayout>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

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

void RememberForm::offer(DecisionStore *notes, const QString &filter)
{
    m_notes = notes;
    m_filter = filter;
    updateVisibility();
}

void RememberForm::setContinued(const QString &queue, std::vector<CauseShare> shares)
{
    m_continuedQueue = queue;
    m_continued = std::move(shares);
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
        onWorker(reviewedCauses, *messages, m_draft->plan().head, m_notes->decisions(m_session->decisionScope()),
                 m_draft->rules())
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

//! Notes the run in the decisions that it carries out, and the messages that it leaves behind.
RememberForm::Recorder RememberForm::continuation(const PlanHead &head, const PlanCheck &check) const
{
    std::vector<CauseShare> continued = m_causes.empty() ? m_continued : std::vector<CauseShare>();
    std::erase_if(continued, [&head](const CauseShare &each) {
        const PlanHead decided = each.decision.value_or(Decision()).head();
        return (head.parts.isEmpty() && decided.change.specification().steps != head.change.specification().steps)
            || (decided.action == RedriveAction::Remove) != (head.action == RedriveAction::Remove);
    });
    if (continued.empty())
        return {};
    QSet<quint64> left;
    for (const Finding &harm : check.leftOut()) {
        for (const quint32 row : harm.rows())
            left += FailureRecord::idOf(check.plan().letters.entry(row));
    }
    return
        [continued, left, store = m_notes, scope = m_session->decisionScope(), queue = m_continuedQueue](qint64 run) {
            store->changeDecisions(scope, queue, std::bind_front(addRun, continued, run));
            store->setLeftBehind(scope, queue, store->leftBehind(scope).value(queue) + left);
        };
}

RememberForm::Recorder RememberForm::recorder(const PlanHead &head, const PlanCheck &check) const
{
    if (!m_notes || !m_session)
        return {};
    const DecisionsByQueue stored = m_notes->decisions(m_session->decisionScope());
    const bool endsWaits
        = std::ranges::contains(stored | std::views::join | std::views::join, Decision::Kind::Wait, &Decision::kind)
        && !std::ranges::contains(check.leftOut(), QLatin1StringView(finding::waiting.code), &Finding::code);
    return [stored, store = m_notes, scope = m_session->decisionScope(), head = decisiontexts::named(head),
            causes = withoutKeptWaits(m_causes, check), continues = continuation(head, check),
            waiting = endsWaits && m_causes.empty() ? reviewed() : std::nullopt,
            rules = RepublishRules::of(m_session->client())](qint64 run) {
        if (!store)
            return;
        remember(*store, scope, causes, head, run);
        if (continues)
            continues(run);
        if (!waiting)
            return;
        onWorker(reviewedCauses, *waiting, head, stored, rules)
            .then(store, [store, scope](const std::expected<ReviewedCauses, RememberObstacle> &done) {
                for (const ReviewedCause &each : done.value_or(ReviewedCauses()))
                    store->changeDecisions(scope, each.queue, std::bind_front(&ReviewedCause::endWaitIn, each));
            });
    };
}

} // namespace dlo
