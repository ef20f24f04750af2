// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/ids.h"

#include <QDateTime>
#include <QTimeZone>
#include <QUuid>
#include <QtEndian>

#include <array>
#include <chrono>

namespace dlo::practice {

namespace {

QByteArray formatted(quint64 high, quint64 low)
{
    const std::array halves{quint64_be(high), quint64_be(low)};
    return QUuid::fromBytes(halves.data()).toByteArray(QUuid::WithoutBraces);
}

} // namespace

QByteArray IdSource::timed(qint64 timeUs)
{
    // Monotonic within a millisecond, as both brokers' ids are seen to be (observed, section C).
    const qint64 ms = timeUs / 1000;
    m_counter = ms == m_lastMs ? (m_counter + 1) & 0xFFF : 0;
    m_lastMs = ms;
    const quint64 high = (quint64(ms) << 16) | 0x7000 | m_counter;
    const quint64 low = (m_random.generate64() & 0x3FFF'FFFF'FFFF'FFFFULL) | 0x8000'0000'0000'0000ULL;
    return formatted(high, low);
}

QByteArray IdSource::random()
{
    const quint64 high = (m_random.generate64() & 0xFFFF'FFFF'FFFF'0FFFULL) | 0x4000;
    const quint64 low = (m_random.generate64() & 0x3FFF'FFFF'FFFF'FFFFULL) | 0x8000'0000'0000'0000ULL;
    return formatted(high, low);
}

QByteArray IdSource::bytes(qsizetype count)
{
    QByteArray out(count, Qt::Uninitialized);
    for (char &c : out)
        c = char(m_random.generate());
    return out;
}

bool isUuid(QByteArrayView text)
{
    return QUuid::fromString(QLatin1StringView(text))
               .toByteArray(QUuid::WithoutBraces)
               .compare(text, Qt::CaseInsensitive)
        == 0;
}

qint64 nowUs()
{
    using namespace std::chrono;
    return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
}

QByteArray isoMillis(qint64 us)
{
    return QDateTime::fromMSecsSinceEpoch(us / 1000, QTimeZone::UTC).toString(Qt::ISODateWithMs).toLatin1();
}

QByteArray isoMicros(qint64 us)
{
    return isoMillis(us).chopped(1) + QByteArray::number(us % 1000).rightJustified(3, '0') + 'Z';
}

} // namespace dlo::practice
