// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

//! What may be passed on from other messages, judged by the names of fields. A field is a JSON Pointer, with * for an
//! array's elements. Pure.
namespace dlo::fieldprivacy {

//! \a text identifies a message, or says something about a person.
[[nodiscard]] bool isPrivate(const QString &field, const QString &text);
//! \a json is a word of an enumeration, and is not private.
[[nodiscard]] bool isPublicWord(const QString &field, const QByteArray &json);
//! The names of its members may be data, such as user names: it is called "roles" or "seenBy".
[[nodiscard]] bool isNamedLikeMap(const QString &field);

} // namespace dlo::fieldprivacy
