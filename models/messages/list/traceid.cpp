// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/traceid.h"

#include "payload/fields/maskmarker.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::traceid {

namespace {

constexpr std::array traceHeaders{"traceparent"_L1, "X-Amzn-Trace-Id"_L1, "AWSTraceHeader"_L1};

QString traceHeaderIn(const std::vector<Header> &headers)
{
    for (const QLatin1StringView name : traceHeaders) {
        const auto found = std::ranges::find_if(headers.rbegin(), headers.rend(), [name](const Header &header) {
            return header.value && !header.value->isEmpty() && header.name.compare(name, Qt::CaseInsensitive) == 0;
        });
        if (found != headers.rend())
            return QString::fromUtf8(*found->value);
    }
    return {};
}

} // namespace

QString bare(const QString &text)
{
    // Spring's JSON header mapper puts quotes around a string.
    static const QRegularExpression traceparent(u"^\"?[0-9a-f]{2}-([0-9a-f]{32})-[0-9a-f]{16}-[0-9a-f]{2}"_s,
                                                QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression xray(u"(?:^\"?|;)\\s*Root=([^;\\s\"]+)"_s);
    QString trimmed = text.trimmed();
    for (const QRegularExpression *format : {&traceparent, &xray}) {
        if (const auto match = format->match(trimmed); match.hasMatch())
            return match.captured(1);
    }
    return trimmed;
}

QString of(const DeadLetter &letter, const MaskRules &masks)
{
    const QString id = bare(letter.traceId.isEmpty() ? traceHeaderIn(letter.headers) : letter.traceId);
    const auto hides = [&](const Header &header) {
        return header.value && masks.masksHeader(header.name) && header.value->contains(id.toUtf8());
    };
    // The broker may report a header as an attribute of its own.
    const bool isMasked = std::ranges::any_of(letter.headers, hides)
        || (letter.traceId.contains("Root="_L1) && masks.masksHeader(traceHeaders.back()));
    return isMasked && !id.isEmpty() ? QString(maskmarker::text) : id;
}

} // namespace dlo::traceid
