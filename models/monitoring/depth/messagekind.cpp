// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/messagekind.h"

#include <algorithm>
#include <chrono>

namespace dlo {

MessageKind MessageKind::ofType(const QString &eventType)
{
    return fromText(eventType + u'\n');
}

MessageKind MessageKind::fromText(const QString &text)
{
    MessageKind kind;
    kind.m_text = text;
    return kind;
}

void MessageKind::addResult(const QString &test, bool hasPassed)
{
    m_text += QChar(hasPassed ? u'+' : u'-') + test + u'\n';
}

void MessageKind::setUndiagnosedCause(const QString &cause)
{
    m_text += u'=' + cause + u'\n';
}

QString MessageKind::undiagnosedCause() const
{
    const qsizetype at = m_text.indexOf(u"\n=");
    return at < 0 ? QString() : m_text.mid(at + 2).section(u'\n', 0, 0);
}

QString MessageKind::eventType() const
{
    return m_text.left(m_text.indexOf(u'\n'));
}

std::optional<bool> MessageKind::resultOf(const QString &test) const
{
    const qsizetype at = m_text.indexOf(test + u'\n', m_text.indexOf(u'\n') + 1);
    return at > 0 ? std::optional(m_text[at - 1] == u'+') : std::nullopt;
}

void KindTally::add(std::optional<EpochMs> failedAt, std::optional<EpochMs> expiresAt, quint64 message)
{
    m_count.messages += message;
    ++m_count.count;
    if (failedAt)
        m_times.push_back(*failedAt);
    if (expiresAt && (!m_count.firstExpiry || expiresAt < m_count.firstExpiry))
        m_count.firstExpiry = expiresAt;
}

KindCount KindTally::finish(const MessageKind &kind)
{
    constexpr EpochMs day = std::chrono::milliseconds(std::chrono::days(1)).count();
    std::ranges::sort(m_times);
    qint64 most = 0;
    for (size_t first = 0, last = 0; last < m_times.size(); ++last) {
        while (m_times[last] - m_times[first] >= day)
            ++first;
        most = std::max(most, qint64(last - first + 1));
    }
    KindCount result = m_count;
    result.kind = kind;
    result.perDay = most + result.count - std::ssize(m_times);
    if (!m_times.empty())
        result.last = m_times.back();
    return result;
}

} // namespace dlo
