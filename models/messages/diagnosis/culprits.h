// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/diagnosis/diagnosis.h"

// A batch consumer gives the error of one message, the culprit, to the whole batch. These functions may decode, so they
// belong on a worker.
namespace dlo {

//! That of diagnose(), and fast unless the cause isTestable().
[[nodiscard]] Diagnosis::Verdict verdictOn(const LetterEntry &letter, const MessageDecoder &decoder);

//! Counts the verdicts on the messages of one cause.
struct VerdictTally
{
    qsizetype blamed = 0;
    qsizetype unclear = 0;
    qsizetype valid = 0;

    //! After a thousand culprits and nothing else, it is no failed batch, and the rest are blamed without a check.
    Diagnosis::Verdict add(const LetterEntry &letter, const MessageDecoder &decoder);
    //! For a cause whose errors say \a stated: what its payloads leave of that.
    [[nodiscard]] FailureClass classOf(FailureClass stated) const;
    [[nodiscard]] bool areAllValid() const { return valid > 0 && blamed == 0 && unclear == 0; }
};

} // namespace dlo
