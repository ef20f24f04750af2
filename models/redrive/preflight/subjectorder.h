// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/eventfacts.h"
#include "redrive/preflight/overtakecheck.h"
#include "redrive/selection.h"

#include <stop_token>

namespace dlo {

/*! Narrows an Overtaking to messages with the same subject, which is the value of their identifying field: other
    orders may share a partition or key. For a worker. */
class SubjectOrder
{
public:
    //! What the run would do with a row of the plan.
    struct Row
    {
        bool isSent = false;
        bool isLeft = false; //!< it is refused. With neither, it was sent before or goes with another row.
        quint8 redrives = 0; //!< since it last had its place
    };
    struct Input
    {
        LoadedLetters messages = {};
        std::vector<Row> rows = {};
        RedriveLanes::Order order = RedriveLanes::Order::OfPlan;
        OriginalPlaces places = {};
        MessageDecoder decoder = {};
        bool haveKeys = false;
        std::stop_token stop = {};
    };

    //! Decodes the messages of the plan, and compares them with each other.
    explicit SubjectOrder(Input input);

    [[nodiscard]] const QSet<QString> &dlqs() const { return m_dlqs; } //!< of the messages with a subject
    [[nodiscard]] QString fieldOf(const QString &source) const { return m_fields.value(source).text(); }
    //! Thread-safe.
    [[nodiscard]] bool isRelated(const LetterEntry &entry) const { return subjectOf(entry) != 0; }
    //! \a listed has at least the related messages of the DLQs, with their list positions.
    void compare(const EntryList &listed);
    //! Unless \a isComplete, some messages that stay were not compared, so an equal key still counts.
    [[nodiscard]] Overtaking narrow(Overtaking found, bool isComplete) const;

private:
    struct Member
    {
        LetterEntry entry;
        std::optional<quint32> row;
        quint32 place = 0;
        bool isLeft = false;
    };
    using Groups = QHash<size_t, std::vector<Member>>; //!< by subject

    void readSubjects(const QString &source, const Finding::Rows &rows);
    void comparePlan();
    //! 0 unless a message that is sent has it.
    [[nodiscard]] size_t subjectOf(const LetterEntry &entry) const;
    void compareGroups(const Groups &groups);

    Input m_input;
    Selection m_selection;
    QHash<QString, FieldPath> m_fields; //!< by source
    QSet<QString> m_dlqs;
    std::vector<size_t> m_subjects; //!< hashes, by row; 0 if it has none or is not sent
    QSet<size_t> m_sentSubjects;
    QHash<size_t, size_t> m_subjectOfKey; //!< by orderKeyOf(), where keyNames() the subject
    Overtaking m_found;
};

} // namespace dlo
