// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>
#include <QList>
#include <QString>

namespace dlo {

//! One value from the start of a payload.
struct PreviewField
{
    QString name = {}; //!< empty for a further element of an array, and for a payload that is not JSON
    QString value = {};

    bool operator==(const PreviewField &) const = default;
};
using PayloadPreview = QList<PreviewField>;

//! Reads only the first few hundred characters. A payload that is not JSON is one field. Any thread.
[[nodiscard]] PayloadPreview previewOf(QByteArrayView payload);
//! "currency: EUR · amount: 12.5"
[[nodiscard]] QString previewText(const PayloadPreview &preview);

} // namespace dlo
