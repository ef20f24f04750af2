// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthsource.h"

#include <QPointer>

namespace dlo {

class DepthKeeper;

//! The kept history of one broker.
class KeeperSource final : public DepthSource
{
public:
    KeeperSource(DepthKeeper &keeper, const QString &broker);

    QCoro::Task<Result<std::vector<DepthKey>>> keys() override;
    QCoro::Task<Result<std::vector<DepthCurve>>> curves(QList<DepthKey> keys, EpochMs from, EpochMs to, int mostPoints,
                                                        std::stop_token stop) override;

private:
    QPointer<DepthKeeper> m_keeper;
    QString m_broker;
};

} // namespace dlo
