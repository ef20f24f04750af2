// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/activitymodel.h"

#include "base/core/displaytime.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qint64 previewLimit = qint64(8) * 1024 * 1024;

qint64 previewBytes(const HttpExchange &exchange)
{
    return exchange.sentPreview.size() + exchange.receivedPreview.size();
}

//! A reading that was answered: nothing was changed by it.
bool isQuietReading(const HttpExchange &exchange)
{
    return exchange.verb == "GET" && !exchange.error && exchange.status >= 200 && exchange.status < 300;
}

QString statusText(const HttpExchange &exchange)
{
    if (exchange.status != 0)
        return QString::number(exchange.status);
    return exchange.error && !exchange.error->code.isEmpty() ? exchange.error->code.text() : u"–"_s;
}

} // namespace

ActivityModel::ActivityModel()
{
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        Q_EMIT headerDataChanged(Qt::Horizontal, At, At);
        if (!m_rows.empty())
            Q_EMIT dataChanged(index(0, At), index(rowCount() - 1, At));
    });
}

//! True when it repeats one of the last three rows: a poll takes up to two calls for depths and one for groups.
bool ActivityModel::repeat(const HttpExchange &exchange)
{
    if (!isQuietReading(exchange))
        return false;
    for (int row = rowCount() - 1; row >= std::max(0, rowCount() - 3); --row) {
        auto &known = m_rows[size_t(row)];
        if (!isQuietReading(known.exchange))
            return false;
        if (known.exchange.url != exchange.url || known.exchange.status != exchange.status)
            continue;
        m_previewBytes += previewBytes(exchange) - previewBytes(known.exchange);
        known = {.exchange = exchange, .times = known.times + 1};
        Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
        return true;
    }
    return false;
}

void ActivityModel::add(const HttpExchange &exchange)
{
    if (repeat(exchange))
        return;
    m_previewBytes += previewBytes(exchange);
    int drop = 0;
    while (drop < rowCount() && (rowCount() - drop >= capacity || m_previewBytes > previewLimit))
        m_previewBytes -= previewBytes(m_rows[size_t(drop++)].exchange);
    if (drop > 0) {
        beginRemoveRows({}, 0, drop - 1);
        m_rows.erase(m_rows.begin(), m_rows.begin() + drop);
        endRemoveRows();
    }
    beginInsertRows({}, rowCount(), rowCount());
    m_rows.push_back({.exchange = exchange});
    endInsertRows();
}

void ActivityModel::clear()
{
    beginResetModel();
    m_rows.clear();
    m_previewBytes = 0;
    endResetModel();
}

const HttpExchange *ActivityModel::exchange(int row) const
{
    return row >= 0 && row < rowCount() ? &m_rows[size_t(row)].exchange : nullptr;
}

int ActivityModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int ActivityModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QVariant ActivityModel::data(const QModelIndex &index, int role) const
{
    const HttpExchange *found = index.isValid() ? exchange(index.row()) : nullptr;
    if (found == nullptr)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant::fromValue<Qt::Alignment>((index.column() >= Status ? Qt::AlignRight : Qt::AlignLeft)
                                                  | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    const QLocale locale;
    switch (index.column()) {
    case At:
        return DisplayTime::at(found->startedAt.toMSecsSinceEpoch()).toString(u"HH:mm:ss.zzz"_s);
    case Verb:
        return QString::fromLatin1(found->verb);
    case Url:
        return QString::fromUtf8(found->url.toEncoded(QUrl::RemoveUserInfo));
    case Status:
        return statusText(*found);
    case Times: {
        const int times = m_rows[size_t(index.row())].times;
        return times > 1 ? locale.toString(times) : QString();
    }
    case Elapsed:
        return locale.toString(qlonglong(found->elapsed.count()));
    case Sent:
        return locale.toString(found->sentBytes);
    case Received:
        return locale.toString(found->receivedBytes);
    default:
        return {};
    }
}

QVariant ActivityModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QStringList titles{tr("Time (%1)").arg(DisplayTime::zoneName()),
                             tr("Method"),
                             tr("URL"),
                             tr("Status"),
                             tr("Count"),
                             tr("Duration (ms)"),
                             tr("Sent (bytes)"),
                             tr("Received (bytes)")};
    return section >= 0 && section < ColumnCount ? titles[section] : QVariant();
}

} // namespace dlo
