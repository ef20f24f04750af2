// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/errorreader.h"
#include "brokers/failures/failurecause.h"

namespace dlo {

/*! Of a statement that ErrorMask has masked, so that its only numbers are codes. \a kind is what readError() says about
    the same exception. When in doubt, it is Unclassified. Any thread. */
[[nodiscard]] FailureClass classifyFailure(const QString &statement, ErrorReading::Kind kind);

} // namespace dlo
