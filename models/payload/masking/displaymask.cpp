// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/displaymask.h"

#include "payload/fields/maskmarker.h"

namespace dlo {

DisplayMask &DisplayMask::instance()
{
    static DisplayMask mask;
    return mask;
}

MaskRules DisplayMask::active()
{
    return activeFor(instance().m_connection);
}

MaskRules DisplayMask::activeFor(const QString &connection)
{
    return instance().m_revealed ? MaskRules() : instance().rules(connection);
}

MessageDecoder DisplayMask::decoderFor(const QString &connection)
{
    return instance().m_decoders ? instance().m_decoders(connection) : MessageDecoder();
}

void DisplayMask::setRules(const QHash<QString, MaskRules> &rules)
{
    const bool hadRules = hasRules();
    m_rules = rules;
    m_rules.removeIf([](const auto &entry) { return entry.value().isEmpty(); });
    m_revealed = false;
    if (hadRules || hasRules())
        Q_EMIT changed();
}

void DisplayMask::setConnection(const QString &connection)
{
    if (connection == m_connection)
        return;
    m_connection = connection;
    m_revealed = false;
    if (hasRules())
        Q_EMIT changed();
}

void DisplayMask::setRevealed(bool revealed)
{
    if (revealed == m_revealed || !hasRules())
        return;
    m_revealed = revealed;
    Q_EMIT changed();
}

void DisplayMask::addCauses(const QString &connection, const QString &queue, const MaskedCauses &causes)
{
    constexpr qsizetype mostPerQueue = 5000;
    if (causes.texts.isEmpty() || causes.rules != rules(connection))
        return;
    MaskedCauses &known = m_causes[{connection, queue}];
    if (known.rules != causes.rules || known.texts.size() > mostPerQueue)
        known = {.rules = causes.rules};
    for (const auto &[cause, text] : causes.texts.asKeyValueRange()) {
        if (text != cause || !known.texts.contains(cause)) // a value stays masked after its message has gone
            known.texts.insert(cause, text);
    }
}

QString DisplayMask::maskedCause(const QString &connection, const QString &queue, const QString &cause) const
{
    if (rules(connection).isEmpty())
        return cause;
    const MaskedCauses known = m_causes.value({connection, queue});
    return known.rules == rules(connection) ? known.texts.value(cause, maskmarker::text) : QString(maskmarker::text);
}

} // namespace dlo
