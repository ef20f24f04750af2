// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/groupby.h"
#include "brokers/blocks/letterentry.h"
#include "payload/fields/messagedecoder.h"

#include <QHash>

#include <vector>

namespace dlo {

/*! Tells of one letter after another to which group it belongs. What was found out about a signature or a name is
   kept, as most letters have the same few. Each thread has one of its own. */
class GroupReader
{
public:
    explicit GroupReader(GroupBy by, MessageDecoder decoder = {});

    //! The group's number among those seen so far, from 0.
    [[nodiscard]] quint32 numberOf(const LetterEntry &letter);
    [[nodiscard]] const std::vector<GroupValue> &groups() const { return m_groups; }

    //! The same of one letter alone.
    [[nodiscard]] static GroupValue valueOf(const GroupBy &by, const LetterEntry &letter,
                                            const MessageDecoder &decoder = {});
    [[nodiscard]] static GroupValue valueOfCause(const QString &cause);

private:
    [[nodiscard]] quint32 numberOf(const GroupValue &value);
    [[nodiscard]] quint32 numberOfText(const QString &text); //!< of a failure cause or a name

    static constexpr qsizetype mostTexts = 20'000; //!< that are kept

    GroupBy m_by;
    MessageDecoder m_decoder;
    std::vector<GroupValue> m_groups;
    QHash<QByteArray, quint32> m_numbers; //!< by key
    QHash<QString, quint32> m_texts; //!< the same by signature or name
};

} // namespace dlo
