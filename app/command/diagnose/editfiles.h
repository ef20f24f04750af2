// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "triage/repair/messageedit.h"

namespace dlo {

/*! --before and --after: a payload or its decoded text, and the same after a repair. An editor may have changed their
    final line break, indentation or encoding. For a worker. */
class EditFiles
{
public:
    EditFiles(QByteArray before, QByteArray after);

    [[nodiscard]] bool isEditOf(const DeadLetter &letter, const MessageDecoder &decoder) const;
    //! Unless isEditOf(), it is the edit of another message that failed like \a letter.
    [[nodiscard]] std::expected<MessageEdit, NoFix> editOf(const DeadLetter &letter,
                                                           const MessageDecoder &decoder) const;

private:
    [[nodiscard]] bool isBefore(QByteArrayView text) const;
    [[nodiscard]] QByteArray afterFor(const QByteArray &original) const;

    QByteArray m_before;
    QByteArray m_after;
    QByteArray m_beforeText;
};

} // namespace dlo
