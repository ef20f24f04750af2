// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

namespace dlo {

//! One field in a sample of a queue's messages.
struct SampledField
{
    enum class Place : std::uint8_t
    {
        Payload,
        Envelope, //!< beside the member that holds the actual message
        Header,
        RecordKey
    };

    Place place = Place::Payload;
    QStringList names = {}; //!< from the outermost member to the field; an array element has an empty name
    QStringList values = {}; //!< one for each message that has the field
};

/*! How well \a field identifies a message to people, in a sample of \a messages. 0 if it must not be guessed.
    \a queueWords: fieldrole::wordsOf() the names of the queue. Pure; any thread. */
[[nodiscard]] int nameScore(const SampledField &field, qsizetype messages, const QStringList &queueWords);

//! A member such as "data" or "payload", which holds a message and says nothing about it.
[[nodiscard]] bool isWrapperName(const QString &name);
[[nodiscard]] bool isIdentifierWord(const QString &word); //!< such as "id" or "number", in lower case

} // namespace dlo
