// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/ledgerrecord.h"

#include "brokers/jsonread.h"
#include "brokers/kafka/ledgererrors.h"
#include "base/json/jsonwrite.h"

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

constexpr qint64 ledgerVersion = 1;
constexpr qsizetype longestLedgerReason = 2000;

QByteArray ledgerKey(const QString &cluster, const LogMark &mark)
{
    return cluster.toUtf8() + '/' + mark.log.toUtf8() + '/' + QByteArray::number(mark.partition) + '/'
        + QByteArray::number(mark.offset);
}

//! The cluster and the record that \a key names. Only the exact spelling counts, because compaction compares bytes.
std::optional<std::pair<QString, LogMark>> parseLedgerKey(const QByteArray &key)
{
    QByteArrayList parts = key.split('/');
    if (parts.size() < 4)
        return std::nullopt;
    LogMark mark;
    mark.offset = parts.takeLast().toLongLong();
    mark.partition = parts.takeLast().toInt();
    mark.log = QString::fromUtf8(parts.takeLast());
    const QString cluster = QString::fromUtf8(parts.join('/'));
    if (mark.log.isEmpty() || mark.partition < 0 || mark.offset < 0 || ledgerKey(cluster, mark) != key)
        return std::nullopt;
    return std::pair(cluster, std::move(mark));
}

//! Without what the key says.
Result<LogMark> parseLedgerValue(const QByteArray &value)
{
    const auto unreadable = fail({.kind = ErrorKind::Malformed, .code = ledgererror::unreadable});
    const auto json = jsonread::JsonAnswer::read(value);
    if (!json || !json->root().isObject())
        return unreadable;
    jsonread::JsonMembers members(json->root());
    const qint64 version = members.integer("version").value_or(0);
    if (version > ledgerVersion)
        return fail({.kind = ErrorKind::Malformed, .code = ledgererror::newer});
    const QString state = members.text("state").value_or(QString());
    Handling handling{.state = state == "redriven"_L1 ? HandledState::Redriven : HandledState::Discarded,
                      .who = members.text("who").value_or(QString()),
                      .at = members.integer("atMs").value_or(0),
                      .reason = members.text("reason").value_or(QString())};
    const quint64 stamp = members.text("stamp").value_or(QString()).toULongLong(nullptr, 16);
    if (version != ledgerVersion || !members.wrong().isEmpty() || (state != "redriven"_L1 && state != "discarded"_L1))
        return unreadable;
    return LogMark{.handling = std::move(handling), .stamp = stamp};
}

} // namespace

Record ledgerRecord(const QString &cluster, const LogMark &mark)
{
    Record record{.key = ledgerKey(cluster, mark)};
    const Handling &handling = mark.handling;
    if (handling.state == HandledState::Open)
        return record;
    QByteArray value = R"({"version":)" + QByteArray::number(ledgerVersion);
    jsonwrite::appendMember(value, "state", handling.state == HandledState::Redriven ? u"redriven"_s : u"discarded"_s);
    jsonwrite::appendMember(value, "who", handling.who);
    jsonwrite::appendName(value, "atMs");
    value += QByteArray::number(handling.at);
    jsonwrite::appendMember(value, "reason", handling.reason.left(longestLedgerReason));
    if (mark.stamp != 0)
        jsonwrite::appendMember(value, "stamp", QString::number(mark.stamp, 16));
    value += '}';
    record.value = std::move(value);
    return record;
}

Result<std::optional<LogMark>> readLedgerRecord(const QString &cluster, const Record &record)
{
    auto key = parseLedgerKey(record.key.value_or(QByteArray()));
    if (key ? key->first != cluster : !record.value)
        return std::nullopt;
    auto value = record.value ? parseLedgerValue(*record.value) : LogMark();
    if (!value)
        return fail(value.error());
    if (!key)
        return fail({.kind = ErrorKind::Malformed, .code = ledgererror::unreadable});
    key->second.handling = std::move(value->handling);
    key->second.stamp = value->stamp;
    return std::move(key->second);
}

} // namespace dlo::kafka
