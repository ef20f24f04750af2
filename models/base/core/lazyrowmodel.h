// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QAbstractTableModel>
#include <QCache>
#include <QCoroTask>
#include <QPointer>
#include <QSet>

#include <algorithm>
#include <vector>

namespace dlo {

//! A table of keys, whose rows are read in the background when a view asks for them. GUI thread.
template <typename Row>
class LazyRowModel : public QAbstractTableModel
{
public:
    explicit LazyRowModel(QObject *parent)
        : QAbstractTableModel(parent)
    { }

    [[nodiscard]] const QList<qint64> &keys() const { return m_keys; }
    //! Null until dataChanged() announces it. An outdated row is returned while it is read again.
    [[nodiscard]] const Row *rowAt(int row) const
    {
        if (row < 0 || row >= m_keys.size())
            return nullptr;
        const Cached *cached = m_rows.object(m_keys.at(row));
        if (!cached || cached->revision != m_revision) // This only fills the cache, through the event loop.
            const_cast<LazyRowModel *>(this)->request(m_keys.at(row));
        return cached ? &cached->row : nullptr;
    }
    int rowCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : int(m_keys.size()); }

protected:
    //! One row for each key, or none after an error.
    virtual QCoro::Task<std::vector<Row>> read(QList<qint64> keys) = 0;

    [[nodiscard]] const Row *cachedRow(qint64 key) const
    {
        const Cached *cached = m_rows.object(key);
        return cached ? &cached->row : nullptr;
    }
    //! Rows that stay keep their selection, unless very many change.
    void setKeys(const QList<qint64> &keys)
    {
        constexpr qsizetype mostCompared = 20'000;
        const qsizetype same = std::ranges::mismatch(m_keys, keys).in1 - m_keys.begin();
        if (same < m_keys.size() && std::max(m_keys.size(), keys.size()) - same > mostCompared) {
            beginResetModel();
            m_keys = keys;
            return endResetModel();
        }
        if (same < m_keys.size())
            mergeFrom(same, keys);
        insertKeys(m_keys.size(), keys.mid(m_keys.size()));
    }
    void markOutdated()
    {
        ++m_revision;
        announceAll();
    }
    //! When the rows may no longer be shown, or the keys get another meaning.
    void dropRows()
    {
        m_rows.clear();
        m_pending.clear();
        m_validFrom = m_revision + 1;
        markOutdated();
    }
    void announceAll()
    {
        if (!m_keys.isEmpty())
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }

private:
    struct Cached
    {
        Row row;
        quint64 revision = 0;
    };
    static constexpr qsizetype batchSize = 32;
    static constexpr qsizetype mostPending = 512;

    void insertKeys(qsizetype row, const QList<qint64> &keys)
    {
        if (keys.isEmpty())
            return;
        beginInsertRows({}, int(row), int(row + keys.size()) - 1);
        m_keys.insert(row, keys.size(), 0);
        std::ranges::copy(keys, m_keys.begin() + row);
        endInsertRows();
    }
    //! Afterwards m_keys is a prefix of \a keys.
    void mergeFrom(qsizetype row, const QList<qint64> &keys)
    {
        const QSet<qint64> before(m_keys.cbegin() + row, m_keys.cend());
        QSet<qint64> toCome(keys.cbegin() + row, keys.cend());
        while (row < m_keys.size()) {
            qsizetype end = row;
            while (end < keys.size() && !before.contains(keys.at(end)))
                ++end;
            insertKeys(row, keys.mid(row, end - row));
            row = end;
            if (row < keys.size() && keys.at(row) == m_keys.at(row)) {
                toCome.remove(keys.at(row++));
                continue;
            }
            while (end + 1 < m_keys.size() && !toCome.contains(m_keys.at(end + 1)))
                ++end;
            beginRemoveRows({}, int(row), int(end));
            m_keys.remove(row, end - row + 1);
            endRemoveRows();
        }
    }
    void request(qint64 key)
    {
        if (!m_pending.contains(key))
            m_pending.append(key);
        if (m_pending.size() > mostPending) // It has been scrolled past.
            m_pending.removeFirst();
        if (!std::exchange(m_isReading, true))
            QMetaObject::invokeMethod(this, [this] { readPending(); }, Qt::QueuedConnection);
    }
    QCoro::Task<> readPending()
    {
        const QPointer<QObject> self(this);
        while (!m_pending.isEmpty()) {
            const quint64 revision = m_revision;
            const QList<qint64> keys = m_pending.mid(0, batchSize);
            auto rows = co_await read(keys);
            if (!self)
                co_return;
            if (revision < m_validFrom)
                continue;
            m_pending.removeIf([&keys](qint64 key) { return keys.contains(key); });
            for (size_t at = 0; at < rows.size(); ++at)
                m_rows.insert(keys.at(qsizetype(at)), new Cached{std::move(rows[at]), revision});
            if (!rows.empty())
                announceAll();
        }
        m_isReading = false;
    }

    QList<qint64> m_keys;
    QCache<qint64, Cached> m_rows{4 * mostPending};
    QList<qint64> m_pending;
    quint64 m_revision = 0;
    quint64 m_validFrom = 0; //!< the first revision whose rows may be shown
    bool m_isReading = false;
};

} // namespace dlo
