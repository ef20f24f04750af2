// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Fails if librdkafka was built without a feature that brokers commonly need.

#include <librdkafka/rdkafka.h>

#include <array>
#include <cstdio>

int main()
{
    int missing = 0;
    rd_kafka_conf_t *configuration = rd_kafka_conf_new();
    for (const char *feature :
         {"ssl", "sasl", "sasl_plain", "sasl_scram", "sasl_oauthbearer", "gzip", "snappy", "lz4", "zstd"}) {
        std::array<char, 512> reason{};
        if (rd_kafka_conf_set(configuration, "builtin.features", feature, reason.data(), reason.size())
            != RD_KAFKA_CONF_OK) {
            std::printf("librdkafka lacks %s: %s\n", feature, reason.data());
            ++missing;
        }
    }
    rd_kafka_conf_destroy(configuration);
    return missing;
}
