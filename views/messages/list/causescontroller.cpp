// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/causescontroller.h"

#include "messages/diagnosis/ruletext.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/diagnosis/cause.h"
#include "monitoring/dlq/dlqindex.h"
#include "messages/groups/searchline.h"
#include "messages/list/manyletters.h"
#include "triage/notes/decisionstore.h"
#include "triage/workspace/workspace.h"
#include "views/overview/causes/grouptexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/sentences.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/listnotices.h"
#include "views/messages/list/liststatus.h"
#include "triage/watch/changetracker.h"
#include "session/fileconnection.h"
#include "views/messages/list/filterbar.h"
#include "views/overview/causes/editwatch.h"

#include <QAction>

#include <utility>

namespace dlo {

namespace {

//! Empty unless the cause of \a letter is about a value that it has.
QString faultFieldOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    if (!failureCauseOf(letter, decoder).isRule)
        return {};
    const Diagnosis diagnosis = diagnose(letter, decoder);
    if (diagnosis.checkedFields.size() == 1) // the first message of a failed batch need not be its culprit
        return diagnosis.checkedFields.front();
    const auto fault = std::ranges::find_if(diagnosis.faults, [](const PayloadFault &each) {
        return each.basis != PayloadFault::Basis::Hint && each.violation.rule != Violation::Rule::Missing;
    });
    // A name that the cause leaves out is the key of a map, and differs between its messages.
    return fault == diagnosis.faults.end()
            || ruletext::fieldOf(fault->field.split(u'/').mid(1)).count(u'*') != fault->field.count(u'*')
        ? QString()
        : fault->field;
}

} // namespace

CausesController::CausesController(Workspace &workspace, CausesPane &pane, LettersPane &letters, DecisionStore &notes,
                                   QObject *parent)
    : SessionController(parent)
    , m_pane(pane)
    , m_letters(letters)
    , m_notes(&notes)
    , m_refresh(new QAction(tr("Refresh"), this))
    , m_resume(new QAction(tr("Resume loading"), this))
    , m_load(new QAction(tr("Load messages"), this))
{
    letters.filterBar().prepend(pane.createChoice(&letters), 5);
    pane.setListNotices(letters.notices());
    connect(m_refresh, &QAction::triggered, this, [this] {
        if (m_session)
            m_session->refresh();
    });
    connect(m_resume, &QAction::triggered, this, [this] {
        if (m_session)
            m_session->loader().resume();
    });
    connect(m_load, &QAction::triggered, this, [this] {
        if (m_session && m_session->loader().isDeferred())
            m_session->loader().readAllTheSame();
    });
    connect(letters.status(), &ListStatus::updated, this, &CausesController::updateListState);
    connect(&letters, &LettersPane::shownChanged, this, &CausesController::followCause);
    connect(&pane, &CausesPane::notified, this, &CausesController::notified);
    connect(m_notes, &DecisionStore::changed, this, &CausesController::updateNotes);
    connect(m_notes, &DecisionStore::changed, this, &CausesController::findAliasNotes);
    connect(&pane, &CausesPane::groupByChanged, this, &CausesController::updateNotes);
    connect(&pane, &CausesPane::filterRequested, this, &CausesController::filter);
    connect(&pane, &CausesPane::redriveRequested, this, &CausesController::collect);
    connect(&pane, &CausesPane::requested, this, &CausesController::forward);
    connect(&pane, &CausesPane::causeChanged, this, &CausesController::followCause);
    connect(&pane, &CausesPane::noteOpened, this,
            [this, &workspace](CauseNoteDialog *dialog, std::vector<CausePart> parts) {
                for (CausePart &part : parts)
                    part.profileId = m_session ? m_session->profile().id : QString();
                watchEdits(*dialog, workspace, parts, m_pane.groups().groupBy().id());
            });
    pane.rows().setNoteAuthors([self = QPointer(this), &workspace](const CausePart &part) {
        return self && self->m_session ? noteAuthorOf(workspace, self->m_session->profile().id, part) : QString();
    });
    connect(&pane, &CausesPane::noteEdited, this, &CausesController::keepNote);
    connect(&pane.groups(), &LetterGroupsModel::computed, this, &CausesController::findAliasNotes);
    connect(&pane.groups(), &LetterGroupsModel::computed, this, &CausesController::dropEmptiedCause);
    connect(&pane.groups(), &LetterGroupsModel::computed, this, &CausesController::updateChanges);
    follow(workspace);
}

void CausesController::sessionChanged()
{
    m_then = CausesPane::Then::Nothing;
    m_collecting.cancel();
    m_findingField.cancel();
    m_findingOldest.cancel();
    m_aliases.clear();
    m_pane.setLetters(m_session ? &m_session->letters() : nullptr);
    updateListState();
    if (m_session) {
        connect(&m_session->loader(), &LetterLoader::changed, this, &CausesController::updateListState);
        connect(&m_session->index(), &DlqIndex::changed, this, &CausesController::updateListState,
                Qt::UniqueConnection);
        connect(&m_session->letters(), &LetterTableModel::orderChanged, this, &CausesController::finishFilter);
        connect(&m_session->letters(), &LetterTableModel::orderChanged, this, &CausesController::showFaultField);
        connect(&m_session->letters(), &QAbstractItemModel::modelReset, this, [this] { m_collecting.cancel(); });
        connect(&m_session->loader(), &LetterLoader::changed, this, &CausesController::dropEmptiedCause);
        m_notes->sync(); // others may have written meanwhile
    }
    updateNotes();
}

void CausesController::filter(const QString &clause, CausesPane::Then then)
{
    if (!m_session)
        return;
    QString line = m_letters.filterBar().text();
    line = searchline::without(line, m_pane.causeClause()).value_or(line);
    if (!clause.isEmpty() && !searchline::without(line, clause))
        line = searchline::narrowed(line, {}, clause);
    m_then = CausesPane::Then::Nothing;
    m_findingOldest.cancel();
    m_letters.filterBar().setText(line);
    if (then == CausesPane::Then::FocusList || then == CausesPane::Then::SelectAll) {
        Q_EMIT messagesRequested();
        m_letters.table()->setFocus(Qt::OtherFocusReason);
    }
    m_awaitedFilter = line;
    m_then = then;
    if (!m_session->letters().isBusy())
        finishFilter();
}

void CausesController::followCause()
{
    const QString clause = m_pane.causeClause();
    m_letters.filterBar().hideTerm(clause);
    if (!clause.isEmpty() && m_pane.rows().hasCauses() && std::exchange(m_causeClause, clause) != clause)
        showFaultField();
}

void CausesController::setChangeTracker(ChangeTracker &tracker)
{
    m_tracker = &tracker;
    connect(&tracker, &ChangeTracker::changed, this, &CausesController::updateChanges);
    updateChanges();
}

void CausesController::updateChanges()
{
    if (!m_session || !m_tracker)
        return;
    QMap<QString, std::vector<CauseChange>> changes;
    const QString group = m_session->loader().query().group.value_or(QString());
    for (const LetterGroup &listed : m_pane.groups().groups().groups) {
        for (const QString &queue : listed.queues) {
            if (!changes.contains(queue))
                changes.insert(queue, m_tracker->change(*m_session, {queue, group}).causes);
        }
    }
    m_pane.rows().setChanges(changes);
}

void CausesController::forward(CauseRequest request)
{
    if (!m_session)
        return;
    for (CausePart &part : request.causes.front().parts) {
        part.profileId = m_session->profile().id;
        part.connectionName = m_session->profile().name;
    }
    Q_EMIT requested(request);
}

//! The list's notices offer the remedy for a list that is unread or has failed.
void CausesController::updateListState()
{
    CausesPane::ListState state{.emptyText = m_letters.emptyText()};
    if (m_session) {
        const LetterLoader &loader = m_session->loader();
        const bool hasRows = m_session->letters().total() > 0;
        const auto readAgo = [](EpochMs at) {
            return tr("Read %1.", "a time").arg(sentences::ago(at, QDateTime::currentMSecsSinceEpoch()));
        };
        const bool isWhole = loader.query().range.isDefault() && !loader.query().group;
        state.isAllQueues = isWhole && queue().isEmpty() && !isFileConnection(m_session->profile());
        const SharedFailureHistory indexed = isWhole && !hasRows && loader.state() == LetterLoader::State::Held
            ? m_session->index().history({queue(), {}})
            : nullptr;
        if (indexed && indexed->count() > 0) {
            const auto isPresent = [](const CauseHistory &cause) { return cause.count > 0 && !cause.key.isEmpty(); };
            state.indexedAmount
                = grouptexts::amount({}, std::ranges::count_if(indexed->causes, isPresent), indexed->count());
        }
        if (indexed || loader.isDeferred()) {
            if (indexed && !indexed->isComplete)
                state.remark = tr("Only the messages that were read are counted.");
            else if (indexed && indexed->count() == 0)
                state.emptyText = tr("No dead letters.");
            else if (indexed && !loader.isDeferred())
                state.remark = readAgo(indexed->readAt);
            state.remedy = loader.isDeferred() ? m_load : nullptr;
        } else if (loader.state() == LetterLoader::State::Loading) {
            state.remark = hasRows ? tr("Loading messages…") : QString();
        } else if (loader.state() == LetterLoader::State::Stopped) {
            state.remark = tr("Only the loaded messages are counted.");
            state.remedy = loader.canResume() ? m_resume : m_refresh;
        } else if (m_letters.status()->isOutdated()) {
            state.emptyText = tr("The DLQ was empty when it was last read.");
            state.remark = tr("The DLQ has changed since it was read.");
            state.remedy = m_refresh;
        } else if (hasRows && !loader.tellsAll()) {
            state.remark = tr("Only the loaded messages are counted.");
        } else if (loader.isCached()) {
            state.remark = readAgo(loader.readAt());
            state.remedy = m_refresh;
        }
    }
    m_pane.groups().setLoading(m_session && m_session->loader().state() == LetterLoader::State::Loading);
    m_pane.setListState(state);
}

//! The rows of a long list come later, unless another filter was typed meanwhile.
void CausesController::finishFilter()
{
    using enum CausesPane::Then;
    const auto then = std::exchange(m_then, Nothing);
    if (then == Nothing || m_awaitedFilter != m_session->letters().filter())
        return;
    if (then == SelectAll)
        m_letters.table()->selectAll();
    else
        selectOldest();
}

//! A trial redrive of any other message would overtake older ones.
void CausesController::selectOldest()
{
    const LetterList shown = m_letters.table()->shownLetters();
    if (shown.empty())
        return;
    if (shown.size() <= fewLetters)
        return m_letters.showLetter(oldestLetter(shown).key());
    m_letters.table()->clearSelection();
    m_findingOldest.start(
        this, [shown] { return oldestLetter(shown); },
        [this](const LetterEntry &oldest) {
            if (m_letters.table()->selectedCount() == 0) // The user may have been quicker.
                m_letters.showLetter(oldest.key());
        });
}

void CausesController::showFaultField()
{
    m_findingField.cancel();
    if (!m_session)
        return;
    LetterTableModel &letters = m_session->letters();
    if (!searchline::without(letters.filter(), m_causeClause))
        return letters.setFaultField({});
    if (letters.isBusy() || letters.rowCount() == 0)
        return;
    m_findingField.start(
        this, [first = letters.entry(0), decoder = letters.decoder()] { return faultFieldOf(first, decoder); },
        [this](const QString &field) {
            if (m_session)
                m_session->letters().setFaultField(field);
        });
}

void CausesController::dropEmptiedCause()
{
    if (m_session && m_session->loader().state() != LetterLoader::State::Loading)
        m_pane.dropEmptiedCause();
}

void CausesController::updateUi()
{
    if (m_session && m_session->isReady())
        m_pane.setBroker(*m_session);
    m_pane.setRestrictions([this](RedriveAction action) { return runtexts::whyNotRun(m_session, action); });
}

//! By grouping, not by the filter: exactly the messages that the row counts.
void CausesController::collect(RedriveAction action, const QByteArray &key)
{
    QThreadPool &pool = *QThreadPool::globalInstance();
    m_collecting.start(
        this,
        [snapshot = m_pane.groups().snapshot(), by = m_pane.groups().groupBy(), key,
         &pool](const std::atomic_bool &cancelled) -> std::optional<LetterList> {
            const auto members = lettersOfGroup(snapshot, by, key, pool, cancelled);
            if (!members)
                return std::nullopt;
            std::vector<quint32> rows;
            for (size_t row = 0; row < members->size(); ++row) {
                if ((*members)[row] == 1)
                    rows.push_back(quint32(row));
            }
            return LetterList(*snapshot.letters, std::move(rows));
        },
        [this, action](const LetterList &letters) { Q_EMIT redriveRequested(action, letters); }, &pool);
}

ConnectionNotes CausesController::storedNotes() const
{
    return m_session ? m_notes->notes(m_session->decisionScope(), m_pane.groups().groupBy().id()) : ConnectionNotes();
}

//! A note that belongs to no row may have been stored under an alias of messages that are in the list.
void CausesController::findAliasNotes()
{
    const LetterGroups &groups = m_pane.groups().groups();
    QSet<QByteArray> keys = storedNotes().keys();
    for (const LetterGroup &group : groups.groups)
        keys.remove(group.value.key);
    const auto take = [this](CauseAliases found) {
        m_aliases = std::move(found);
        updateNotes();
    };
    m_findingAliases.cancel();
    if (keys.isEmpty() || groups.groups.empty() || groups.by.kind != GroupBy::Kind::Signature)
        return take({});
    m_findingAliases.start(
        this,
        [letters = m_session->letters().store().snapshot(), keys, decoder = m_session->letters().decoder()](
            const std::atomic_bool &cancelled) { return findCauseAliases(*letters, keys, decoder, cancelled); },
        take);
}

void CausesController::updateNotes()
{
    m_pane.rows().setNotes(storedNotes().withAliases(m_aliases));
}

void CausesController::keepNote(const QByteArray &key, const CauseEdit &edit)
{
    if (!m_session)
        return;
    const DecisionScope scope = m_session->decisionScope();
    m_notes->setNotes(scope, storedNotes().changesFor({m_pane.groups().groupBy().id(), key}, edit.notes, m_aliases));
    for (const auto &[queue, change] : edit.decisions)
        m_notes->changeDecisions(scope, queue, change);
}

} // namespace dlo
