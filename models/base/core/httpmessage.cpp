// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/httpmessage.h"

#include <QLocale>
#include <QTimeZone>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! The one form that RFC 9110, section 5.6.7, lets a sender write: "Sun, 06 Nov 1994 08:49:37 GMT".
QDateTime fromHttpDate(const QByteArray &text)
{
    const QString date = QString::fromLatin1(text.trimmed());
    const QTime time = QTime::fromString(date.mid(17, 8), Qt::ISODate);
    if (!time.isValid() || date.mid(25) != " GMT"_L1)
        return {};
    return {QLocale::c().toDate(date.first(16), u"ddd, dd MMM yyyy"_s), time, QTimeZone::UTC};
}

} // namespace

QByteArray HttpResponse::header(QByteArrayView name) const
{
    const auto it = std::ranges::find_if(headers, [name](const auto &field) {
        return QByteArrayView(field.first).compare(name, Qt::CaseInsensitive) == 0;
    });
    return it == headers.end() ? QByteArray() : it->second;
}

std::optional<std::chrono::milliseconds> HttpResponse::retryAfter() const
{
    constexpr std::chrono::milliseconds most = 1h;
    const QByteArray value = header("retry-after").trimmed();
    if (value.isEmpty())
        return std::nullopt;
    if (std::ranges::all_of(value, [](char c) { return c >= '0' && c <= '9'; })) {
        bool fits = false;
        const qint64 seconds = value.toLongLong(&fits);
        return fits ? std::chrono::milliseconds(std::chrono::seconds(std::min<qint64>(seconds, 3600))) : most;
    }
    const QDateTime until = fromHttpDate(value);
    if (!until.isValid())
        return std::nullopt;
    // The server's own clock, when it tells it: ours may be wrong.
    const qint64 now = date().value_or(QDateTime::currentMSecsSinceEpoch());
    return std::clamp(std::chrono::milliseconds(until.toMSecsSinceEpoch() - now), 0ms, most);
}

std::optional<qint64> HttpResponse::date() const
{
    thread_local std::pair<QByteArray, std::optional<qint64>> latest; // all responses of a second have the same
    if (const QByteArray text = header("date"); text != latest.first) {
        const QDateTime time = fromHttpDate(text);
        latest = {text, time.isValid() ? std::optional(time.toMSecsSinceEpoch()) : std::nullopt};
    }
    return latest.second;
}

} // namespace dlo
