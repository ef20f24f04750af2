// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsoncheck.h"

#include "base/json/jsonscanner.h"

namespace dlo::jsoncheck {

Report check(QByteArrayView text, int maxDepth)
{
    auto ignore = [](JsonTokenKind, qsizetype, qsizetype) { };
    const auto scan = JsonScanner(text, ignore, maxDepth).run();
    Report report{.offset = scan.stoppedAt, .loneSurrogate = scan.loneSurrogate, .nulCharacter = scan.nulCharacter};
    if (scan.result)
        return report;
    // Invalid UTF-8 takes precedence, even after another fault.
    if (!text.isValidUtf8())
        return {.fault = Fault::InvalidUtf8, .offset = utf8::firstInvalid(text)};
    report.fault = scan.result.error().code == JsonError::Code::TooDeep ? Fault::TooDeep : Fault::InvalidJson;
    return report;
}

} // namespace dlo::jsoncheck
