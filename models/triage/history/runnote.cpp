// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/runnote.h"

#include "payload/fix/fixsummary.h"
#include "payload/fix/headerstep.h"
#include "payload/fields/headerchanges.h"
#include "redrive/plan/savedplan.h"
#include "payload/chain/encryptedvalue.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString notedValue(const QString &value)
{
    return value.size() <= RunNote::longestValue ? value : u"…"_s;
}

QString notedOperation(const FixOperation &operation)
{
    const QString before = notedValue(operation.oldValue);
    const QString after = notedValue(operation.newValue);
    switch (operation.kind) {
    case FixOperation::Kind::Replace:
        return u"%1: %2 → %3"_s.arg(operation.path, before, after);
    case FixOperation::Kind::Add:
        return u"+ %1: %2"_s.arg(operation.path, after);
    case FixOperation::Kind::Copy:
        return u"+ %1: %2"_s.arg(operation.newPath, operation.path);
    case FixOperation::Kind::Remove:
    case FixOperation::Kind::Discard:
        return u"− "_s + operation.path;
    case FixOperation::Kind::Rename:
        return u"%1 → %2"_s.arg(operation.path, operation.newPath);
    case FixOperation::Kind::Require:
        break;
    }
    return {};
}

//! Stored in the journal, so it is not translated.
struct StepNotes
{
    QStringList notes = {};

    void operator()(const step::Payload &) { }
    void operator()(const step::Payloads &) { notes += u"edited export"_s; }
    void operator()(const step::Patch &patch)
    {
        const auto guarded = summarisePatch(patch);
        std::ranges::transform(guarded, std::back_inserter(notes), notedOperation);
        const QJsonArray operations = guarded.empty() ? QJsonDocument::fromJson(patch.text).array() : QJsonArray();
        for (const auto &each : operations) {
            const QJsonObject operation = each.toObject();
            notes.append(operation.value("op"_L1).toString() + u' ' + operation.value("path"_L1).toString());
        }
    }
    void operator()(const step::Merge &merge)
    {
        for (const QString &name : QJsonDocument::fromJson(merge.text).object().keys())
            notes.append(u'/' + name);
    }
    void operator()(const step::Replace &replace) { arrow(replace.place, notedValue(replace.with)); }
    void operator()(const step::Lookup &lookup) { arrow(lookup.match, lookup.set.join(", "_L1)); }
    void operator()(const step::Convert &convert)
    {
        arrow(convert.place, QLatin1StringView(step::Convert::names[size_t(convert.to)]));
    }
    void operator()(const step::Mend &) { arrow({}, u"JSON"_s); }
    void operator()(const step::Set &set)
    {
        arrow(set.only ? u"%1: %2"_s.arg(set.place, value(*set.only)) : set.place, value(set.value));
    }
    void operator()(const step::Add &add) { notes.append(u"+ %1: %2"_s.arg(add.place, value(add.value))); }
    void operator()(const step::Remove &remove) { notes.append(u"− "_s + remove.place); }
    void operator()(const step::Move &move) { arrow(move.place, move.to); }

    static QString value(const QByteArray &json) { return notedValue(QString::fromUtf8(json)); }
    void arrow(const QString &from, const QString &to) { notes.append(u"%1 → %2"_s.arg(from, to).trimmed()); }
};

QStringList notedSteps(const Change &change)
{
    StepNotes steps;
    for (const FixStep &step : change.specification().steps) {
        // A note is never masked, and headers often hold credentials.
        if (const QStringList names = headerNamesOf(step);
            names.size() == 1 && !std::holds_alternative<step::Remove>(step))
            steps.arrow(headerPlace(names.front()), u"…"_s);
        else
            std::visit(steps, step);
    }
    steps.notes.removeAll(QString());
    return steps.notes;
}

RunNote::Kind notedKind(const FixSteps &steps)
{
    using enum RunNote::Kind;
    constexpr std::array kinds{Payload, JsonPatch, MergePatch, Replace, Lookup, Convert}; // in the order of FixStep
    if (steps.empty())
        return None;
    return steps.size() == 1 && steps.front().index() < kinds.size() ? kinds[steps.front().index()] : Steps;
}

RunNote noteOfParts(const SavedPlan &plan)
{
    RunNote all{.change = RunNote::Kind::None};
    QStringList patches;
    for (const SavedPlan &part : plan.split()) {
        const RunNote note = RunNote::of(part);
        for (const QString &queue : note.queues)
            all.addQueue(queue);
        all.mayHaveMoreQueues |= note.mayHaveMoreQueues;
        if (note.change != RunNote::Kind::None)
            all.change = all.change == RunNote::Kind::None ? note.change : RunNote::Kind::Steps;
        if (!note.patch.isEmpty())
            patches += note.patch;
    }
    all.patch = patches.join("; "_L1);
    if (all.patch.size() > RunNote::longestPatch)
        all.patch = all.patch.left(RunNote::longestPatch - 1) + u'…';
    return all;
}

} // namespace

RunNote RunNote::of(const SavedPlan &plan)
{
    const PlanHead &head = plan.head;
    if (!head.parts.isEmpty())
        return noteOfParts(plan);
    RunNote note{.change = notedKind(head.change.specification().steps)};
    bool isEncrypted = head.change.specification().decrypted || head.change.specification().needsQueueDecoders;
    for (size_t row = 0; row < plan.letters.size(); ++row) {
        if (!isEncrypted && !head.change.isNone()) {
            const DeadLetter letter = plan.letters[row];
            isEncrypted = letter.protection != Protection::Plain || EncryptedValue::mayBeIn(letter.payload.view());
        }
        const auto columns = plan.letters.columns(row);
        if (head.action == RedriveAction::Remove || head.copy.restores)
            note.addQueue(columns.queue);
        else
            note.addQueue(head.to ? head.to->queue : columns.originQueue());
    }
    if (!isEncrypted)
        note.patch = notedSteps(head.change).join(", "_L1);
    if (note.patch.size() > longestPatch)
        note.patch = note.patch.left(longestPatch - 1) + u'…';
    return note;
}

void RunNote::addQueue(const QString &queue)
{
    if (queues.contains(queue))
        return;
    if (queues.size() < mostQueues)
        queues.append(queue);
    else
        mayHaveMoreQueues = true;
}

} // namespace dlo
