// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/verdictcode.h"

#include "base/core/enumcodes.h"

namespace dlo {

QString codeName(VerdictCode code)
{
    return code > VerdictCode::BrokerRule ? enumCodes<VerdictCode>().at(qsizetype(code)) : QString();
}

QString codeName(const LetterRefusal &refusal)
{
    const QString name = codeName(refusal.code);
    return name.isEmpty() ? refusal.detail : name;
}

VerdictCode verdictCodeOf(QStringView name)
{
    const qsizetype at = enumCodes<VerdictCode>().indexOf(name);
    return at > qsizetype(VerdictCode::BrokerRule) ? VerdictCode(at) : VerdictCode::None;
}

QString codeName(HaltReason reason)
{
    return reason == HaltReason::None ? QString() : enumCodes<HaltReason>().at(qsizetype(reason));
}

} // namespace dlo
