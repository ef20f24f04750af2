// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskrules.h"
#include "triage/notes/decisionrow.h"
#include "triage/team/teambroker.h"
#include "triage/team/teamjournal.h"

namespace dlo {

//! An edit of ours that met a colleague's. Theirs is in effect, after any Wait of ours, until the user chooses.
struct TeamConflict
{
    QString connection = {}; //!< profile ID
    QString topic = {};
    QString kind = {}; //!< DecisionRow::decisionKind or noteKind
    QString queue = {};
    QString cause = {};
    QString who = {};
    DecisionRows ours = {}; //!< none: we have removed it
    DecisionRows theirs = {};
};

/*! Merges the rows of one connection with the team's, topic by topic. A topic is all decisions about one cause in one
    queue, its note, or one answer. Further rows remember the team's version that ours is based on, and the conflicts.

    Conditions hold values of payloads, so they are not shared. A colleague's delete or fix therefore covers nothing
    until it has been reviewed here. A decision that may have decrypted or masked values is not shared at all. Pure. */
class SharedDecisions
{
public:
    struct Member
    {
        QString id = {};
        QString role = {};
        QString epoch = {}; //!< teamjournal::State::epoch
    };
    struct Proposal
    {
        QString topic = {};
        QJsonObject body = {};
    };

    //! \a records may be those of all brokers, oldest first.
    SharedDecisions(Member member, TeamAttachment attachment, const std::vector<teamjournal::Record> &records,
                    MaskRules masks = {});

    //! Takes over what the team has changed.
    void merge(DecisionRows &rows) const;
    //! What we have changed. Call it after merge().
    [[nodiscard]] std::vector<Proposal> proposals(const DecisionRows &rows) const;

    [[nodiscard]] std::vector<TeamConflict> conflicts(const DecisionRows &rows) const;
    void resolve(DecisionRows &rows, const QString &topic, bool keepsOurs) const;
    //! The colleague who last changed this note, or empty.
    [[nodiscard]] QString authorOf(const DecisionRows &rows, const NoteId &note) const;

private:
    struct Topic;

    [[nodiscard]] QMap<QString, Topic> topicsIn(const DecisionRows &rows) const;
    [[nodiscard]] QJsonArray sharedForm(const DecisionRows &rows) const;
    [[nodiscard]] DecisionRows localForm(const QString &topic, const QJsonArray &shared,
                                         const DecisionRows &ours) const;
    [[nodiscard]] DecisionRow rowFor(const QString &topic, QLatin1StringView kind, const QJsonObject &body) const;
    void replace(DecisionRows &rows, const QString &topic, const DecisionRows &with) const;
    [[nodiscard]] QString source() const;

    Member m_member;
    TeamAttachment m_attachment;
    MaskRules m_masks;
    QMap<QString, teamjournal::Record> m_records; //!< of this broker, by topic
};

} // namespace dlo
