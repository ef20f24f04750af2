// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/chainsettings.h"
#include "payload/fields/refusal.h"
#include "payload/decode/decoderstack.h"
#include "base/core/secret.h"

#include <QMutex>

#include <atomic>

namespace dlo {

class ExternalCodec;
class KeyRing;
class SchemaMatch;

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
    [[nodiscard]] QString schemaConflict() const; //!< SchemaMatch::conflict()
    [[nodiscard]] QString lastFailure() const; //!< the latest reason that a codec, a key or the schema gave

    //! May wait for a codec, a registry or the keychain.
    [[nodiscard]] std::expected<void, Refusal> pushOnto(DecoderStack &stack, const SchemaContext &message) const;

private:
    [[nodiscard]] DecodeOptions optionsFor(DecoderId id, const SchemaContext &message) const;
    [[nodiscard]] std::expected<void, Refusal> push(DecoderStack &stack, DecoderId id,
                                                    const SchemaContext &message) const;
    [[nodiscard]] std::expected<void, Refusal> pushSchema(DecoderStack &stack, const SchemaContext &message) const;
    [[nodiscard]] std::expected<void, Refusal> decryptFields(DecoderStack &stack, const SchemaContext &message) const;
    [[nodiscard]] std::unexpected<Refusal> failure(const QString &sentence) const;
    [[nodiscard]] std::vector<Secret> keys() const;

    ChainSettings m_settings;
    std::shared_ptr<KeyRing> m_keys;
    std::shared_ptr<ExternalCodec> m_codec;
    std::shared_ptr<SchemaMatch> m_match;
    QString m_fault;
    mutable QMutex m_mutex;
    mutable QString m_lastFailure;
    mutable std::atomic_bool m_hasDecrypted = false;
};

} // namespace dlo
