// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/expirywarning.h"

#include "brokers/broker.h"
#include "command/commandoutput.h"
#include "command/counted.h"
#include "messages/list/expirywatch.h"

using namespace Qt::StringLiterals;

namespace dlo {

ExpiryWarning::ExpiryWarning(const Broker &broker)
    : m_now(broker.clock().now())
{ }

void ExpiryWarning::add(const std::vector<DeadLetter> &letters)
{
    for (const DeadLetter &letter : letters) {
        if (letter.handling.isOpen() && letter.expiresAt && *letter.expiresAt <= m_now + ExpiryWatch::soon) {
            ++m_count;
            m_first = std::min(m_first, *letter.expiresAt);
        }
    }
}

void ExpiryWarning::print(CommandOutput &out) const
{
    if (m_count == 0)
        return;
    const qint64 minutes = m_first > m_now ? (m_first - m_now) / 60'000 : 0;
    const QString first = minutes == 0 ? u"at any moment"_s
        : minutes < 120                ? u"in about %1 min"_s.arg(minutes)
                                       : u"in about %1 h"_s.arg(minutes / 60);
    out.warn(u"expires-soon"_s,
             u"%1 will expire within 24 hours, the first %2. Redrive or export them before that."_s.arg(
                 counted(m_count, u"message", u"messages"), first));
}

} // namespace dlo
