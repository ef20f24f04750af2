// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/codecprocess.h"
#include "payload/decode/decoder.h"
#include "payload/schema/localschema.h"

namespace dlo {

//! How the user has set up the decoders of a queue.
struct ChainSettings
{
    std::vector<DecoderId> steps = {}; //!< outermost first
    CodecCommand codec = {}; //!< for DecoderId::Codec
    LocalSchema schema = {}; //!< for DecoderId::LocalSchema

    [[nodiscard]] bool has(DecoderId id) const { return std::ranges::contains(steps, id); }
    [[nodiscard]] QStringList stepNames() const;
    //! Why they cannot be used; empty if they can.
    [[nodiscard]] QString problem() const;
    [[nodiscard]] QString problemToSave() const; //!< the same, or that the codec's program does not exist

    [[nodiscard]] QByteArray toJson() const;
    //! Nothing: damaged, or of a newer version.
    [[nodiscard]] static std::optional<ChainSettings> fromJson(const QByteArray &json);

    Q_DECLARE_TR_FUNCTIONS(ChainSettings)
};

} // namespace dlo
