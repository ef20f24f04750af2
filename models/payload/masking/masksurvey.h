// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskscan.h"

namespace dlo {

//! What the rules hide in some messages, and what still looks private afterwards. A value; filled on a worker.
struct MaskSurvey
{
    struct Suspect
    {
        qint64 values = 0;
        QString example = {};
    };
    qint64 messages = 0;
    qint64 hiddenPayloads = 0; //!< see MaskScan::isHidden()
    std::map<MaskRule, qint64> hidden = {}; //!< the different values of each message, added up
    std::map<MaskRule, Suspect> suspects = {}; //!< by the rule that would hide them

    //! Unless \a withDecrypted, a decrypted payload is left out of the file, and so has no suspects.
    void add(const MaskScan &scan, const MessageDecoder &decoder, bool withDecrypted);
};

} // namespace dlo
