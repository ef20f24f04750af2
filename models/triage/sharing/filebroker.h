// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "messages/exchange/lettersreader.h"
#include "redrive/plan/savedfix.h"
#include "triage/sharing/incident.h"

#include <map>

namespace dlo {

class Session;

//! What one pass over a file of messages finds.
struct FileSummary
{
    QString path = {};
    bool isIncident = false;
    Incident incident = {}; //!< of an export, only the head and the link; of other files, nothing
    std::map<std::pair<QString, QString>, qint64> counts = {}; //!< by queue and consumer group
    bool hasHeaders = false;
    bool hasLogRecords = false;
    LettersReader::Ending ending = {};
    std::optional<FileFault> firstProblem = std::nullopt;

    //! An incident file, or anything that can be imported. Blocks, so call it on a worker.
    [[nodiscard]] static std::expected<FileSummary, FileFault> read(const QString &path,
                                                                    const std::atomic_bool &cancelled);
};

//! Lists the messages of a file as a broker would. It changes nothing and makes no request.
class FileBroker final : public Broker
{
    Q_OBJECT
public:
    explicit FileBroker(FileSummary summary);

    //! Null unless \a session shows a file.
    [[nodiscard]] static const FileBroker *of(const Session *session);
    [[nodiscard]] const FileSummary &summary() const { return m_summary; }
    //! A temporary connection for it, with a new ID.
    [[nodiscard]] ConnectionProfile profile() const;

    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_info; }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override;
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    [[nodiscard]] std::shared_ptr<Lease> lease() override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    void close() override { }

private:
    [[nodiscard]] std::map<QString, qint64> countsByQueue() const;

    FileSummary m_summary;
    BrokerInfo m_info;
};

//! The fixes in an incident file, for its own messages. \a file may be null.
[[nodiscard]] std::vector<SavedFix> fixesIn(const FileBroker *file);
//! To the list that \a session shows. For a file, to the broker that it came from; the kind is empty if unknown.
[[nodiscard]] DeepLink linkToList(Session &session);

} // namespace dlo
