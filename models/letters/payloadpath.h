// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/search/jsontest.h"
#include "letters/headerfield.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace dlo {

//! What stands at one place of a payload.
struct PayloadValue
{
    //! In the order in which they are sorted.
    enum class Kind : std::uint8_t
    {
        Number,
        Text,
        Other, //!< true, false, null, and objects and arrays as they are written
        Missing //!< nothing is there, or the payload is no JSON
    };
    static constexpr qsizetype longest = 4096; //!< bytes that are kept and compared; but for numbers, which are whole

    Kind kind = Kind::Missing;
    QByteArray bytes = {}; //!< of a text what it means; otherwise as it is written

    //! Numbers as the decimals they are, texts in any case, then as they are.
    [[nodiscard]] static std::strong_ordering compare(const PayloadValue &a, const PayloadValue &b);
    //! At most one line and 300 characters; empty when it is missing.
    [[nodiscard]] QString shown() const;
    //! All that is kept of it.
    [[nodiscard]] QString text() const;

    bool operator==(const PayloadValue &) const = default;
};

/*! A place in payloads, as a column of a table shows it: a JSON Pointer ("/customer/id") or a JSONPath
   ("$.items[0].sku"), of which the first value counts; or "header:NAME", or "payload" for its start. Immutable, cheap
   to copy; any thread. */
class PayloadPath
{
public:
    static constexpr qsizetype longest = 1000; //!< characters

    //! Nothing when \a text is neither; white space around it is not part of it.
    [[nodiscard]] static std::optional<PayloadPath> read(const QString &text);

    [[nodiscard]] const QString &text() const { return m_text; }
    //! Takes its time with a large payload: about a millisecond for each megabyte.
    [[nodiscard]] PayloadValue in(QByteArrayView payload, const std::vector<Header> &headers = {}) const;
    //! The same for several places of one payload, which is read once.
    [[nodiscard]] static std::vector<PayloadValue> allIn(QByteArrayView payload, const std::vector<PayloadPath> &paths,
                                                         const std::vector<Header> &headers = {});
    //! The start of a payload on one line; in hexadecimal if it is not text.
    [[nodiscard]] static QByteArray preview(QByteArrayView payload);

    bool operator==(const PayloadPath &other) const { return m_text == other.m_text; }

private:
    explicit PayloadPath(QString text)
        : m_text(std::move(text))
    { }
    PayloadPath(QString text, JsonPlace place);
    [[nodiscard]] PayloadValue in(const JsonIndex &document) const;

    QString m_text;
    std::shared_ptr<const JsonTest> m_test; //!< null for a header or the preview
};

} // namespace dlo
