// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>

namespace dlo {

class DepthArchive;
class DepthKeeper;
class DepthSampler;

/*! Decides when a DepthArchive is read, because its requests may be billed: once for each queue, and again for the
    time of an outage. After a refusal it is not read again. One object for each connect. GUI thread. */
class ArchiveLoader final : public QObject
{
public:
    //! \a archive must stay valid for as long as \a parent exists.
    ArchiveLoader(DepthArchive &archive, DepthKeeper &keeper, QString broker, QObject *parent);

    void update(const DepthSampler &sampler); //!< call it after each poll

private:
    struct QueueState
    {
        EpochMs sampledAt = 0;
        EpochMs nextLoad = 0;
        std::optional<EpochMs> missingSince = 0;
    };
    QCoro::Task<> load(QStringList queues, EpochMs now);

    DepthArchive &m_archive;
    DepthKeeper &m_keeper;
    QString m_broker;
    QHash<QString, QueueState> m_queues;
    EpochMs m_polledAt = 0;
    EpochMs m_pausedUntil = 0;
    int m_failures = 0;
    bool m_isLoading = false;
};

} // namespace dlo
