// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/deliverystore.h"

#include "base/core/job.h"
#include "brokers/jsonread.h"
#include "base/core/savefile.h"

#include <QCryptographicHash>
#include <QDir>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Result<DeliveryRecord> readDeliveryFile(const QString &path)
{
    constexpr qint64 maxBytes = 4096;
    const auto unreadable = fail({.kind = ErrorKind::Unavailable,
                                  .code = DeliveryStore::unreadableCode,
                                  .serverText = QDir::toNativeSeparators(path),
                                  .component = Component::Settings});
    QFile file(path);
    if (!file.exists())
        return {};
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return unreadable;
    const auto json = jsonread::JsonAnswer::read(file.read(maxBytes));
    if (!json || !file.atEnd())
        return unreadable;
    jsonread::JsonMembers members(json->root());
    const auto deliveries = members.count("deliveries");
    const auto savedAt = members.count("savedAtMs");
    const auto isInStatistics = members.flag("inStatistics");
    const auto hasRenewalFailed = members.flag("renewalFailed");
    if (members.count("version") != 1 || !deliveries || !savedAt || !isInStatistics || !hasRenewalFailed)
        return unreadable;
    return DeliveryRecord{.deliveries = int(std::min<qint64>(*deliveries, std::numeric_limits<int>::max())),
                          .savedAt = *savedAt,
                          .isInStatistics = *isInStatistics,
                          .hasRenewalFailed = *hasRenewalFailed};
}

Result<void> writeDeliveryFile(const QString &path, const DeliveryRecord &record)
{
    const auto flag = [](bool value) { return value ? u"true"_s : u"false"_s; };
    const QByteArray json = uR"({"version":1,"deliveries":%1,"savedAtMs":%2,"inStatistics":%3,"renewalFailed":%4})"_s
                                .arg(QString::number(record.deliveries), QString::number(record.savedAt),
                                     flag(record.isInStatistics), flag(record.hasRenewalFailed))
                                .toUtf8();
    QDir().mkpath(QFileInfo(path).absolutePath());
    SaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(json) == json.size() && file.commit())
        return {};
    return fail({.kind = ErrorKind::Unavailable,
                 .code = u"deliveries-not-saved"_s,
                 .serverText = u"%1: %2"_s.arg(QDir::toNativeSeparators(path), file.errorString()),
                 .component = Component::Settings});
}

} // namespace

DeliveryStore::DeliveryStore(const QString &journalFile, std::shared_ptr<const QString> brokerKey)
    : m_folder(QFileInfo(journalFile).absolutePath() + "/deliveries/"_L1)
    , m_brokerKey(std::move(brokerKey))
    , m_lossLog(journalFile, m_brokerKey)
{ }

QString DeliveryStore::pathOf(const QString &queue) const
{
    const QString key = *m_brokerKey + u'\n' + queue;
    const QByteArray hash = QCryptographicHash::hash(key.toUtf8(), QCryptographicHash::Sha256);
    return m_folder + QString::fromLatin1(hash.toHex().left(32)) + ".json"_L1;
}

QCoro::Task<Result<DeliveryRecord>> DeliveryStore::load(QString queue) const
{
    const QString path = pathOf(queue);
    const auto turns = m_turns;
    co_await Turns::enter(turns);
    auto record = co_await onWorker([path] { return readDeliveryFile(path); });
    Turns::leave(turns);
    co_return record;
}

QCoro::Task<Result<void>> DeliveryStore::save(QString queue, DeliveryRecord record) const
{
    const QString path = pathOf(queue);
    const auto turns = m_turns;
    co_await Turns::enter(turns);
    auto written = co_await onWorker([path, record] { return writeDeliveryFile(path, record); });
    Turns::leave(turns);
    co_return written;
}

} // namespace dlo
