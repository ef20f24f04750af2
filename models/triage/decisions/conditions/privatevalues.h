// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "payload/masking/maskrules.h"

#include <QSet>

namespace dlo {

//! Which values of one message must not be stored as they are. For a worker.
class PrivateValues
{
public:
    PrivateValues() = default;
    //! \a rules: the user's, which apply beside everything that looks personal.
    PrivateValues(const LetterEntry &letter, const MaskRules &rules, const MessageDecoder &decoder);

    //! \a field: of MessageValues.
    [[nodiscard]] bool contains(const QString &field, const QString &text) const;

private:
    QSet<QString> m_found;
    bool m_hidesPayload = true;
};

} // namespace dlo
