// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/clientproperties.h"
#include "fuzzinput.h"

int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const auto config = dlo::kafka::readClientProperties(dlo::fuzz::view(data, size).toByteArray(), QDir::root());
    dlo::fuzz::require(config ? config->url.userInfo().isEmpty() : !config.error().isEmpty());
    return 0;
}
