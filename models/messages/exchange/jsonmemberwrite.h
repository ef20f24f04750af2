// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>
#include "base/json/jsonwrite.h"

namespace dlo {

/*! Writes members of a JSON object so that JsonObject reads the same values again: nothing, empty, bytes that are no
   text and texts that are no valid Unicode stay what they are (FORMAT.md, "What a JSON string cannot hold"). Each puts
   a comma before its member unless \a out ends with the brace that opens the object. Pure, any thread. */
namespace jsonmember {

using jsonwrite::appendName;
void appendNull(QByteArray &out, QByteArrayView name);
void appendText(QByteArray &out, QByteArrayView name, const QString &text);
void appendText(QByteArray &out, QByteArrayView name, const std::optional<QString> &text);
void appendNumber(QByteArray &out, QByteArrayView name, const std::optional<qint64> &number);
//! With the fewest digits that give the same number again; finite.
void appendReal(QByteArray &out, QByteArrayView name, const std::optional<double> &number);
void appendFlag(QByteArray &out, QByteArrayView name, bool flag);
void appendBytes(QByteArray &out, QByteArrayView name, QByteArrayView bytes);
void appendBytesOrNull(QByteArray &out, QByteArrayView name, const std::optional<QByteArray> &bytes);

} // namespace jsonmember

} // namespace dlo
