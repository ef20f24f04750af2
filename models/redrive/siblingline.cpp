// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/siblingline.h"
#include "brokers/messageidentity.h"

namespace dlo {

bool SiblingLine::enter(const LetterKey &letter, Row row)
{
    const auto message = addressOf(letter);
    if (!message)
        return true;
    const auto found = m_underWay.find(*message);
    if (found == m_underWay.end()) {
        m_underWay.insert(*message, {});
        return true;
    }
    found->push_back(row);
    return false;
}

std::vector<SiblingLine::Row> SiblingLine::leave(const LetterKey &letter)
{
    const auto message = addressOf(letter);
    return message ? m_underWay.take(*message) : std::vector<Row>();
}

} // namespace dlo
