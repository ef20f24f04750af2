// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/runnote.h"

#include "change/fixsummary.h"
#include "plan/savedplan.h"
#include "content/chain/encryptedvalue.h"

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

QStringList notedSteps(const Change &change)
{
    const ChangeSpecification &specification = change.specification();
    QStringList steps;
    switch (specification.kind) {
    case ChangeSpecification::Kind::JsonPatch:
        for (const FixOperation &operation : summariseFix(change))
            steps.append(notedOperation(operation));
        if (steps.isEmpty()) {
            const QJsonArray operations = QJsonDocument::fromJson(specification.text).array();
            for (const auto &each : operations) {
                const QJsonObject operation = each.toObject();
                steps.append(operation.value("op"_L1).toString() + u' ' + operation.value("path"_L1).toString());
            }
        }
        break;
    case ChangeSpecification::Kind::MergePatch:
        for (const QString &name : QJsonDocument::fromJson(specification.text).object().keys())
            steps.append(u'/' + name);
        break;
    case ChangeSpecification::Kind::Replace:
        steps.append(u"%1 → %2"_s.arg(specification.replace.place, notedValue(specification.replace.with)));
        break;
    case ChangeSpecification::Kind::Lookup:
        steps.append(u"%1 → %2"_s.arg(specification.lookup.match, specification.lookup.set.join(", "_L1)));
        break;
    case ChangeSpecification::Kind::Convert:
        steps.append(
            u"%1 → %2"_s.arg(specification.convert.place,
                             QLatin1StringView(ConvertSpecification::names[size_t(specification.convert.to)])));
        break;
    case ChangeSpecification::Kind::None:
    case ChangeSpecification::Kind::Payload:
        break;
    }
    steps.removeAll(QString());
    return steps;
}

} // namespace

RunNote RunNote::of(const SavedPlan &plan)
{
    const PlanHead &head = plan.head;
    RunNote note{.change = head.change.specification().kind};
    bool isEncrypted = head.change.specification().decrypted || head.change.specification().needsQueueDecoders;
    for (const DeadLetter &letter : plan.letters) {
        isEncrypted
            = isEncrypted || letter.protection != Protection::Plain || EncryptedValue::mayBeIn(letter.payload.view());
        if (head.action == RedriveAction::Remove)
            note.addQueue(letter.address.queue);
        else
            note.addQueue(head.to ? head.to->queue : letter.home().queue);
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
