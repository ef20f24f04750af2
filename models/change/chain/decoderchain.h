// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/chain/chainsettings.h"
#include "change/refusal.h"
#include "payload/decode/decoderstack.h"

#include <atomic>

namespace dlo {

class ExternalCodec;
class KeyRing;

//! ChainSettings at work. Thread-safe.
class DecoderChain
{
public:
    //! Without steps, it only decrypts what it recognises. With a \a fault, it refuses every payload for that reason.
    DecoderChain(ChainSettings settings, std::shared_ptr<KeyRing> keys, QString fault = {});

    [[nodiscard]] const ChainSettings &settings() const { return m_settings; }
    [[nodiscard]] const QString &fault() const { return m_fault; }
    [[nodiscard]] bool isAutomatic() const { return m_settings.steps.empty() && m_fault.isEmpty(); }
    [[nodiscard]] bool mayDecrypt() const;
    [[nodiscard]] bool hasDecrypted() const { return m_hasDecrypted; }

    //! May wait for a codec or the keychain.
    [[nodiscard]] std::expected<void, Refusal> pushOnto(DecoderStack &stack, const HeaderValues &headers) const;

private:
    [[nodiscard]] DecodeOptions optionsFor(DecoderId id, const HeaderValues &headers) const;

    ChainSettings m_settings;
    std::shared_ptr<KeyRing> m_keys;
    std::shared_ptr<ExternalCodec> m_codec;
    QString m_fault;
    mutable std::atomic_bool m_hasDecrypted = false;
};

} // namespace dlo
