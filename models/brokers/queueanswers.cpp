// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queueanswers.h"

#include "brokers/brokerregistry.h"

#include <QCoreApplication>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QString QueueAnswers::Answer::text() const
{
    switch (question) {
    case Question::ToleratesRepeats:
        return QCoreApplication::translate("Finding", "Consumer group “%1” tolerates repeats")
            .arg(groupDisplayName(subject));
    case Question::IndependentEvents:
        return QCoreApplication::translate("Finding", "Its events are independent, so their order does not matter");
    case Question::IgnoresRoutingKey:
        return QCoreApplication::translate("Finding", "Its consumers ignore the routing key");
    case Question::AcceptsPlainText:
        return QCoreApplication::translate("Finding", "It may store decrypted payloads");
    case Question::None:
        break;
    }
    return {};
}

QLatin1StringView QueueAnswers::nameOf(Question question)
{
    constexpr std::array names{""_L1, "tolerates-repeats"_L1, "independent-events"_L1, "ignores-routing-key"_L1,
                               "accepts-plain-text"_L1};
    return names[std::size_t(question)];
}

std::vector<QueueAnswers::Answer> QueueAnswers::neededFor(const Finding &finding)
{
    const Question question = finding.type().question;
    std::vector<Answer> needed;
    if (question == Question::None || finding.queue().isEmpty())
        return needed;
    const QStringList subjects = question == Question::ToleratesRepeats ? finding.subjects() : QStringList{QString()};
    std::ranges::transform(subjects, std::back_inserter(needed),
                           [&](const QString &subject) { return Answer{finding.queue(), question, subject}; });
    return needed;
}

// One answer a line: question, queue and subject, separated by tabs. The names are percent-encoded.
QueueAnswers QueueAnswers::of(const QMap<QString, QString> &options)
{
    QueueAnswers answers;
    for (const QString &line : options.value(queueAnswersOption).split(u'\n')) {
        const QStringList fields = line.split(u'\t');
        const auto name = [&fields](qsizetype at) { return QUrl::fromPercentEncoding(fields.value(at).toUtf8()); };
        for (const Question question : questions) {
            if (fields.constFirst() == nameOf(question) && !name(1).isEmpty())
                answers.add({name(1), question, name(2)});
        }
    }
    return answers;
}

void QueueAnswers::writeTo(QMap<QString, QString> &options) const
{
    const auto field = [](const QString &name) { return u'\t' + QString::fromLatin1(QUrl::toPercentEncoding(name)); };
    QStringList lines;
    for (const Answer &answer : m_all)
        lines += nameOf(answer.question) + field(answer.queue) + field(answer.subject);
    if (lines.isEmpty())
        options.remove(queueAnswersOption);
    else
        options.insert(queueAnswersOption, lines.join(u'\n'));
}

void QueueAnswers::addFor(const Finding &finding)
{
    for (Answer &answer : neededFor(finding))
        add(std::move(answer));
}

bool QueueAnswers::cover(const Finding &finding) const
{
    const std::vector<Answer> needed = neededFor(finding);
    return !needed.empty() && std::ranges::all_of(needed, [this](const Answer &each) { return m_all.contains(each); });
}

} // namespace dlo
