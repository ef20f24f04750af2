// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/actionpreview.h"
#include "brokers/broker.h"

#include <QPointer>
#include <QSet>

#include <set>

namespace dlo::queen {

//! What only 2.x adds to a preview: reading queues, filters, and payloads that it lists as strings.
class QueenPreview final : public ActionPreview
{
public:
    explicit QueenPreview(Broker *broker);

    QCoro::Task<Result<void>> addPush(PreviewedPush push) override;
    QCoro::Task<Result<void>> addReplay(QString queue) override;
    void addRoute(quint32 row, const Destination &from, const Destination &to) override;
    void addRemoval(const QString & /*queue*/) override { }
    QCoro::Task<Findings> finish(Pace pace) override;

private:
    //! Of a consumer group, or of a queue that reads another.
    struct Filter
    {
        QString owner = {};
        QString condition = {};
        QStringList sources = {}; //!< the queues whose messages it tests
        QSet<QString> names = {}; //!< filter::namesIn()
        Finding::Rows missed = {}; //!< the copies that may not match
    };

    QCoro::Task<> readRouting();
    void addFilter(const QString &owner, const QString &queue, const QString &condition);
    //! The queues that accept messages for \a reader.
    [[nodiscard]] QStringList sourcesOf(const QString &reader) const;

    QPointer<Broker> m_broker;
    bool m_hasRouting;
    bool m_queuesRequested = false;
    bool m_lookupFailed = false;
    QMap<QString, QMap<QString, QString>> m_readers; //!< Queue::readsFrom
    std::set<QString> m_destinations;
    std::vector<Filter> m_filters;
    QSet<QString> m_filteredNames; //!< of all of them
    QHash<quint32, QSet<QString>> m_changedNames; //!< by row, until addRoute()
    Finding::Rows m_quotedPayloads;
};

} // namespace dlo::queen
