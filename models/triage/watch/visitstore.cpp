// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/visitstore.h"

#include "base/storage/lockedfile.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr int visitsVersion = 1;
constexpr qint64 largestVisitNumber = qint64(1) << 48;

std::optional<qint64> visitNumber(const QJsonValue &value)
{
    const qint64 number = value.toInteger(-1);
    return number >= 0 && number <= largestVisitNumber ? std::optional(number) : std::nullopt;
}

QHash<QString, qint64> numbersFromJson(const QJsonObject &object)
{
    QHash<QString, qint64> numbers;
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (const auto number = visitNumber(member.value()))
            numbers.insert(member.key(), *number);
    }
    return numbers;
}

QJsonObject numbersToJson(const QHash<QString, qint64> &numbers)
{
    QJsonObject object;
    for (const auto &[name, number] : numbers.asKeyValueRange())
        object.insert(name, number);
    return object;
}

std::optional<DepthSnapshot> snapshotFromJson(const QJsonValue &value)
{
    return visitNumber(value["at"_L1]).transform([&value](EpochMs at) {
        DepthSnapshot snapshot{at, numbersFromJson(value["depths"_L1].toObject())};
        if (const QStringList names = value["otherQueues"_L1].toVariant().toStringList();
            value["otherQueues"_L1].isArray())
            snapshot.otherQueues.emplace(names.begin(), names.end());
        return snapshot;
    });
}

QJsonValue snapshotToJson(const std::optional<DepthSnapshot> &snapshot)
{
    if (!snapshot)
        return {};
    QJsonObject object{{u"at"_s, snapshot->at}, {u"depths"_s, numbersToJson(snapshot->depths)}};
    if (snapshot->otherQueues)
        object["otherQueues"_L1] = QJsonArray::fromStringList(snapshot->otherQueues->values());
    return object;
}

//! Nothing if the file is from a newer release.
std::optional<QJsonObject> readVisits(const LockedFile &file)
{
    const auto read = file.readObject();
    const QJsonObject root = read && *read ? (*read)->object() : QJsonObject();
    if (root["version"_L1].toInt() > visitsVersion)
        return std::nullopt;
    return root["connections"_L1].toObject();
}

Result<void> writeVisits(const QString &path, const QHash<QString, Visit> &visits)
{
    LockedFile file(path, "visits"_L1);
    if (auto locked = file.lock(std::chrono::seconds(1)); !locked)
        return locked;
    auto connections = readVisits(file);
    if (!connections)
        return {};
    for (const auto &[id, visit] : visits.asKeyValueRange()) {
        connections->insert(id,
                            QJsonObject{{u"broker"_s, visit.broker},
                                        {u"seen"_s, snapshotToJson(visit.seen)},
                                        {u"baseline"_s, snapshotToJson(visit.baseline)},
                                        {u"followsLongAbsence"_s, visit.followsLongAbsence}});
    }
    return file.write(
        QJsonDocument(QJsonObject{{u"version"_s, visitsVersion}, {u"connections"_s, *connections}}).toJson());
}
} // namespace

VisitStore::VisitStore(QString file)
    : m_file(std::move(file))
{
    const QJsonObject connections = readVisits(LockedFile(m_file, "visits"_L1)).value_or(QJsonObject());
    for (auto member = connections.begin(); member != connections.end(); ++member) {
        const QJsonValue value = member.value();
        m_visits.insert(member.key(),
                        {.broker = value["broker"_L1].toString(),
                         .seen = snapshotFromJson(value["seen"_L1]),
                         .baseline = snapshotFromJson(value["baseline"_L1]),
                         .followsLongAbsence = value["followsLongAbsence"_L1].toBool()});
    }
}

VisitStore::~VisitStore()
{
    if (!m_changed.isEmpty())
        save();
}

std::optional<EpochMs> VisitStore::lastSeenAt() const
{
    std::optional<EpochMs> latest;
    for (const Visit &visit : m_visits) {
        if (visit.seen && visit.seen->at > latest)
            latest = visit.seen->at;
    }
    return latest;
}

void VisitStore::set(const QString &connection, const Visit &visit)
{
    Visit before = std::exchange(m_visits[connection], visit);
    if (before == visit)
        return;
    m_changed.insert(connection, visit);
    if (before.seen && visit.seen && before.seen->at / 60'000 == visit.seen->at / 60'000)
        before.seen->at = visit.seen->at;
    if (before != visit)
        save();
}

void VisitStore::save()
{
    // The next save repeats a failed one. Until then, a start compares with an earlier time, and names that time.
    m_worker.post([file = m_file, visits = m_changed] { std::ignore = writeVisits(file, visits); });
}

} // namespace dlo
