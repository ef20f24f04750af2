// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/signaturemigration.h"

#include "monitoring/depth/failurehistory.h"
#include "messages/diagnosis/cause/causekey.h"
#include "messages/groups/groupby.h"
#include "triage/notes/decisionstore.h"

namespace dlo {

void migrateSignatures(DecisionStore &store, const DecisionScope &scope, const QString &queue,
                       const FailureHistory &history)
{
    if (!areSignaturesNeeded() || !scope.isKept || !history.isComplete
        || std::ranges::any_of(history.causes, &CauseHistory::hasDecryptedValues))
        return;
    QHash<QString, QStringList> causes; // by signature
    for (const CauseHistory &cause : history.causes) {
        for (const QString &name : cause.aliases) {
            if (!CauseKey::isVersioned(name))
                causes[name] += CauseKey::versioned(cause.text);
        }
    }
    const ConnectionNotes notes = store.causeNotes(scope);
    CauseAliases aliases;
    ConnectionNotes::Changes changes;
    for (const auto &[signature, keys] : std::as_const(causes).asKeyValueRange()) {
        const QByteArray stored = causeNoteKey(signature);
        if (const CauseNote note = notes.ofQueue(queue).value(stored); note.isEmpty() || note.isUntied)
            continue;
        changes.append({{GroupBy().id(), stored, queue}, {}});
        for (const QString &key : keys)
            aliases[causeNoteKey(key)].insert(stored);
    }
    const CauseNotes merged = notes.withAliases(aliases).ofQueue(queue);
    for (const QByteArray &key : aliases.keys())
        changes.append({{GroupBy().id(), key, queue}, merged.value(key)});
    store.setNotes(scope, changes);
    for (const SavedFix &fix : store.fixes()) {
        if (const QStringList keys = causes.value(fix.cause); fix.queue == queue && keys.size() == 1)
            store.setCauseOfFix(fix, keys.front());
    }
}

} // namespace dlo
