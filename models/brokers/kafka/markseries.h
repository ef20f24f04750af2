// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaledger.h"

namespace dlo::kafka {

/*! Stands in for the ID of a topic that has none. Its name is not enough: it may have been deleted and created again,
    and all Queen brokers and tenants report one cluster ID. So its marks are stored in series, whose LogMark::log is
    the topic's name and the stamp of the first record marked. A series is the topic's own if the topic has the record
    of its lowest mark in some partition. Any other is foreign: it is ignored, but never removed, because it may belong
    to a topic elsewhere. Two users who begin at once give a topic two series. One object for each name. GUI thread. */
class MarkSeries
{
public:
    //! What the names of the series of \a topic begin with.
    [[nodiscard]] static QString prefixOf(const QString &topic);
    //! Empty if \a log is a topic ID.
    [[nodiscard]] static QString topicOf(const QString &log);

    /*! Those of \a all that are the topic's own. A series that it has not met yet costs one record of each partition.
        Call LogWitness::follow() first, and keep this object alive. */
    QCoro::Task<Result<QStringList>> identify(std::shared_ptr<LogWitness> witness, TopicRef topic,
                                              std::vector<OffsetRange> log, QMap<QString, TopicMarks> all);
    //! As far as identify() has found. A series whose records could not be read is neither own nor foreign.
    [[nodiscard]] QStringList own() const { return m_era.expired() ? QStringList() : m_own; }
    [[nodiscard]] bool isForeign(const QString &series) const { return !m_era.expired() && m_foreign.contains(series); }

    //! The series for a new mark of \a record. A new one gets a name that is not among \a taken.
    [[nodiscard]] QString choose(LogWitness &witness, const RecordRef &record, const QStringList &taken);

private:
    void follow(const LogWitness::Era &era);

    LogWitness::Era m_era;
    QStringList m_own; //!< the largest first
    QHash<QString, std::vector<OffsetRange>> m_foreign; //!< with the marks that were compared
    QString m_unconfirmed; //!< for records that may be of an earlier topic, so that they cannot discredit an own series
};

} // namespace dlo::kafka
