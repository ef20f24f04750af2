// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <memory>

namespace dlo::kafka {

class KafkaConnection;

/*! For Broker::depth(): the open records of each topic, in order. Offsets say nothing about transaction markers and
    gaps, so each call has the DepthReader read what is new. Without one, it reads a bounded part itself. Offsets that
    were not read count as records. */
QCoro::Task<std::vector<Result<DepthReading>>> openDepths(std::shared_ptr<KafkaConnection> connection,
                                                          QStringList topics);

} // namespace dlo::kafka
