// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/culprits.h"

#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/rowcheck.h"

namespace dlo {

Diagnosis::Verdict verdictOn(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return isTestable(failureCauseOf(letter, decoder)) ? diagnose(letter, decoder).verdict : Diagnosis::Verdict::Blamed;
}

Diagnosis::Verdict VerdictTally::add(const LetterEntry &letter, const MessageDecoder &decoder)
{
    using enum Diagnosis::Verdict;
    constexpr qsizetype enoughCulprits = 1000;
    const auto verdict = blamed >= enoughCulprits && unclear + valid == 0 ? Blamed : verdictOn(letter, decoder);
    ++(verdict == Blamed ? blamed : verdict == Unclear ? unclear : valid);
    return verdict;
}

FailureClass VerdictTally::classOf(FailureClass stated) const
{
    // To call a batch hopeless because of one row would invite deleting the others.
    return unclear + valid > 0 && (blamed == 0 || stated == FailureClass::Permanent) ? FailureClass::Unclassified
                                                                                     : stated;
}

} // namespace dlo
