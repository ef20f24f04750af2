// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/storage/database.h"

#include <vector>

namespace dlo {

/*! The stored DLQ indexes of one broker, in a file that all brokers and processes share. It is a cache: a damaged or
    deleted file starts empty, and failures are not reported. Use it on one thread. */
class IndexFile
{
public:
    static constexpr qint64 usualMaxBytes = qint64(64) * 1024 * 1024;
    static constexpr std::chrono::days maxUnused{90};

    struct Row
    {
        QString queue = {};
        QString identity = {}; //!< BrokerIdentity::toString()
        QString settings = {}; //!< that the causes depend on
        QString masks = {}; //!< the rules that their masked texts follow
        EpochMs readAt = 0;
        QByteArray data = {}; //!< DlqTimeline::save()
    };

    [[nodiscard]] static QString beside(const QString &journalFile);
    IndexFile(QString file, QString broker, qint64 maxBytes = usualMaxBytes);

    [[nodiscard]] std::vector<Row> load();
    //! Unless another process has stored a later read. Drops the rows that were used longest ago to make room.
    void save(const Row &row);
    void remove(const QString &queue); //!< empty: all queues of the broker

private:
    //! Runs \a statement, and once more in a new file if this one is damaged. Returns its rows.
    std::vector<QVariantList> run(const QString &statement, const QVariantList &values);
    [[nodiscard]] Result<std::vector<QVariantList>> tryToRun(const QString &statement, const QVariantList &values);

    QString m_file;
    QString m_broker;
    qint64 m_maxBytes;
    Database m_database;
};

} // namespace dlo
