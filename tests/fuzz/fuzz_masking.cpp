// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "payload/masking/maskedmessage.h"

using namespace Qt::StringLiterals;

// Whatever surrounds it, a masked header's value is gone from the error, and JSON stays JSON.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray bytes = dlo::fuzz::view(data, size).toByteArray();
    const dlo::DeadLetter letter{.error = QString::fromUtf8(bytes).append(u"q7Zk29xL"),
                                 .headers
                                 = {{.name = u"token"_s, .value = "q7Zk29xL"}, {.name = u"other"_s, .value = bytes}},
                                 .payload = dlo::Slice::of(bytes)};
    for (const auto &rules : {dlo::MaskRules::suspicious(), dlo::MaskRules({u"token"_s, u"/a/0"_s}, {})}) {
        const dlo::DeadLetter masked = dlo::maskedCopy(rules, letter, {});
        dlo::fuzz::require(!masked.error.contains(u"q7Zk29xL"));
        dlo::fuzz::require(!bytes.startsWith('{') || !dlo::jsontext::validate(bytes)
                           || masked.payload.view() == "***MASKED***"
                           || dlo::jsontext::validate(masked.payload.view()));
    }
    return 0;
}
