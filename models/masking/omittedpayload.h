// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"
#include "content/messagepart.h"
#include "masking/maskedvalues.h"

namespace dlo {

//! A payload that a file or ticket leaves out. Removes its values from the errors that quote them. For a worker.
class OmittedPayload
{
public:
    OmittedPayload() = default; //!< changes nothing
    explicit OmittedPayload(const MessagePart &payload);
    //! Changes nothing unless the payload of \a letter was decrypted, or \a decoder decrypts it. May wait.
    [[nodiscard]] static OmittedPayload ofDecrypted(const DeadLetter &letter, const MessageDecoder &decoder);

    //! Numbers of up to three characters stay, because errors have them by chance.
    [[nodiscard]] QString removedFrom(const QString &error) const;
    [[nodiscard]] DeadLetter removedFrom(DeadLetter letter) const; //!< its error, and the headers that report it

private:
    void addValuesOf(const MessagePart &part);

    MaskedValues m_values;
    QByteArray m_bytes; //!< in lower case, if it is not JSON. Each of its words may then be a value.
};

} // namespace dlo
