// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/sharing/messagelinks.h"

#include "payload/fields/decodedmessage.h"
#include "payload/fields/headerfield.h"
#include "messages/list/traceid.h"
#include "payload/masking/maskedmessage.h"
#include "payload/fields/maskmarker.h"

#include <QDateTime>
#include <QTimeZone>

#include <algorithm>

namespace dlo {

namespace {

//! The values of one message as the screen may show them.
class LinkValues
{
public:
    LinkValues(const DeadLetter &letter, const MaskRules &masks, const MessageDecoder &decoder)
        : m_letter(letter)
        , m_masks(masks)
        , m_shown(LetterEntry::of(letter), decoder, masks)
    { }

    QByteArray operator()(const LinkTemplate::TraceId & /*placeholder*/)
    {
        const QString id = traceid::of(m_letter, m_masks);
        return id == traceid::of(m_shown->letter().letter(), m_masks) ? unlessMasked(id.toUtf8()) : QByteArray();
    }

    QByteArray operator()(const LinkTemplate::FailureTime &placeholder) const
    {
        EpochMs at = 0;
        if (const auto failedAt = m_letter.failureTime(); !failedAt || qAddOverflow(*failedAt, placeholder.offset, &at))
            return {};
        if (placeholder.isEpoch)
            return QByteArray::number(at);
        return QDateTime::fromMSecsSinceEpoch(at, QTimeZone::UTC).toString(Qt::ISODateWithMs).toLatin1();
    }

    QByteArray operator()(const FieldPath &path)
    {
        if (!path.header().isEmpty())
            return unlessMasked(headerValue(m_shown->letter().headers(), path.header()).value_or(QByteArray()));
        const PayloadValue value = cellValue(*m_shown, path);
        const bool isScalar = value.kind == PayloadValue::Kind::Text || value.kind == PayloadValue::Kind::Number;
        return isScalar ? unlessMasked(value.bytes) : QByteArray();
    }

private:
    [[nodiscard]] static QByteArray unlessMasked(const QByteArray &value)
    {
        return value.contains(QByteArrayView(maskmarker::text)) ? QByteArray() : value;
    }

    const DeadLetter &m_letter;
    const MaskRules &m_masks;
    ShownMessage m_shown;
};

} // namespace

std::vector<MessageLink> messageLinks(const std::vector<LinkTemplate> &templates, const DeadLetter &letter,
                                      const MaskRules &masks, const MessageDecoder &decoder)
{
    LinkValues values(letter, masks, decoder);
    const auto valueOf = [&values](const LinkTemplate::Placeholder &each) { return std::visit(values, each); };
    std::vector<MessageLink> links;
    for (const LinkTemplate &each : templates) {
        if (const auto url = each.fill(valueOf))
            links.push_back({each.name(), *url});
    }
    return links;
}

} // namespace dlo
