// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

//! What the name and the value of a field say about its meaning. Pure functions, any thread.
namespace dlo::fieldrole {

/*! Whether \a value (JSON) at \a field belongs to one message, such as an ID, an address or a time, so that it must not
    be written into others. False for a plain default: null, false, 0, "", [], a version or an enumeration's word. */
[[nodiscard]] bool isIndividual(const QString &field, QByteArrayView value);
//! The name of \a field, or \a text, is that of an enumeration.
[[nodiscard]] bool isCategory(const QString &field, const QString &text);
[[nodiscard]] bool isIdentifier(const QString &field);
[[nodiscard]] bool isMoney(const QString &field); //!< an amount or its currency
[[nodiscard]] bool mayHaveLeadingZeros(const QString &field); //!< a postcode, for example
[[nodiscard]] bool isTime(const QString &field);
[[nodiscard]] bool isTimeZone(const QString &field);
[[nodiscard]] bool isEventType(const QString &field);
[[nodiscard]] bool isEventTypeName(QByteArrayView name); //!< of a member
[[nodiscard]] bool isVersion(const QString &field);
//! The lower-case words of a name in any naming style.
[[nodiscard]] QStringList wordsOf(const QString &name);

} // namespace dlo::fieldrole
