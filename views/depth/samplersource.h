// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthsource.h"

#include <QPointer>

namespace dlo {

class DepthSampler;

//! The samples of this run. Of what came and went it tells by how much the depth went up and down; not what was sent
//! back by whom.
class SamplerSource final : public DepthSource
{
public:
    explicit SamplerSource(DepthSampler &sampler);

    QCoro::Task<Result<std::vector<DepthKey>>> keys() override;
    QCoro::Task<Result<std::vector<DepthCurve>>> curves(QList<DepthKey> keys, EpochMs from, EpochMs to, int mostPoints,
                                                        std::stop_token stop) override;

private:
    QPointer<DepthSampler> m_sampler;
};

} // namespace dlo
