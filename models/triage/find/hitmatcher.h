// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dlqscan.h"
#include "triage/find/findresults.h"

#include <QMutex>
#include <QSet>

namespace dlo {

class HitLimit;

//! A short error, or else the cause, which leaves out numbers and IDs. It decodes, so call it on a worker.
[[nodiscard]] QString shortFailureText(const LetterEntry &letter, const MessageDecoder &decoder);

//! Turns the messages of one read into hits. Thread-safe; it decodes, so call it on a worker of the global pool.
class HitMatcher
{
public:
    //! \a origin has the members that all hits of the read share.
    HitMatcher(FindQuery query, MessageDecoder decoder, FindHit origin, std::shared_ptr<HitLimit> limit);

    [[nodiscard]] DlqScan::Match test(const LetterEntry &letter);
    [[nodiscard]] FindHits hitsOf(const std::vector<LetterEntry> &letters, const MaskRules &masks) const;
    [[nodiscard]] FindHits withMasks(const FindHits &hits, const MaskRules &masks) const;
    [[nodiscard]] QSet<QString> headerFields() const; //!< every MatchOutcome::headerField so far; quick

private:
    [[nodiscard]] bool mayWait(const LetterEntry &letter) const;
    void describe(FindHit &hit, const MaskRules &masks, const MessageNamer &namer) const;

    FindQuery m_query;
    MessageDecoder m_decoder;
    FindHit m_origin;
    std::shared_ptr<HitLimit> m_limit;
    mutable QMutex m_mutex;
    QSet<QString> m_headerFields;
};

} // namespace dlo
