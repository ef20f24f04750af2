// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/retrystate.h"

#include "brokers/failures/failurerules.h"
#include "brokers/failures/messagefields.h"

#include <algorithm>
#include <QRegularExpression>

namespace dlo::failures {

namespace {

//! \a text is the header value or body in \a current that holds the state. \a current is invalid if this returns true.
bool applyReset(const Reset &reset, QByteArray &text, MessageFields &current, MessageFields &unedited)
{
    const QByteArrayView value = current.bytes(reset.source);
    if (value.isEmpty() || value == reset.value || value != unedited.bytes(reset.source))
        return false;
    text.replace(value.data() - text.constData(), value.size(), reset.value);
    return true;
}

} // namespace

std::vector<Header> withRetryStateReset(std::vector<Header> headers, const std::vector<Header> &own)
{
    MessageFields unedited(own, {});
    for (const Format &format : builtInFormats()) {
        if (format.resets.empty() || !unedited.matches(format))
            continue;
        for (const Reset &reset : format.resets) {
            for (Header &header : headers) {
                if (header.name != reset.source.header || !header.value)
                    continue;
                const std::vector<Header> alone{header}; // shares the bytes
                MessageFields current(alone, {});
                applyReset(reset, *header.value, current, unedited);
            }
        }
    }
    return headers;
}

QStringList resetRetryState(QByteArray &payload, QByteArrayView unedited)
{
    const std::vector<Header> none;
    MessageFields before(none, unedited);
    QStringList pointers;
    for (const Format &format : builtInFormats()) {
        for (const Reset &reset : format.resets) {
            MessageFields current(none, payload);
            if (reset.source.header.isEmpty() && before.matches(format) && applyReset(reset, payload, current, before))
                pointers.append(reset.source.pointer);
        }
    }
    return pointers;
}

QStringList remainingRetryState(const std::vector<Header> &headers, QByteArrayView payload)
{
    MessageFields fields(headers, payload);
    for (const Packing &packing : builtInPackings())
        fields.unpack(packing);
    QStringList names = FailureRules().strippedHeaders(fields.unpacked());
    static const QRegularExpression counter(
        QStringLiteral("^(?!.*max).*(retry|retries|attempts?)([-_.]?(count|counter|number))?$"),
        QRegularExpression::CaseInsensitiveOption);
    for (const Header &header : headers) {
        if (header.value && header.value->toInt() > 0 && counter.match(header.name).hasMatch())
            names.append(header.name);
    }
    names.removeDuplicates();
    return names;
}

bool dropsSecondFailure(QByteArrayView payload)
{
    // Symfony Messenger's PhpSerializer, which uses base64 if the result is not UTF-8.
    constexpr QByteArrayView stamp("SentToFailureTransportStamp");
    if (payload.startsWith("TzozN"))
        return QByteArray::fromBase64(payload.toByteArray()).contains(stamp);
    return payload.startsWith("O:") && payload.contains(stamp);
}

std::optional<EpochMs> firstSentAt(QByteArrayView payload)
{
    const std::vector<Header> none;
    MessageFields fields(none, payload);
    for (const Format &format : builtInFormats()) {
        if (!format.sentAt.empty() && fields.matches(format))
            return fields.time(format.sentAt);
    }
    return std::nullopt;
}

} // namespace dlo::failures
