// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/lettersnapshot.h"
#include "triage/repair/fixoffer.h"

#include <QHash>

namespace dlo {

//! What to do next about the open messages of a failure cause.
struct CauseStep
{
    enum class Kind : std::uint8_t
    {
        ShowMessages, //!< there is no evidence for another step
        ReviewFix,
        FillIn, //!< a field is missing, and each message needs its own value
        EditOne, //!< the payload is at fault, and an edit can give the fix
        Redrive, //!< after an outage
        RedriveValid, //!< the messages that have the error of another one in their batch
        RedriveAfterDeploy, //!< the consumer has a bug
        FailsAgain,
        Decided, //!< the user has said what to do; findCauseSteps() never gives this
    };

    Kind kind = Kind::ShowMessages;
    SavedFix fix = {}; //!< has a change only for ReviewFix
    FixOffer::Source source = FixOffer::Source::Suggested;
    std::optional<Evidence> evidence = std::nullopt;
    QStringList missingFields = {};
    LetterList letters = {}; //!< to be reviewed
    qsizetype excluded = 0; //!< a fix covers only the queue and consumer group of the oldest message
    qsizetype valid = 0; //!< messages that look valid

    [[nodiscard]] bool redrivesUnchanged() const
    {
        return kind == Kind::Redrive || kind == Kind::RedriveValid || kind == Kind::RedriveAfterDeploy;
    }
    [[nodiscard]] bool opensReview() const
    {
        return redrivesUnchanged() || kind == Kind::ReviewFix || kind == Kind::FillIn;
    }
};

using CauseSteps = QHash<QByteArray, CauseStep>; //!< by GroupValue::key

//! The message that failed first, or without times the first in the broker's order. Null if there is none.
[[nodiscard]] LetterEntry oldestLetter(const LetterList &letters);

/*! The step for each cause in \a keys, judged by its typicalMessage(). \a sources has the rules, and the saved and held
    fixes. For a worker. */
[[nodiscard]] CauseSteps findCauseSteps(const LetterSnapshot &snapshot, const QByteArrayList &keys,
                                        const FixSources &sources, const std::atomic_bool &cancelled);

} // namespace dlo
