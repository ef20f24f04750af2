// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>

#include <functional>

namespace dlo {

//! A string of a JSON text, without its quotes and escapes.
struct PayloadString
{
    QByteArrayView text = {};
    QByteArrayView member = {}; //!< the last name before it; for a name, the one before that
    QByteArrayView outerMember = {}; //!< the name of the top-level member that it is in
    int depth = 0; //!< 1 in the outermost container
    bool isName = false;
    QByteArrayView rest = {}; //!< the JSON text after it, from the next token
};

/*! Visits the strings of \a json, and those of JSON that one of them contains. It neither validates nor allocates,
    because it runs for each message of a list. Any thread. */
void forEachPayloadString(QByteArrayView json, const std::function<void(const PayloadString &)> &visit);

} // namespace dlo
