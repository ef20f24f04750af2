// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failureformats.h"

// The frameworks whose description needs code of its own, and what descriptions are written with.
namespace dlo::failures {

[[nodiscard]] Format easyNetQ();
[[nodiscard]] Format wolverine();
[[nodiscard]] std::vector<Format> karafka();
[[nodiscard]] std::vector<Format> laravel();
[[nodiscard]] std::vector<Format> symfonyMessenger();

[[nodiscard]] inline Source inHeader(const char *name, Source::Decode decode = Source::Decode::Text)
{
    return {.header = QString::fromLatin1(name), .decode = decode};
}

[[nodiscard]] inline Source inJsonHeader(const char *name, const char *pointer,
                                         Source::Decode decode = Source::Decode::Text)
{
    return {.header = QString::fromLatin1(name), .pointer = QString::fromLatin1(pointer), .decode = decode};
}

[[nodiscard]] inline Source inBody(const char *pointer, Source::Decode decode = Source::Decode::Text)
{
    return {.pointer = QString::fromLatin1(pointer), .decode = decode};
}

} // namespace dlo::failures
