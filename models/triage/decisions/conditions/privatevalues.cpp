// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/privatevalues.h"

#include "triage/decisions/conditions/messagevalues.h"
#include "payload/masking/maskscan.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/fieldrole.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

const MaskRules &personalRules()
{
    static const MaskRules rules = MaskRules::suspicious();
    return rules;
}

//! What the masking rules pass over: the parts of an address, other proper names, and free texts.
bool mayBePersonal(const QString &field, const QByteArray &json)
{
    const QString text = textOfValue(json);
    const auto isPersonal
        = [&text](const QString &name) { return personalRules().ruleForName(name, text).has_value(); };
    return std::ranges::any_of(field.split(u'/'), isPersonal) || text.contains(u' ')
        || (!text.isEmpty() && text[0].isUpper() && fieldrole::isIndividual(field, json));
}

} // namespace

PrivateValues::PrivateValues(const LetterEntry &letter, const MaskRules &rules, const MessageDecoder &decoder)
{
    const MessageValues message = MessageValues::of(letter, decoder);
    m_hidesPayload = message.isDecrypted;
    for (const auto &[field, values] : message.fields.asKeyValueRange()) {
        for (const QByteArray &json : values) {
            if (!field.startsWith(MessageValues::error) && mayBePersonal(field, json))
                m_found += textOfValue(json);
        }
    }
    for (const MaskRules &each : {personalRules(), rules}) {
        const MaskScan scan(each, letter.letter(), decoder);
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
