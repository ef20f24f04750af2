// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topicroles.h"

#include "brokers/kafka/kafkaledger.h"
#include "brokers/kafka/kafkaoptions.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

constexpr QLatin1StringView sourcePlaceholder("{topic}");

QStringList splitPatterns(const QString &text)
{
    return QString(text).replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
}

bool isNamePattern(const QString &pattern)
{
    constexpr int mostWildcards = 3; // each one multiplies the backtracking
    return pattern.count(sourcePlaceholder) <= 1 && pattern.count(u'*') <= mostWildcards
        && isTopicName(QString(pattern).remove(sourcePlaceholder).remove(u'*'));
}

//! Makes each source, and each of its retry stages, point to its DLQ.
void linkToDeadLetterTopics(std::vector<Queue> &queues, const QHash<QString, QString> &stageOf)
{
    QHash<QString, QString> deadLetterTopic;
    for (Queue &queue : queues) {
        for (QString &source : queue.sources)
            source = stageOf.value(source, source);
        queue.sources.removeDuplicates();
        queue.sources.sort();
        for (const QString &source : std::as_const(queue.sources)) {
            if (!deadLetterTopic.contains(source))
                deadLetterTopic.insert(source, queue.name);
        }
    }
    for (Queue &queue : queues) {
        const QString target = deadLetterTopic.value(stageOf.value(queue.name, queue.name));
        if (!target.isEmpty() && target != queue.name)
            queue.policy = RedrivePolicy{.deadLetterQueue = target};
    }
}

} // namespace

TopicRoles::TopicRoles(const QMap<QString, QString> &options)
    : m_deadLetter(compile(options.value(option::deadLetterPatterns, defaultDeadLetterPatterns()), false))
    , m_retry(compile(options.value(option::retryPatterns, defaultRetryPatterns()), true))
    , m_ledger(options.value(ledgerTopicOption))
{ }

bool TopicRoles::arePatterns(const QString &text)
{
    return std::ranges::all_of(splitPatterns(text), isNamePattern);
}

QString TopicRoles::defaultDeadLetterPatterns()
{
    return u"{topic}-dlt {topic}.dlt {topic}_dlt {topic}-dlq {topic}.dlq {topic}_dlq dlq.{topic} dlq-{topic} "
           "{topic}-dead-letter {topic}.dead-letter dead-letter-topic-{topic} error.{topic}.*"_s;
}

QString TopicRoles::defaultRetryPatterns()
{
    return u"{topic}-retry {topic}-retry-* {topic}.retry {topic}.retry.* {topic}_retry {topic}_retry_* "
           "{topic}-delay-* {topic}.delay.* {topic}-backoff* {topic}.backoff*"_s;
}

std::vector<TopicRoles::Pattern> TopicRoles::compile(const QString &text, bool needSources)
{
    std::vector<Pattern> patterns;
    for (QString pattern : splitPatterns(text)) {
        if (!isNamePattern(pattern))
            continue;
        const bool loose = pattern.contains(sourcePlaceholder) && pattern.contains(u'*');
        pattern.replace(u'.', "\\."_L1).replace(u'*', ".*"_L1).replace(sourcePlaceholder, "(.+)"_L1);
        patterns.push_back({QRegularExpression(QRegularExpression::anchoredPattern(pattern),
                                               QRegularExpression::CaseInsensitiveOption),
                            loose || needSources});
    }
    return patterns;
}

std::optional<QString> TopicRoles::sourceByName(const std::vector<Pattern> &patterns, const QString &name,
                                                const QSet<QString> &existing)
{
    std::optional<QString> found;
    for (const auto &[expression, needsSource] : patterns) {
        const auto match = expression.match(name);
        if (match.hasMatch() && existing.contains(match.captured(1)))
            return match.captured(1);
        if (match.hasMatch() && !needsSource)
            found = QString();
    }
    return found;
}

bool TopicRoles::hasRetryName(const QString &topic) const
{
    return std::ranges::any_of(m_retry,
                               [&topic](const Pattern &pattern) { return pattern.expression.match(topic).hasMatch(); });
}

QStringList TopicRoles::possibleSources(const QString &name) const
{
    QStringList sources;
    for (const auto *patterns : {&m_deadLetter, &m_retry}) {
        for (const Pattern &pattern : *patterns) {
            if (const auto match = pattern.expression.match(name); match.hasMatch())
                sources.append(match.captured(1));
        }
    }
    sources.removeDuplicates();
    return sources;
}

bool TopicRoles::isHidden(const TopicInfo &topic) const
{
    const QString &name = topic.topic.name;
    return topic.isInternal || name == m_ledger || name.startsWith("__"_L1) || name == "_schemas"_L1
        || name.startsWith("_confluent"_L1);
}

std::vector<Queue> TopicRoles::classify(const std::vector<TopicInfo> &topics, const HeaderSources &seen) const
{
    std::vector<Queue> queues;
    QSet<QString> existing;
    for (const TopicInfo &topic : topics) {
        if (isHidden(topic))
            continue;
        existing.insert(topic.topic.name);
        queues.push_back({.name = topic.topic.name,
                          .partitions = topic.error ? std::nullopt : std::optional<qint64>(topic.partitions),
                          .type = u"topic"_s});
    }
    std::ranges::sort(queues, {}, &Queue::name);
    QHash<QString, QString> stageOf;
    for (Queue &queue : queues) {
        const auto source = sourceByName(m_deadLetter, queue.name, existing);
        // The records of a retry topic have failure headers too, so its name outranks them.
        if (const auto retried = source ? std::nullopt : sourceByName(m_retry, queue.name, existing)) {
            queue.retriesTo = {*retried};
            queue.isRetryStage = true;
            stageOf.insert(queue.name, *retried);
            continue;
        }
        queue.errorQueue = source.has_value();
        queue.sources = seen.value(queue.name);
        if (source && !source->isEmpty())
            queue.sources += *source;
    }
    linkToDeadLetterTopics(queues, stageOf);
    return queues;
}

} // namespace dlo::kafka
