// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"
#include "payload/fix/replacement.h"
#include "payload/jsonpath/query.h"
#include "payload/fields/pointerpath.h"
#include "payload/fields/refusal.h"

#include <QTimeZone>

namespace dlo {

//! The JSON number for \a text, with its digits. A comma may be the decimal sign, unless it could group thousands.
[[nodiscard]] std::expected<QByteArray, Refusal::Code> numberFromText(const QByteArray &text, bool mayGroupWithDots);

//! Converts the values at one place of each payload. Immutable; any thread.
class Conversion
{
public:
    [[nodiscard]] static std::expected<Conversion, ChangeError> of(const step::Convert &specification);
    [[nodiscard]] std::expected<Replacement::Result, Refusal> apply(const JsonIndex &document) const;

private:
    using Outcome = std::expected<QByteArray, Refusal::Code>;

    [[nodiscard]] std::expected<std::vector<JsonIndex::Token>, Refusal> select(const JsonIndex &document) const;
    [[nodiscard]] Outcome converted(const JsonIndex &document, JsonIndex::Token value) const;
    [[nodiscard]] Outcome convertedScalar(const QByteArray &token) const;
    [[nodiscard]] Outcome convertedTime(const QByteArray &token, const QString &text) const;

    step::Convert m_specification;
    pointerpath::Segments m_path;
    std::optional<jsonpath::Query> m_query;
    QTimeZone m_zone;
};

} // namespace dlo
