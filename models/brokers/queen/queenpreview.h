// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/actionpreview.h"
#include "brokers/broker.h"

#include <QPointer>

#include <set>

namespace dlo::queen {

//! What only 2.x adds to a preview: reading queues, filters, and payloads that it lists as strings.
class QueenPreview final : public ActionPreview
{
public:
    explicit QueenPreview(Broker *broker);

    QCoro::Task<Result<void>> addPush(PreviewedPush push) override;
    QCoro::Task<Result<void>> addReplay(QString queue) override;
    void addEdit(const QString &queue) override { m_edited.insert(queue); }
    void addRemoval(const QString & /*queue*/) override { }
    QCoro::Task<Findings> finish(Pace pace) override;

private:
    //! The queues that accept messages for \a reader.
    [[nodiscard]] QStringList sourcesOf(const QString &reader) const;
    //! Whether a message that met \a filter of \a queue may not meet it as a copy.
    [[nodiscard]] bool mayMiss(const QString &queue, const QString &filter) const;

    QPointer<Broker> m_broker;
    bool m_hasRouting;
    bool m_queuesRequested = false;
    bool m_lookupFailed = false;
    QMap<QString, QMap<QString, QString>> m_readers; //!< Queue::readsFrom
    std::set<QString> m_destinations;
    std::set<QString> m_edited;
    Finding::Rows m_quotedPayloads;
};

} // namespace dlo::queen
