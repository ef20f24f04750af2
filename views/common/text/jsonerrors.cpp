// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "views/common/text/sentencescontext.h"

namespace dlo::sentences {

QString jsonError(const JsonError &error)
{
    return Tr::tr("Line %1, column %2: %3").arg(error.line).arg(error.column).arg(error.clause());
}

} // namespace dlo::sentences
