// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <optional>
#include <utility>
#include <vector>

namespace dlo {

//! A Kafka record that is stored as {"k": key, "v": value, "h": headers, "t": time}, in Base64 (queen-http.md 7.4).
struct RecordEnvelope
{
    static constexpr QByteArrayView names{"kvht"};

    std::optional<QByteArray> key = std::nullopt;
    std::optional<QByteArray> value = std::nullopt;
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    QByteArrayView valueToken = {}; //!< a part of the payload

    //! Empty for any other payload, also one that has only "k" and "v" and no JSON object or array in "v";
    //! usually after a look at its first bytes. Any thread.
    [[nodiscard]] static std::optional<RecordEnvelope> of(QByteArrayView payload);
};

} // namespace dlo
