// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/answerstore.h"
#include "triage/team/sharedconnections.h"
#include "triage/team/shareddecisions.h"
#include "journal/entries/knownbrokers.h"

#include <QJsonArray>

namespace dlo {

class DecisionStore;
class ProfileStore;

//! Our connections, and the decisions and connections that the team has for them. GUI thread.
class TeamRecords
{
public:
    using MaskSource = std::function<MaskRules(const QString &connection)>;

    TeamRecords(DecisionStore &decisions, ProfileStore &profiles, MaskSource masksFor); //!< \a masksFor may be null

    [[nodiscard]] const std::vector<TeamAttachment> &attachments() const { return m_attachments; }
    //! By JournalEntry::broker; null if there is none.
    [[nodiscard]] const TeamAttachment *attachmentAt(const QString &key) const;
    //! False if nothing has changed.
    bool attach(const ConnectionProfile &profile, const DecisionScope &scope, bool isProbed);
    //! Adds the saved connections that have not been probed, and drops those that were removed.
    void attachSaved(const std::vector<KnownBroker> &known);

    //! Forgets the records if they are of another epoch.
    void setMember(const SharedDecisions::Member &member);
    [[nodiscard]] qint64 latestSeq() const { return m_records.empty() ? 0 : m_records.back().seq; }
    void add(const std::vector<teamjournal::Record> &records);

    //! Takes the team's changes into the DecisionStore, and returns ours as dlo.exchange() takes them.
    [[nodiscard]] QJsonArray reconcile();

    [[nodiscard]] std::vector<TeamConflict> conflicts() const;
    void resolve(const TeamConflict &conflict, bool keepsOurs);
    //! The colleague who last changed this note, or empty.
    [[nodiscard]] QString authorOf(const QString &connection, const NoteId &note) const;

    [[nodiscard]] std::vector<ConnectionOffer> offers() const;
    //! Saves the connection, with a number if its name is taken. Returns it as saved.
    [[nodiscard]] Result<ConnectionProfile> accept(const ConnectionOffer &offer);

private:
    DecisionStore &m_decisions;
    ProfileStore &m_profiles;
    MaskSource m_masksFor;
    SharedDecisions::Member m_member;
    std::vector<TeamAttachment> m_attachments;
    std::vector<teamjournal::Record> m_records; //!< oldest first
};

} // namespace dlo
