// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/storedpayloads.h"

#include "brokers/broker.h"

namespace dlo {

StoredPayloads *StoredPayloads::of(Broker *broker)
{
    return dynamic_cast<StoredPayloads *>(broker);
}

QCoro::Task<> StoredPayloads::removeLeftovers(Broker *broker)
{
    if (StoredPayloads *source = of(broker))
        std::ignore = co_await source->readStored({});
}

} // namespace dlo
