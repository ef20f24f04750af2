// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/knownerrors.h"

#include <algorithm>

namespace dlo {

std::vector<SeenError> KnownErrors::take(const std::vector<SeenError> &seen)
{
    std::vector<SeenError> fresh;
    for (const auto &each : seen) {
        if (m_known.contains(each.signature) || m_known.size() >= most)
            continue;
        if (std::ranges::none_of(each.aliases, [this](const QString &alias) { return m_known.contains(alias); }))
            fresh.push_back(each);
        m_known.insert(each.signature);
    }
    return fresh;
}

void KnownErrors::know(const QString &name, bool mayBeSignature)
{
    m_known.insert(name);
    if (mayBeSignature)
        m_need = needSignatures();
}

} // namespace dlo
