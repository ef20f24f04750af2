// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QByteArray>
#include <QDataStream>

#include <optional>

namespace dlo {

class FailureRules;

//! A dead letter as bytes for the journal, everything but the payload. Versioned; strings are kept unit by unit, so
//! that even text that is not valid Unicode comes back as it was. Pure, any thread.
[[nodiscard]] QByteArray writeLetterRecord(const DeadLetter &letter);
//! Nothing when \a bytes are damaged or from a version not known here.
[[nodiscard]] std::optional<DeadLetter> readLetterRecord(const QByteArray &bytes);
//! A record omits the failure time and group that a message itself states. This reads them from it again.
void restoreStatedFailure(DeadLetter &letter, const FailureRules &rules);
//! Headers alone. Lengths stand before what they are of, so no two lists give the same bytes; equal ones do.
[[nodiscard]] QByteArray writeHeadersRecord(const std::vector<Header> &headers);
[[nodiscard]] std::optional<std::vector<Header>> readHeadersRecord(const QByteArray &bytes);
//! Nothing when \a text is not what LetterKey::toString() gives.
[[nodiscard]] std::optional<LetterKey> readLetterKey(const QString &text);

template <typename T>
void writeOptional(QDataStream &stream, const std::optional<T> &value)
{
    stream << value.has_value();
    if (value)
        stream << *value;
}

template <typename T>
void readOptional(QDataStream &stream, std::optional<T> &value)
{
    bool present = false;
    stream >> present;
    if (present) {
        T read{};
        stream >> read;
        value = std::move(read);
    }
}

} // namespace dlo
