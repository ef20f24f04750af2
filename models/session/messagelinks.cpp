// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/messagelinks.h"

#include "change/readablepayload.h"
#include "letters/traceid.h"
#include "masking/maskedmessage.h"
#include "masking/maskmarker.h"

#include <QDateTime>
#include <QTimeZone>

#include <algorithm>

namespace dlo {

namespace {

//! The values of one message as the screen may show them.
class LinkValues
{
public:
    LinkValues(const DeadLetter &letter, const MaskRules &masks, const SchemaContext &schemas)
        : m_letter(letter)
        , m_masks(masks)
        , m_schemas(schemas)
        , m_headers(letter.headers)
    {
        if (masks.isEmpty())
            return;
        MaskedMessage masked = maskMessage(masks, letter);
        m_headers = std::move(masked.headers);
        m_hidden = masked.payload.values;
        for (const Header &header : letter.headers) {
            if (header.value && masks.masksHeader(header.name))
                m_hidden.insert(QString::fromUtf8(*header.value).trimmed());
        }
        if (masks.masksPayloads())
            m_payload = masked.payload.bytes;
    }

    QByteArray operator()(const LinkTemplate::TraceId & /*placeholder*/) const
    {
        return unlessMasked(traceid::of(m_letter, m_masks).toUtf8());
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

    QByteArray operator()(const PayloadPath &path)
    {
        if (const QString header = headerNameIn(path.text()); !header.isEmpty())
            return unlessMasked(headerValue(m_headers, header).value_or(QByteArray()));
        if (!m_payload)
            m_payload = readablePayload(m_letter.payload.bytes(), m_schemas).value_or(QByteArray());
        const PayloadValue value = path.in(*m_payload);
        const bool isScalar = value.kind == PayloadValue::Kind::Text || value.kind == PayloadValue::Kind::Number;
        return isScalar ? unlessMasked(value.bytes) : QByteArray();
    }

private:
    [[nodiscard]] QByteArray unlessMasked(const QByteArray &value) const
    {
        constexpr qsizetype distinctive = 4; // a shorter value is in many others by chance
        const QString text = QString::fromUtf8(value);
        const auto isIn
            = [&text](const QString &hidden) { return hidden.size() >= distinctive && text.contains(hidden); };
        return text.contains(maskmarker::text) || std::ranges::any_of(m_hidden, isIn) ? QByteArray() : value;
    }

    const DeadLetter &m_letter;
    const MaskRules &m_masks;
    const SchemaContext &m_schemas;
    std::vector<Header> m_headers;
    std::optional<QByteArray> m_payload; //!< decoded when it is first needed
    QSet<QString> m_hidden;
};

} // namespace

std::vector<MessageLink> messageLinks(const std::vector<LinkTemplate> &templates, const DeadLetter &letter,
                                      const MaskRules &masks, const SchemaContext &schemas)
{
    LinkValues values(letter, masks, schemas);
    const auto valueOf = [&values](const LinkTemplate::Placeholder &each) { return std::visit(values, each); };
    std::vector<MessageLink> links;
    for (const LinkTemplate &each : templates) {
        if (const auto url = each.fill(valueOf))
            links.push_back({each.name(), *url});
    }
    return links;
}

} // namespace dlo
