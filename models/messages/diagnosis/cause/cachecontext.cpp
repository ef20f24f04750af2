// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/cachecontext.h"

#include "messages/diagnosis/queueexpectations.h"

#include <atomic>

namespace dlo {

namespace {

std::atomic<quint64> decoderGeneration = 0;

} // namespace

RowCache<FailureCause>::Context cacheContextOf(const MessageDecoder &decoder, CacheInput input)
{
    const MessageDecoder::Settings &settings = decoder.settings();
    const bool isCompared = settings.expectations && input == CacheInput::HealthyMessages;
    return {isCompared ? settings.expectations->revision() + 1 : 0, decoderGeneration,
            quintptr(settings.decoders.get()), (settings.schemas ? 1U : 0U) | (settings.failures ? 2U : 0U)};
}

void forgetCauses()
{
    ++decoderGeneration;
}

} // namespace dlo
