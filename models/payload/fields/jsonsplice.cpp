// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/jsonsplice.h"

namespace dlo {

QByteArray spliced(const JsonIndex &document, const Splices &values)
{
    const QByteArrayView text = document.text();
    qsizetype size = text.size();
    for (const auto &[token, value] : values)
        size += value.size() - document.value(token).size();
    QByteArray result;
    result.reserve(size);
    qsizetype copied = 0;
    for (const auto &[token, value] : values) {
        result.append(text.sliced(copied, document.begin(token) - copied)).append(value);
        copied = document.end(document.last(token));
    }
    return result.append(text.sliced(copied));
}

} // namespace dlo
