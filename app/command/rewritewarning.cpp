// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/rewritewarning.h"

#include "base/core/job.h"
#include "command/stoponinterrupt.h"
#include "redrive/plan/changescope.h"
#include "views/common/text/decodersentences.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<void> warnOfRewriting(CommandContext *context, Broker *broker, RedrivePlan plan)
{
    auto future
        = onWorker(rewritesUneditedFields, std::move(plan), RepublishRules::of(broker), stopOnInterrupt(context));
    if (co_await future)
        context->out().warn(u"fields-rewritten"_s, sentences::rewriting(std::array{DecoderId::Registry}));
}

} // namespace dlo
