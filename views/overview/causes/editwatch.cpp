// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/editwatch.h"

#include "messages/diagnosis/cause/causekey.h"
#include "messages/groups/groupby.h"
#include "triage/team/team.h"
#include "triage/workspace/workspace.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/decisiontexts.h"
#include "views/common/text/sentences.h"
#include "views/overview/causes/causenotedialog.h"

namespace dlo {

namespace {

//! What is stored about \a parts, in words. A review or a run of a decision does not change them.
QStringList storedVersionOf(Workspace &workspace, const std::vector<CausePart> &parts, const QString &by)
{
    QStringList words;
    for (const CausePart &part : parts) {
        const DecisionScope scope = workspace.decisionScope(part.profileId);
        const DecisionsByCause decisions
            = by == GroupBy().id() ? workspace.decisions().decisions(scope).value(part.queue) : DecisionsByCause();
        for (const Decision &decision : decisions.value(CauseKey::untyped(part.cause.text)))
            words += decisiontexts::summary(decision);
        words += causetexts::line(workspace.decisions().notes(scope, by).ofQueue(part.queue).value(part.cause.key));
    }
    return words;
}

} // namespace

QString noteAuthorOf(Workspace &workspace, const QString &profileId, const CausePart &part)
{
    return workspace.team().records().authorOf(profileId, {GroupBy().id(), part.cause.key, part.queue});
}

void watchEdits(CauseNoteDialog &dialog, Workspace &workspace, const std::vector<CausePart> &parts, const QString &by)
{
    const auto showAuthors = [&dialog, &workspace, parts] {
        QStringList authors;
        for (const CausePart &part : parts)
            authors += noteAuthorOf(workspace, part.profileId, part);
        authors.removeAll(QString());
        authors.removeDuplicates();
        dialog.setAuthors(authors);
    };
    showAuthors();
    QObject::connect(&workspace.decisions(), &DecisionStore::changed, &dialog,
                     [=, &dialog, &workspace, known = storedVersionOf(workspace, parts, by)] mutable {
                         QStringList now = storedVersionOf(workspace, parts, by);
                         if (std::exchange(known, now) == now || dialog.isHidden())
                             return;
                         now.removeDuplicates();
                         showAuthors();
                         dialog.showChangedElsewhere(sentences::dotted(now));
                     });
}

} // namespace dlo
