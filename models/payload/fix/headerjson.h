// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/headerrules.h"

#include <QMap>

#include <span>

/*! Header values in a change. A value is a JSON string, number, boolean or null, or an object as in an export:
    "value" or "valueBase64", and perhaps "type". Pure functions, any thread. */
namespace dlo::headerjson {

//! A header without a name. Its type is empty unless \a json states one. Nothing if that is not a header value.
[[nodiscard]] std::optional<Header> read(const QByteArray &json);
//! The shortest form. It states the type of \a header, unless that is empty.
[[nodiscard]] QByteArray write(const Header &header);

//! For some names, all rows that a message is to have; none removes the header. As JSON, an object of arrays of values.
using Rows = QMap<QString, std::vector<Header>>;
[[nodiscard]] std::optional<Rows> readRows(const QByteArray &json);
[[nodiscard]] QByteArray writeRows(const Rows &rows);

/*! The type of a header that a message does not have yet: that of the property of this name, or else the broker's
    type for such a value. \a json is how the value was written. */
[[nodiscard]] QString typeOfNew(const Header &header, QByteArrayView json, std::span<const HeaderType> types);

} // namespace dlo::headerjson
