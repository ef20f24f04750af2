// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/planchoices.h"
#include "redrive/plan/savedplan.h"
#include "triage/notes/conditions.h"

#include <QStringList>
#include <QMap>

class QJsonObject;

namespace dlo {

//! What the user has decided for the messages of one failure cause in one DLQ. A value; any thread.
struct Decision
{
    enum class Kind : std::uint8_t
    {
        Redrive,
        Fix,
        Delete,
        Wait,
    };
    static constexpr qsizetype longestLabel = 200;
    static constexpr qsizetype historyLength = 10; //!< of \c runs and \c dailyCounts

    // What it covers.
    QString cause = {}; //!< CauseKey::untyped()
    QString broker = {}; //!< as in PlanHead, like the next
    QString account = {};
    QStringList eventTypes = {}; //!< an empty one stands for messages without a type. Only a Wait may have none.
    QStringList groups = {}; //!< the consumer groups that failed. An empty one stands for none; none for all.
    //! With the digest that tells them apart. Use conditions() and setConditions().
    std::pair<Conditions, QString> digestedConditions = {};
    QString filter = {};
    QByteArray filterZone = {}; //!< the ID of the time zone that the filter's times are in
    bool isFilterPlain = false; //!< it was made for unencrypted messages, so a team may see it

    // What it does.
    Kind kind = Kind::Wait;
    QString label = {}; //!< the name of a fix, the reason for a delete, or what is awaited
    QByteArray plan = {}; //!< the first line of a plan file; empty for a Wait
    QString fixTest = {}; //!< KindTest::id of the fix in \c plan; may be empty
    std::optional<EpochMs> until = std::nullopt; //!< it waits at least so long
    bool awaitsRecovery = false; //!< it waits while the cause keeps occurring

    // What has come of it.
    EpochMs decidedAt = 0;
    QString by = {}; //!< the role of the colleague who made it; empty for our own
    QList<qint64> dailyCounts = {}; //!< KindCount::perDay at each review, oldest first
    QList<qint64> runs = {}; //!< RunRecord::id, oldest first

    //! Set if it is damaged or from a newer version. It then covers nothing, and is written back as it was.
    QByteArray unreadable = {};

    /*! Takes the action of a reviewed \a head, without what was confirmed for those messages only. Its run settings
        are kept unless they are the \a defaults for those messages. */
    void setPlan(const PlanHead &head, const RunOptions &defaults = {});
    [[nodiscard]] bool hasConditions() const { return kind == Kind::Fix || kind == Kind::Delete; }
    [[nodiscard]] const Conditions &conditions() const { return digestedConditions.first; }
    void setConditions(Conditions conditions);
    //! A delete or a fix of a colleague or of release 0.4.0, which covers nothing until it is reviewed.
    [[nodiscard]] bool needsReview() const { return hasConditions() && conditions().likenesses.empty(); }
    //! Names its filter and its fix, which mark messages as its own even outside its conditions. Empty without either.
    [[nodiscard]] QString claim() const { return filterTest() + fixTest; }
    [[nodiscard]] PlanHead head() const;
    [[nodiscard]] PlanChoices choices() const; //!< for a new plan
    //! Equal for decisions that a user would call the same, also in different queues.
    [[nodiscard]] QString summaryId() const;
    [[nodiscard]] bool doesTheSameAs(const Decision &other) const;
    //! KindTest::id; empty if it has none.
    [[nodiscard]] QString filterTest() const;
    //! KindTest::id for \c groups and conditions(); empty if they limit nothing.
    [[nodiscard]] QString likenessTest() const;
    [[nodiscard]] std::optional<qint64> usualPerDay() const;

    [[nodiscard]] static Decision fromJson(const QJsonObject &object);
    [[nodiscard]] QJsonObject toJson() const;
    bool operator==(const Decision &) const = default;
};
using Decisions = std::vector<Decision>; //!< of one cause and DLQ. The first that covers a message applies.
using DecisionsByCause = QMap<QString, Decisions>;
using DecisionsByQueue = QMap<QString, DecisionsByCause>;

//! As in files and JSON output: "redrive", "fix", "delete" or "wait".
[[nodiscard]] QLatin1StringView storedName(Decision::Kind kind);

/*! Adds \a decision, or continues an equal one with the conditions of \a decision. Those that it \a replaces stop
   covering its event types. One with a filter comes before the others, and any other comes last, so that it takes over
   no further messages. */
void addDecision(Decisions &decisions, Decision decision, const Decisions &replaces = {});
//! Also removes the later ones that would take over its messages without a review.
void removeDecision(Decisions &decisions, const Decision &decision);

} // namespace dlo
