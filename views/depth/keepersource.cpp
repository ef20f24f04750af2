// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/keepersource.h"

#include "depth/depthkeeper.h"

namespace dlo {

namespace {

template <typename T>
QCoro::Task<Result<T>> gone()
{
    co_return std::unexpected(Error{.kind = ErrorKind::Cancelled});
}

} // namespace

KeeperSource::KeeperSource(DepthKeeper &keeper, const QString &broker)
    : m_keeper(&keeper)
    , m_broker(broker)
{ }

QCoro::Task<Result<std::vector<DepthKey>>> KeeperSource::keys()
{
    return m_keeper ? m_keeper->keys(m_broker) : gone<std::vector<DepthKey>>();
}

QCoro::Task<Result<std::vector<DepthCurve>>> KeeperSource::curves(QList<DepthKey> keys, EpochMs from, EpochMs to,
                                                                  int mostPoints, std::stop_token stop)
{
    return m_keeper ? m_keeper->curves(m_broker, std::move(keys), from, to, mostPoints, std::move(stop))
                    : gone<std::vector<DepthCurve>>();
}

} // namespace dlo
