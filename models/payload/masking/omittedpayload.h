// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "payload/fields/messagepart.h"
#include "payload/masking/maskedvalues.h"

namespace dlo {

//! A payload that a file or ticket leaves out, or has only in encrypted form. Removes its values from the errors that
//! quote them. For a worker.
class OmittedPayload
{
public:
    OmittedPayload() = default; //!< changes nothing
    explicit OmittedPayload(const MessagePart &payload);
    //! Changes nothing unless the payload of \a letter was decrypted, or \a decoder decrypts it. May wait.
    [[nodiscard]] static OmittedPayload ofDecrypted(const DeadLetter &letter, const MessageDecoder &decoder);
    //! The same for what the program stores by itself, and unknown() if the payload is encrypted and cannot be read.
    [[nodiscard]] static OmittedPayload ofEncrypted(const DeadLetter &letter, const MessageDecoder &decoder = {});
    //! Removes whatever could be a value.
    [[nodiscard]] static OmittedPayload unknown();

    [[nodiscard]] bool isEmpty() const { return !m_isUnknown && m_values.isEmpty() && m_bytes.isEmpty(); }
    //! The parts of \a error that are values as they stand, without escapes or encodings.
    [[nodiscard]] std::vector<QStringView> find(const QString &error) const;
    //! Numbers of up to three characters stay, because errors have them by chance.
    [[nodiscard]] QString removedFrom(const QString &error) const;
    [[nodiscard]] DeadLetter removedFrom(DeadLetter letter) const; //!< its error, and the headers that report it

private:
    void addValuesOf(const MessagePart &part);

    MaskedValues m_values;
    QByteArray m_bytes; //!< in lower case, if it is not JSON. Each of its words may then be a value.
    bool m_isUnknown = false;
};

} // namespace dlo
