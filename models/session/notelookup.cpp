// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/notelookup.h"

#include "content/maskmarker.h"
#include "diagnosis/cause/causekey.h"
#include "letters/groups/maskedgroups.h"

#include <QRegularExpression>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

CauseNote mergeNotes(const CauseNote &ours, CauseNote theirs)
{
    for (const auto part : {&CauseNote::text, &CauseNote::owner, &CauseNote::ticket}) {
        if ((theirs.*part).contains(maskmarker::text)
            && (ours.*part).contains(QRegularExpression(maskedCausePattern(theirs.*part))))
            theirs.*part = ours.*part;
    }
    if (theirs.decisions.empty())
        theirs.decisions = ours.decisions;
    const CauseNote given = theirs;
    if (ours.text.contains(theirs.text))
        theirs.text = ours.text;
    else if (!theirs.text.contains(ours.text))
        theirs.text = QString(ours.text + u" · "_s + theirs.text).left(CauseNote::longestText);
    if (theirs.status == CauseStatus::None)
        theirs.status = ours.status;
    if (theirs.status == CauseStatus::Resolved)
        theirs.resolvedAt = std::max(theirs.resolvedAt, ours.resolvedAt);
    if (theirs.owner.isEmpty())
        theirs.owner = ours.owner;
    if (theirs.ticket.isEmpty())
        theirs.ticket = ours.ticket;
    const bool hasUntiedPart = std::exchange(theirs.isUntied, false) || ours.isUntied;
    theirs.isUntied = hasUntiedPart && theirs != ours && theirs != given; // unless a tied note says it all
    return theirs;
}

CauseNotes withLegacyNotes(const CauseNotes &stored, const LegacyCauses &legacy)
{
    CauseNotes notes = stored;
    for (const auto &[key, legacyKeys] : legacy.asKeyValueRange()) {
        CauseNote &note = notes[key];
        QStringList texts{note.text};
        for (const QByteArray &legacyKey : legacyKeys) {
            texts.append(stored.value(legacyKey).text);
            note = mergeNotes(stored.value(legacyKey).withoutDecisions(), note); // they cover only their own key
        }
        texts.removeAll(QString());
        texts.removeDuplicates();
        note.text = texts.join(u" · ");
    }
    return notes;
}

CauseNote noteOf(const CauseNotes &stored, const QString &cause, const QStringList &otherNames)
{
    const QByteArray key = causeNoteKey(CauseKey::versioned(cause));
    LegacyCauses legacy;
    for (const QString &alias : otherNames) {
        if (stored.contains(causeNoteKey(alias)))
            legacy[key].insert(causeNoteKey(alias));
    }
    return withLegacyNotes(stored, legacy).value(key).withoutDecisions();
}

} // namespace dlo
