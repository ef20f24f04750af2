// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "journal/journalfile.h"
#include "journal/journal.h"
#include "redrive/preflight/changetraces.h"
#include "redrive/redriveplan.h"

#include <QPointer>

namespace dlo {

/*! Follows planned messages back through the journal, to the redrives that they are copies of, and finds out what those
    have changed. It has no limit of time or size. GUI thread; keep it alive during a call. */
class EarlierChanges
{
public:
    //! What the earlier redrives of a message did where the plan changes it. The most serious comes last.
    enum class Change : std::uint8_t
    {
        None,
        Other,
        Unknown, //!< they sent a payload or headers that the journal does not have
        Same,
    };
    struct Message
    {
        quint32 row = 0; //!< in the plan
        QByteArrayList paths = {}; //!< where a second change matters
        ChangeTraces::Traits traits = {};
        // Set by trace():
        Change change = Change::None;
        bool isFromForeignCopy = false; //!< by its transaction ID, the earliest one found was republished too
    };

    EarlierChanges(std::shared_ptr<const RedrivePlan> plan, RepublishRules rules, std::vector<Message> messages);

    QCoro::Task<Result<void>> trace(QPointer<Journal> journal, QString broker);
    [[nodiscard]] const std::vector<Message> &messages() const { return m_messages; }

private:
    struct Redrive;

    [[nodiscard]] static Result<std::vector<Redrive>> readPage(JournalFile &file, const QString &broker, qint64 before,
                                                               bool withHeaders);
    void follow(const LetterKey &letter, size_t message);
    void visit(const Redrive &redrive);
    [[nodiscard]] Change changeBy(const DeadLetter &original, const QByteArray &sent, const Message &message) const;
    //! \a sent: nothing if the journal does not have them.
    [[nodiscard]] Change headerChangeBy(const DeadLetter &original, const std::optional<std::vector<Header>> &sent,
                                        const Message &message) const;

    std::shared_ptr<const RedrivePlan> m_plan;
    RepublishRules m_rules;
    std::vector<Message> m_messages;
    bool m_concernsHeaders = false;
    QMultiHash<size_t, size_t> m_wanted; //!< indexes of m_messages, by the hash of an ID, key or trait
};

} // namespace dlo
