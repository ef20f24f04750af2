// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failurereader.h"

#include "base/core/job.h"
#include "brokers/broker.h"

#include <QPointer>

#include <algorithm>

namespace dlo {

namespace {

struct AnnotatedLetters
{
    std::vector<DeadLetter> letters = {};
    QStringList statedSources = {}; //!< one for each letter
};

//! Searches only a few kilobytes on this thread; more than that is left to the worker.
bool needsWorker(const FailureRules &rules, const std::vector<DeadLetter> &letters)
{
    constexpr qsizetype costOfLetter = 256;
    qsizetype budget = qsizetype(64) * 1024;
    return std::ranges::any_of(letters, [&](const DeadLetter &letter) {
        if (!FailureRules::needsAnnotation(letter))
            return false;
        budget -= costOfLetter + letter.payload.size();
        return budget < 0 || rules.mayAnnotate(letter);
    });
}

//! Empty for a queue that can only be named by its full address, such as one in another account.
QString localQueueName(const Broker &broker, const QString &stated)
{
    const QString name = broker.canonicalName(stated).value_or(QString());
    return name.startsWith(u"arn:") || name.contains(u"://") ? QString() : name;
}

//! A message cannot override the broker's source queue, or name a queue outside this connection.
void takeStatedSources(const Broker &broker, AnnotatedLetters &annotated)
{
    QHash<QString, QString> names;
    qsizetype index = 0;
    for (DeadLetter &letter : annotated.letters) {
        const QString &stated = annotated.statedSources.at(index++);
        if (stated.isEmpty() || !letter.sourceQueue.isEmpty())
            continue;
        auto name = names.constFind(stated);
        if (name == names.cend())
            name = names.insert(stated, localQueueName(broker, stated));
        if (*name != letter.address.queue)
            letter.sourceQueue = *name;
    }
}

class FailureReader final : public LetterReader
{
public:
    FailureReader(std::shared_ptr<LetterReader> reader, const Broker *broker)
        : m_reader(std::move(reader))
        , m_broker(broker)
        , m_rules(broker->failureRules())
    { }

private:
    QCoro::Task<Result<LetterPage>> fetch() override
    {
        auto page = co_await m_reader->next();
        if (!page || !needsWorker(m_rules, page->letters))
            co_return page;
        auto annotated = co_await onWorker([rules = m_rules, letters = std::move(page->letters)] mutable {
            AnnotatedLetters result{.letters = std::move(letters)};
            for (DeadLetter &letter : result.letters)
                result.statedSources.append(rules.annotate(letter));
            return result;
        });
        if (!m_broker)
            co_return fail({.kind = ErrorKind::Cancelled});
        takeStatedSources(*m_broker, annotated);
        page->letters = std::move(annotated.letters);
        co_return page;
    }

    std::shared_ptr<LetterReader> m_reader;
    QPointer<const Broker> m_broker;
    FailureRules m_rules;
};

} // namespace

std::shared_ptr<LetterReader> withFailureReasons(std::shared_ptr<LetterReader> reader, const Broker *broker)
{
    return std::make_shared<FailureReader>(std::move(reader), broker);
}

} // namespace dlo
