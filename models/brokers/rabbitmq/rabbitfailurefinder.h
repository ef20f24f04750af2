// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/failurefinder.h"
#include "brokers/rabbitmq/rabbitmanagement.h"

namespace dlo::rabbitmq {

//! A restart loses transient copies, also after they have reached a DLQ.
class RabbitFailureFinder final : public FailureFinder
{
public:
    //! \a api is null without the management API.
    RabbitFailureFinder(Broker &broker, std::shared_ptr<RabbitManagement> api);

    [[nodiscard]] bool isVolatile() const override { return true; }
    //! Unknown without the monitoring tag.
    QCoro::Task<Restart> restartSince(const DestinationCopies *copies) override;

private:
    std::shared_ptr<RabbitManagement> m_api;
};

} // namespace dlo::rabbitmq
