// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsconnection.h"

namespace dlo::sqs {

SqsConnection::SqsConnection(Broker *client, std::shared_ptr<SqsLink> opened)
    : link(std::move(opened))
    , catalogue(std::make_shared<SqsCatalogue>(link))
    , info(client)
    , m_client(client)
{ }

std::shared_ptr<SqsSearch> SqsConnection::searchOf(const QString &queue)
{
    auto &search = m_searches[queue];
    if (!search)
        search = std::make_shared<SqsSearch>(link, catalogue, queue, m_client ? m_client->deliveryStore() : nullptr);
    return search;
}

bool SqsConnection::noteId(const QString &queue, const QString &messageId)
{
    constexpr size_t idsKept = 200'000;
    const QString id = queue + u'/' + messageId;
    if (messageId.isEmpty() || m_ids.contains(id))
        return messageId.isEmpty();
    m_ids.insert(id);
    m_idOrder.push_back(id);
    if (m_idOrder.size() > idsKept) {
        m_ids.remove(m_idOrder.front());
        m_idOrder.pop_front();
    }
    return true;
}

//! A message keeps its id when it is dead-lettered, so the id is also known to the queue that it came from.
void SqsConnection::noteIds(const DeadLetter &letter)
{
    noteId(letter.address.queue, letter.messageId);
    noteId(letter.sourceQueue, letter.messageId);
}

} // namespace dlo::sqs
