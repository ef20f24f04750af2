// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deptharchive.h"
#include "monitoring/depth/failuretimeline.h"

#include <QMap>

namespace dlo {

/*! Fills the gaps between the samples of one broker: from the broker's archive, else from failure times. It never
    replaces a sample, and nothing of it is stored. Used on the thread of its DepthHistory. */
class DepthBackfill
{
public:
    //! Replaces earlier archive samples of the same time.
    void addArchive(const PastDepths &depths);
    //! Replaces the histories of \a queue. The keys of \a byGroup are consumer groups, or empty for the whole queue.
    void setFailures(const QString &queue, const QMap<QString, SharedFailureHistory> &byGroup);

    [[nodiscard]] std::vector<DepthKey> keys() const;
    [[nodiscard]] bool contains(const DepthKey &key) const;
    //! \a observed includes the nearest point on each side of \a grid, if there is one.
    [[nodiscard]] KeptPoints filled(const DepthKey &key, KeptPoints observed, const DepthGrid &grid) const;

private:
    PastDepths m_archive;
    std::map<DepthKey, FailureTimeline> m_failures;
};

} // namespace dlo
