// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/progressbaselines.h"

#include "journal/journalworker.h"
#include "redrive/verification/verification.h"

#include <QDateTime>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo::progressbaselines {

namespace {

QString ownerKey(const Owner &owner)
{
    if (const auto *rest = std::get_if<AfterCanary>(&owner))
        return u"%1/after-canary"_s.arg(rest->run);
    const auto *run = std::get_if<qint64>(&owner);
    return run ? QString::number(*run) : std::get<LetterKey>(owner).toString();
}

Result<void> writeBaselines(JournalFile &file, const QString &owner, EpochMs at,
                            const QMap<QString, QJsonObject> &counters)
{
    const EpochMs oldest = at - std::chrono::milliseconds(trackingPeriod).count();
    auto written = file.query(u"DELETE FROM progress_baselines WHERE at<?"_s, {oldest}).result();
    for (const auto &[queue, values] : counters.asKeyValueRange()) {
        const QByteArray json = QJsonDocument(values).toJson(QJsonDocument::Compact);
        if (written)
            written
                = file.query(u"INSERT OR REPLACE INTO progress_baselines VALUES (?,?,?,?)"_s, {owner, queue, at, json})
                      .result();
    }
    return written;
}

QString receiptsKey(const Owner &owner)
{
    return ownerKey(owner) + ProgressHistory::receiptsMember;
}

Result<void> writeReceipts(JournalFile &file, const Owner &owner, EpochMs at,
                           const QMap<QString, QMap<QString, qint64>> &receipts)
{
    QMap<QString, QJsonObject> queues;
    for (const auto &[queue, offsets] : receipts.asKeyValueRange()) {
        for (const auto &[partition, offset] : offsets.asKeyValueRange())
            queues[queue].insert(partition, offset);
    }
    return writeBaselines(file, receiptsKey(owner), at, queues);
}

} // namespace

bool areNeeded(Broker &broker)
{
    const auto reader = broker.progressReader();
    return reader && reader->needsBaseline();
}

QCoro::Task<> record(QPointer<Broker> broker, QPointer<Journal> journal, Owner owner,
                     std::vector<DestinationCopies> planned)
{
    if (!broker || !areNeeded(*broker))
        co_return;
    const auto reader = broker->progressReader();
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    QMap<QString, QJsonObject> counters;
    for (const DestinationCopies &copies : planned) {
        if (copies.queue.isEmpty())
            continue;
        if (const QJsonObject values = co_await reader->baseline(copies, now); !values.isEmpty())
            counters.insert(copies.queue, values);
    }
    if (!counters.isEmpty())
        std::ignore
            = co_await callJournal<JournalAccess::Write>(journal, writeBaselines, ownerKey(owner), now, counters);
}

QCoro::Task<> recordReceipts(QPointer<Broker> broker, QPointer<Journal> journal, Owner owner, EpochMs since)
{
    if (!broker || !areNeeded(*broker))
        co_return;
    const auto receipts = broker->progressReader()->receiptsSince(since);
    if (!receipts.isEmpty())
        std::ignore = co_await callJournal<JournalAccess::Write>(journal, writeReceipts, owner,
                                                                 QDateTime::currentMSecsSinceEpoch(), receipts);
}

Result<QJsonObject> read(JournalFile &file, const Owner &owner, const DestinationCopies &copies)
{
    auto row = file.query(
        u"SELECT counters FROM progress_baselines WHERE owner=? AND queue=? AND at<=? ORDER BY at DESC LIMIT 1"_s,
        {ownerKey(owner), copies.queue, copies.firstSentAt});
    const QByteArray json = row.next() ? row.value(0).toByteArray() : QByteArray();
    auto baseline = row.result(QJsonDocument::fromJson(json).object());
    if (const auto *run = std::get_if<qint64>(&owner); run && baseline && !baseline->isEmpty()) {
        auto later
            = file.query(u"SELECT counters FROM progress_baselines WHERE owner=? AND queue=? ORDER BY at LIMIT 1"_s,
                         {ownerKey(AfterCanary{*run}), copies.queue});
        if (later.next())
            baseline->insert(u"afterCanary", QJsonDocument::fromJson(later.value(0).toByteArray()).object());
    }
    auto receipts = file.query(
        u"SELECT counters FROM progress_baselines WHERE owner=? AND queue=? AND at>=? ORDER BY at LIMIT 1"_s,
        {receiptsKey(owner), copies.queue, copies.lastSentAt});
    if (baseline && receipts.next())
        baseline->insert(ProgressHistory::receiptsMember,
                         QJsonDocument::fromJson(receipts.value(0).toByteArray()).object());
    return baseline;
}

} // namespace dlo::progressbaselines
