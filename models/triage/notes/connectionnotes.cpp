// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/connectionnotes.h"

#include "messages/groups/groupby.h"
#include "messages/diagnosis/cause/causekey.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

CauseNotes withAliasNotes(const CauseNotes &stored, const CauseAliases &aliases)
{
    CauseNotes notes = stored;
    for (const auto &[key, aliasKeys] : aliases.asKeyValueRange()) {
        CauseNote &note = notes[key];
        QStringList texts{note.text};
        for (const QByteArray &aliasKey : aliasKeys) {
            texts.append(stored.value(aliasKey).text);
            note = stored.value(aliasKey).mergedWith(note);
        }
        texts.removeAll(QString());
        texts.removeDuplicates();
        note.text = texts.join(u" · ");
    }
    return notes;
}

} // namespace

ConnectionNotes ConnectionNotes::select(const Stored &stored, const QString &by)
{
    QHash<QString, CauseNotes> own;
    for (const auto &[id, note] : stored.asKeyValueRange()) {
        if (id.by == by)
            own[id.queue].insert(id.key, note);
    }
    const auto isCleared = [](CauseNotes::iterator note) { return note->isEmpty(); };
    const bool keyNamesQueue = by == GroupBy{.kind = GroupBy::Kind::Queue}.id();
    ConnectionNotes result;
    result.m_untied = own.take(QString());
    result.m_untied.removeIf(isCleared);
    for (CauseNote &note : result.m_untied)
        note.isUntied = !keyNamesQueue;
    for (const auto &[queue, notes] : std::as_const(own).asKeyValueRange()) {
        CauseNotes shown = result.m_untied;
        shown.insert(notes);
        shown.removeIf(isCleared);
        if (!shown.isEmpty() || !result.m_untied.isEmpty())
            result.m_byQueue.insert(queue, shown);
    }
    return result;
}

NotesByQueue ConnectionNotes::ofCause(const QByteArray &key, const QSet<QString> &queues) const
{
    NotesByQueue notes;
    for (const QString &queue : queues)
        notes.insert(queue, ofQueue(queue).value(key));
    return notes;
}

CauseNote ConnectionNotes::find(const QString &queue, const QString &cause, const QStringList &otherNames) const
{
    if (isEmpty())
        return {};
    const QByteArray key = causeNoteKey(CauseKey::versioned(cause));
    return withAliasNotes(ofQueue(queue), aliasesOf(queue, key, otherNames)).value(key);
}

QSet<QByteArray> ConnectionNotes::keys() const
{
    QSet<QByteArray> all(m_untied.keyBegin(), m_untied.keyEnd());
    for (const CauseNotes &notes : m_byQueue)
        all.unite(QSet<QByteArray>(notes.keyBegin(), notes.keyEnd()));
    return all;
}

CauseAliases ConnectionNotes::aliasesOf(const QString &queue, const QByteArray &key,
                                        const QStringList &otherNames) const
{
    CauseAliases aliases;
    for (const QString &alias : otherNames) {
        if (ofQueue(queue).contains(causeNoteKey(alias)))
            aliases[key].insert(causeNoteKey(alias));
    }
    return aliases;
}

ConnectionNotes ConnectionNotes::withAliases(const CauseAliases &aliases) const
{
    ConnectionNotes result = *this;
    result.m_untied = withAliasNotes(m_untied, aliases);
    for (CauseNotes &notes : result.m_byQueue)
        notes = withAliasNotes(notes, aliases);
    return result;
}

ConnectionNotes::Changes ConnectionNotes::changesFor(const NoteId &cause, const NoteEdit &edit,
                                                     const CauseAliases &aliases) const
{
    Changes changes;
    const auto replace = [&](const QString &queue, const CauseNote &note) {
        const auto put = [&](const QByteArray &key, const CauseNote &content) {
            changes.append({{cause.by, key, queue}, content});
        };
        const CauseNotes stored = ofQueue(queue);
        put(cause.key, note);
        const CauseNotes shown = withAliasNotes(stored, aliases);
        std::set<QByteArray> replaced = aliases.value(cause.key);
        std::erase_if(replaced, [&stored](const QByteArray &alias) { return !stored.contains(alias); });
        const auto isReplaced = [&replaced](const QByteArray &alias) { return replaced.contains(alias); };
        for (const auto &[other, names] : aliases.asKeyValueRange()) {
            if (other != cause.key && std::ranges::any_of(names, isReplaced))
                put(other, shown.value(other));
        }
        for (const QByteArray &alias : replaced)
            put(alias, {});
    };
    for (const auto &[queue, note] : edit.notes.asKeyValueRange())
        replace(queue, note);
    if (!edit.removesUntied)
        return changes;
    replace({}, {});
    // An incident file leaves a copy of an untied note on each of its queues.
    const NotesByQueue before = ofCause(cause.key, {edit.notes.keyBegin(), edit.notes.keyEnd()});
    for (const auto &[queue, notes] : m_byQueue.asKeyValueRange()) {
        const CauseNote copy = notes.value(cause.key);
        if (copy.isUntied && !before.contains(queue) && std::ranges::contains(before, copy))
            replace(queue, {});
    }
    return changes;
}

} // namespace dlo
