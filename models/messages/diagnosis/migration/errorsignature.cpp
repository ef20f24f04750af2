// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/migration/errorsignature.h"

#include "messages/diagnosis/brokenrule.h"
#include "messages/diagnosis/migration/printedexception.h"

#include <utility>

namespace dlo {

void ErrorSignatures::rename(const QString &cause)
{
    if (cause == current)
        return;
    aliases.removeAll(cause);
    aliases.append(std::exchange(current, cause));
}

ErrorSignatures errorSignatures(QStringView error)
{
    // The forms of all releases, oldest first.
    const ErrorReading reading = readErrorCached(error);
    ErrorSignatures signatures{.current = legacyErrorSignature(error), .kind = reading.kind};
    signatures.rename(foldedError(error));
    if (const QString exception = printedException(error.trimmed()); !exception.isEmpty())
        signatures.rename(foldedError(exception));
    const auto rule = statedRule(reading, error);
    if (!rule)
        return signatures;
    // It names the key and no value, and the dictionary need not be the payload.
    signatures.isFinal = signatures.current.startsWith(u"KeyError: ");
    if (signatures.isFinal)
        return signatures;
    signatures.rename(rule->text);
    signatures.isRule = true;
    signatures.isFinal = rule->isFinal;
    return signatures;
}

} // namespace dlo
