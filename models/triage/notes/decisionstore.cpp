// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisionstore.h"

#include "messages/diagnosis/cause/causekey.h"
#include "messages/groups/groupby.h"
#include "triage/notes/decisionmigration.h"

#include <QPointer>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

auto rowsOfKind(const DecisionRows &rows, QLatin1StringView kind, const DecisionScope &scope)
{
    return rows | std::views::filter([kind, &scope](const DecisionRow &row) {
               return row.kind == kind && scope.has(row.scope);
           });
}

//! The one row about this subject keeps its ID.
void putRow(DecisionRows &rows, const DecisionScope &scope, DecisionRow row, bool removes)
{
    const auto isSame = [&](const DecisionRow &other) { return scope.has(other.scope) && other.isAboutTheSameAs(row); };
    if (const auto stored = std::ranges::find_if(rows, isSame); stored != rows.end())
        std::tie(row.id, row.revision) = std::tie(stored->id, stored->revision);
    std::erase_if(rows, isSame);
    if (!removes)
        rows.push_back(std::move(row));
}

void changeDecisionRows(DecisionRows &rows, const DecisionScope &scope, const QString &queue,
                        const DecisionStore::DecisionChange &change)
{
    std::ranges::stable_sort(rows, {}, &DecisionRow::position);
    std::multimap<QString, std::pair<Decision, DecisionRow>> stored;
    DecisionsByCause decisions;
    std::erase_if(rows, [&](const DecisionRow &row) {
        if (row.kind != DecisionRow::decisionKind || row.queue != queue || !scope.has(row.scope))
            return false;
        const Decision decision = row.decision();
        if (scope.identity.contradicts(decision.account))
            return false;
        stored.emplace(row.subject, std::pair(decision, row));
        decisions[row.subject].push_back(decision);
        return true;
    });
    change(decisions);
    for (const Decisions &ofCause : std::as_const(decisions)) {
        for (qint64 position = 0; const Decision &decision : ofCause) {
            DecisionRow row = DecisionRow::of(scope.broker, queue, decision);
            const auto [first, last] = stored.equal_range(decision.cause);
            const auto earlier = std::find_if(first, last, [&decision](const auto &each) {
                return each.second.first == decision || each.second.first.doesTheSameAs(decision);
            });
            if (earlier != last) {
                const auto &[was, asRow] = earlier->second;
                row = was == decision ? asRow : row;
                std::tie(row.id, row.revision) = std::tie(asRow.id, asRow.revision);
                stored.erase(earlier);
            }
            row.position = position++;
            rows.push_back(std::move(row));
        }
    }
}

} // namespace

DecisionStore::DecisionStore(const QString &folder, QObject *parent)
    : QObject(parent)
    , m_table(folder)
{ }

DecisionStore::~DecisionStore()
{
    m_worker.post([this] { m_table.close(); });
}

QCoro::Task<Result<void>> DecisionStore::sync()
{
    const QPointer self(this);
    const quint64 request = ++m_syncs;
    auto outcome = co_await m_worker.run([this, unwritten = m_unwritten] {
        std::vector<Edit> edits;
        for (const auto &[number, edit] : unwritten) {
            if (number > m_written)
                edits.push_back(edit);
        }
        auto content = edits.empty() ? m_table.read() : m_table.update(edits);
        if (content && !edits.empty())
            m_written = unwritten.back().first;
        return std::pair(std::move(content), m_written);
    });
    Result<DecisionTable::Content> &content = outcome.first;
    const std::optional<Error> error = content ? content->notesError : std::optional(content.error());
    // A request that finishes at once resumes before an earlier one whose result is still in the event queue.
    if (self && request > m_shownSync) {
        m_shownSync = request;
        const bool isNew = error && (!m_error || m_error->serverText != error->serverText || !m_unwritten.empty());
        m_error = error;
        if (content) {
            std::erase_if(m_unwritten, [&outcome](const auto &each) { return each.first <= outcome.second; });
            m_stored = *std::move(content);
            showRows();
        }
        if (self && isNew)
            Q_EMIT failed(*error);
    }
    co_return error ? fail(*error) : Result<void>();
}

std::optional<Error> DecisionStore::fixesError() const
{
    return m_stored.fixesError;
}

void DecisionStore::apply(const Edit &edit, bool isKept)
{
    if (isKept)
        m_unwritten.emplace_back(++m_edits, edit);
    else
        m_unkept.push_back(edit);
    if (isKept)
        sync();
    showRows();
}

void DecisionStore::showRows()
{
    DecisionRows rows = m_stored.rows;
    for (const Edit &edit : m_unwritten | std::views::values)
        edit(rows);
    for (const Edit &edit : m_unkept)
        edit(rows);
    std::ranges::stable_sort(rows, {}, &DecisionRow::position);
    if (std::exchange(m_rows, rows) == rows)
        return;
    m_signatureNeed = std::ranges::any_of(m_rows, decisionmigration::mayHaveSignature) ? needSignatures() : nullptr;
    if (m_decoded.size() > 2 * std::ssize(m_rows))
        m_decoded.clear();
    Q_EMIT changed();
}

Decision DecisionStore::decisionIn(const DecisionRow &row) const
{
    const std::pair key(row.subject, row.body);
    const auto known = m_decoded.constFind(key);
    return known != m_decoded.cend() ? *known : *m_decoded.insert(key, row.decision());
}

DecisionsByQueue DecisionStore::decisions(const DecisionScope &scope) const
{
    DecisionsByQueue found;
    for (const DecisionRow &row : rowsOfKind(m_rows, DecisionRow::decisionKind, scope)) {
        if (Decision decision = decisionIn(row); !scope.identity.contradicts(decision.account))
            found[row.queue][row.subject].push_back(std::move(decision));
    }
    return found;
}

ConnectionNotes DecisionStore::notes(const DecisionScope &scope, const QString &by) const
{
    ConnectionNotes::Stored stored;
    for (const DecisionRow &row : rowsOfKind(m_rows, DecisionRow::noteKind, scope)) {
        if (const NoteId id = row.noteId(); row.scope == scope.connections.value(0) || !stored.contains(id))
            stored.insert(id, row.note());
    }
    return ConnectionNotes::select(stored, by);
}

ConnectionNotes DecisionStore::causeNotes(const DecisionScope &scope) const
{
    return notes(scope, GroupBy().id());
}

QueueAnswers DecisionStore::answers(const DecisionScope &scope) const
{
    QueueAnswers found;
    for (const DecisionRow &row : rowsOfKind(m_rows, DecisionRow::answerKind, scope)) {
        if (const auto answer = row.answer())
            found.add(*answer);
    }
    return found;
}

QHash<QString, QSet<quint64>> DecisionStore::leftBehind(const DecisionScope &scope) const
{
    QHash<QString, QSet<quint64>> found;
    for (const DecisionRow &row : rowsOfKind(m_rows, DecisionRow::leftBehindKind, scope))
        found.insert(row.queue, row.leftBehind());
    return found;
}

std::vector<SavedFix> DecisionStore::fixes() const
{
    std::vector<SavedFix> found;
    for (const DecisionRow &row : m_rows) {
        if (const auto fix = row.kind == DecisionRow::fixKind ? row.fix() : std::nullopt)
            found.push_back(*fix);
    }
    return found;
}

std::vector<SavedFix> DecisionStore::decidedFixes(const DecisionScope *scope) const
{
    std::vector<SavedFix> found;
    for (const DecisionRow &row : m_rows) {
        if (row.kind != DecisionRow::decisionKind || (scope && !scope->has(row.scope)))
            continue;
        const Decision decision = decisionIn(row);
        if (decision.kind == Decision::Kind::Fix && !(scope && scope->identity.contradicts(decision.account)))
            found.push_back({decision.label, row.queue, CauseKey::versioned(decision.cause), decision.head().change});
    }
    return found;
}

std::vector<SavedFix> DecisionStore::offeredFixes(const DecisionScope &scope) const
{
    std::vector<SavedFix> found = fixes();
    std::ranges::copy(decidedFixes(&scope), std::back_inserter(found));
    return found;
}

void DecisionStore::changeDecisions(const DecisionScope &scope, const QString &queue, const DecisionChange &change)
{
    apply([=](DecisionRows &rows) { changeDecisionRows(rows, scope, queue, change); }, scope.isKept);
}

void DecisionStore::setNotes(const DecisionScope &scope, const ConnectionNotes::Changes &changes)
{
    const auto edit = [scope, changes](DecisionRows &rows) {
        for (const auto &[id, note] : changes) {
            const DecisionRow untied = DecisionRow::of({}, NoteId{id.by, id.key}, {});
            const bool hidesUntied = !id.queue.isEmpty() && std::ranges::any_of(rows, [&](const DecisionRow &row) {
                return scope.has(row.scope) && row.isAboutTheSameAs(untied);
            });
            putRow(rows, scope, DecisionRow::of(scope.connections.value(0, scope.broker), id, note),
                   note.isEmpty() && !hidesUntied);
        }
    };
    if (!changes.isEmpty())
        apply(edit, scope.isKept);
}

void DecisionStore::setAnswers(const DecisionScope &scope, const QueueAnswers &added, const QueueAnswers &removed)
{
    const auto edit = [=](DecisionRows &rows) {
        const QString owner = scope.connections.value(0, scope.broker);
        for (const QueueAnswers::Answer &answer : removed.all())
            putRow(rows, scope, DecisionRow::of(owner, answer), true);
        for (const QueueAnswers::Answer &answer : added.all())
            putRow(rows, scope, DecisionRow::of(owner, answer), false);
    };
    if (!added.all().empty() || !removed.all().empty())
        apply(edit, scope.isKept);
}

void DecisionStore::setLeftBehind(const DecisionScope &scope, const QString &queue, const QSet<quint64> &messages)
{
    const DecisionRow row = DecisionRow::of(scope.broker, queue, messages);
    const auto isSame = [&row](const DecisionRow &other) { return other.isAboutTheSameAs(row); };
    auto stored = rowsOfKind(m_rows, DecisionRow::leftBehindKind, scope);
    if (!messages.isEmpty() || std::ranges::any_of(stored, isSame))
        apply([=, removes = messages.isEmpty()](DecisionRows &rows) { putRow(rows, scope, row, removes); },
              scope.isKept);
}

void DecisionStore::addFix(SavedFix fix)
{
    const std::vector<SavedFix> saved = fixes();
    if (std::ranges::any_of(saved, [&fix](const SavedFix &own) {
            return own.queue == fix.queue && CauseKey::unversioned(own.cause) == CauseKey::unversioned(fix.cause)
                && own.change == fix.change;
        }))
        return;
    const QString name = fix.name.trimmed().left(SavedFix::longestName - 10);
    fix.name = name;
    for (int number = 2; fix.name.isEmpty() || std::ranges::contains(saved, fix.name, &SavedFix::name); ++number)
        fix.name = u"%1 (%2)"_s.arg(name, QString::number(number)).trimmed();
    DecisionRow row = DecisionRow::of(fix);
    row.position = m_rows.empty() ? 0 : m_rows.back().position + 1;
    apply([row](DecisionRows &rows) { rows.push_back(row); }, true);
}

void DecisionStore::setCauseOfFix(const SavedFix &fix, const QString &cause)
{
    SavedFix changed = fix;
    changed.cause = cause;
    const auto edit = [fix, body = DecisionRow::of(changed).body](DecisionRows &rows) {
        for (DecisionRow &row : rows) {
            if (row.kind == DecisionRow::fixKind && row.subject == fix.name && row.fix() == fix)
                row.body = body;
        }
    };
    apply(edit, true);
}

void DecisionStore::removeFix(const QString &name)
{
    const auto isIt
        = [name](const DecisionRow &row) { return row.kind == DecisionRow::fixKind && row.subject == name; };
    apply([isIt](DecisionRows &rows) { std::erase_if(rows, isIt); }, true);
}

} // namespace dlo
