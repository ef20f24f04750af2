// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"
#include "payload/decode/decoder.h"

#include <QCoreApplication>

namespace dlo {

/*! DecoderId::Decrypt: opens an encrypted payload, or replaces the encrypted fields of a JSON payload with their
 * content. NotThis: it is JSON without any. */
class Decryption final : public Transform
{
    Q_DECLARE_TR_FUNCTIONS(Decryption)

public:
    static constexpr std::size_t maxFields = 1000;

    //! \a style: that of the queue's other encrypted values.
    explicit Decryption(std::vector<Secret> keys, const Base64Style &style = {});

    //! Whether a key opens \a bytes, which are text, or any of their fields.
    [[nodiscard]] bool opensAnyOf(QByteArrayView bytes) const;

    [[nodiscard]] DecodeResult decode(QByteArrayView bytes) const override;
    //! Fields that were not edited keep their bytes.
    [[nodiscard]] EncodeResult encode(QByteArrayView edited, QByteArrayView original) const override;

private:
    std::vector<Secret> m_keys;
    Base64Style m_style;
};

} // namespace dlo
