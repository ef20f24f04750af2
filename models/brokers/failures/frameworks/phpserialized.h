// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>

#include <optional>

// The output of PHP's serialize().
namespace dlo::failures::php {

[[nodiscard]] QByteArray withSlashes(QByteArrayView text); //!< addslashes()
[[nodiscard]] QByteArray withoutSlashes(QByteArrayView text);

//! The last private string property \a name of a class whose name without its namespace is \a owner.
[[nodiscard]] std::optional<QByteArrayView> property(QByteArrayView serialized, const QByteArray &owner,
                                                     const QByteArray &name);

/*! \a serialized is an object whose first property is an array. Removes its entries with these \a keys, and returns the
    keys that it had. Changes nothing if the text is damaged, or if what stays refers to what would go. */
QByteArrayList removeFromFirstArray(QByteArray &serialized, const QByteArrayList &keys);

} // namespace dlo::failures::php
