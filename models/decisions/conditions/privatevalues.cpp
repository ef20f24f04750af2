// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "decisions/conditions/privatevalues.h"

#include "decisions/conditions/messagevalues.h"
#include "masking/maskscan.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

PrivateValues::PrivateValues(const DeadLetter &letter, bool isDecrypted, const MaskRules &rules,
                             const MessageDecoder &decoder)
    : m_hidesPayload(isDecrypted)
{
    static const MaskRules suspicious = MaskRules::suspicious();
    for (const MaskRules &each : {suspicious, rules}) {
        const MaskScan scan(each, letter, decoder);
        m_hidesPayload = m_hidesPayload || (scan.isHidden() && scan.state() != MaskState::Missing);
        for (const QSet<QString> &values : scan.hits() | std::views::values)
            m_found += values;
    }
    m_found.remove({});
}

bool PrivateValues::contains(const QString &field, const QString &text) const
{
    // No rule can tell what a free text, a long number or the words of an unstructured payload are about.
    static const QRegularExpression opaque(uR"(\s|\d{7}|.{41})"_s);
    if (field == MessageValues::text || text.contains(opaque) || !MaskScan::find(MaskRules::builtIn(), text).empty())
        return true;
    if (m_hidesPayload && !field.startsWith(MessageValues::header))
        return true;
    const bool mayBePart = field.startsWith(MessageValues::error);
    return std::ranges::any_of(m_found, [&](const QString &found) {
        return text.contains(found, Qt::CaseInsensitive) || (mayBePart && found.contains(text, Qt::CaseInsensitive));
    });
}

} // namespace dlo
