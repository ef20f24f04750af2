// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkavalues.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

namespace dlo::kafka {

//! The topics that records of a topic name as their origin.
using HeaderSources = QHash<QString, QStringList>;

//! Tells dead-letter topics, retry topics and their sources apart. Pure; any thread.
class TopicRoles
{
public:
    explicit TopicRoles(const QMap<QString, QString> &options);

    //! Separated by spaces or commas. "{topic}" stands for the source topic, and "*" for any text.
    [[nodiscard]] static bool arePatterns(const QString &text);
    [[nodiscard]] static QString defaultDeadLetterPatterns();
    [[nodiscard]] static QString defaultRetryPatterns();

    //! Internal topics and the shared ledger, which are never listed.
    [[nodiscard]] bool isHidden(const TopicInfo &topic) const;
    [[nodiscard]] bool hasRetryName(const QString &topic) const;
    //! What {topic} stands for in each pattern that \a name matches.
    [[nodiscard]] QStringList possibleSources(const QString &name) const;
    //! Sorted by name, without hidden topics, marks, counts or retention.
    [[nodiscard]] std::vector<Queue> classify(const std::vector<TopicInfo> &topics, const HeaderSources &seen) const;

private:
    struct Pattern
    {
        QRegularExpression expression;
        bool needsSource; //!< too loose to count unless the source topic exists
    };
    [[nodiscard]] static std::vector<Pattern> compile(const QString &text, bool needSources);
    //! Empty: no match. An empty string: a match that names no existing topic.
    [[nodiscard]] static std::optional<QString> sourceByName(const std::vector<Pattern> &patterns, const QString &name,
                                                             const QSet<QString> &existing);

    std::vector<Pattern> m_deadLetter;
    std::vector<Pattern> m_retry;
    QString m_ledger;
};

} // namespace dlo::kafka
