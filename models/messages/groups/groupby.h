// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "messages/search/jsontest.h"
#include "payload/fields/headerfield.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <cstdint>
#include <expected>

namespace dlo {

//! By what letters are put into groups. A value; any thread.
struct GroupBy
{
    enum class Kind : std::uint8_t
    {
        Signature, //!< the failure cause (causeOf())
        Queue,
        Group, //!< of consumers
        Partition,
        Field //!< a value in the payload
    };
    Kind kind = Kind::Signature;
    FieldPath field = {};

    [[nodiscard]] static std::expected<GroupBy, ChangeError> ofField(const QString &field);
    //! For files: the same for the same grouping, another for every other one.
    [[nodiscard]] QString id() const;
};

//! What the letters of a group have in common.
struct GroupValue
{
    enum class Kind : std::uint8_t
    {
        Text, //!< a name, a signature, or a string of the payload
        Number, //!< of JSON; equal decimals are one value
        Literal, //!< true, false or null
        Object,
        Array,
        Missing, //!< the payload is JSON and does not have it
        Several, //!< different values are at that place
        NotJson,
        NoPayload, //!< the broker told none
        Unknown //!< the broker does not tell it, or it took too long to find out
    };
    static constexpr qsizetype longest = 1024; //!< bytes of a text that are kept

    Kind kind = Kind::Unknown;
    QString text = {}; //!< for showing; of a Number as it is written in one of them; empty where the kind says it all
    QByteArray key = {}; //!< the same for equal values, another for others; bytes
    bool isWhole = true; //!< text is exactly what it is: neither cut nor with half characters

    [[nodiscard]] static GroupValue ofText(const QString &text); //!< Unknown when empty
    [[nodiscard]] static GroupValue ofBytes(QByteArrayView bytes); //!< a Text, also when there are none
    [[nodiscard]] static GroupValue ofKind(Kind kind); //!< one that needs no text
    //! Of a JSON token that is no container.
    [[nodiscard]] static GroupValue ofToken(QByteArrayView token);
    bool operator==(const GroupValue &other) const { return key == other.key; }
};

//! The same for tokens of JSON numbers that are equal as decimals; one with an exponent beyond reason is left as it is.
[[nodiscard]] QByteArray canonicalNumber(QByteArrayView token);

} // namespace dlo
