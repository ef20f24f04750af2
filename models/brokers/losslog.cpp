// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/losslog.h"

#include "base/core/job.h"
#include "brokers/jsonread.h"
#include "base/core/savefile.h"
#include "base/json/jsonwrite.h"

#include <QCryptographicHash>
#include <QDir>
#include <QPointer>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Loss readLoss(const QString &path)
{
    constexpr qint64 maxBytes = 8192;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const auto json = jsonread::JsonAnswer::read(file.read(maxBytes));
    if (!json)
        return {};
    jsonread::JsonMembers members(json->root());
    const QString queue = members.text("queue").value_or(QString());
    const qint64 count = members.count("count").value_or(0);
    const auto isMoved = members.flag("moved");
    if (members.count("version") != 1 || queue.isEmpty() || count == 0 || !isMoved)
        return {};
    return {.kind = *isMoved ? Loss::Kind::Moved : Loss::Kind::Dropped, .queue = queue, .count = count};
}

void writeLoss(const QString &path, const Loss &loss)
{
    QByteArray json = R"({"version":1,"count":)" + QByteArray::number(loss.count);
    jsonwrite::appendMember(json, "queue", loss.queue);
    jsonwrite::appendName(json, "moved");
    json += loss.kind == Loss::Kind::Moved ? "true}" : "false}";
    QDir().mkpath(QFileInfo(path).absolutePath());
    SaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(json) == json.size())
        file.commit();
}

//! Returns what the folder has afterwards.
LossLog::Losses updateLossFiles(const QString &folder, const LossLog::Losses &added, const QStringList &dismissed)
{
    for (const auto &[path, loss] : added.asKeyValueRange())
        writeLoss(path, loss);
    for (const QString &path : dismissed)
        QFile::remove(path);
    LossLog::Losses stored;
    for (const QString &name : QDir(folder).entryList({u"*.json"_s}, QDir::Files))
        stored.insert(folder + name, readLoss(folder + name));
    return stored;
}

} // namespace

LossLog::LossLog(const QString &journalFile, std::shared_ptr<const QString> brokerKey)
    : m_root(QFileInfo(journalFile).absolutePath() + "/losses/"_L1)
    , m_brokerKey(std::move(brokerKey))
{ }

QString LossLog::folder() const
{
    const QByteArray hash = QCryptographicHash::hash(m_brokerKey->toUtf8(), QCryptographicHash::Sha256);
    return m_root + QString::fromLatin1(hash.toHex().left(32)) + u'/';
}

QCoro::Task<> LossLog::load()
{
    return synchronise({});
}

QCoro::Task<> LossLog::add(Loss loss)
{
    if (loss.count <= 0)
        co_return;
    m_unwritten->insert(folder() + QUuid::createUuid().toString(QUuid::Id128) + ".json"_L1, loss);
    co_await load();
}

QCoro::Task<> LossLog::dismiss()
{
    return synchronise(m_losses.keys());
}

QCoro::Task<> LossLog::synchronise(QStringList dismissed)
{
    const QPointer self(this);
    const QString path = folder();
    const auto unwritten = m_unwritten;
    const auto turns = m_turns;
    co_await Turns::enter(turns);
    Losses losses = co_await onWorker(updateLossFiles, path, *unwritten, dismissed);
    for (const QString &file : losses.keys() + dismissed)
        unwritten->remove(file);
    losses.insert(*unwritten);
    if (self) {
        m_losses = losses;
        Q_EMIT changed();
    }
    Turns::leave(turns);
}

} // namespace dlo
