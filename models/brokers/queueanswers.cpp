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
