// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"

#include <array>
#include <set>

namespace dlo {

//! The questions about a connection's queues that their owners have answered with yes. A value; any thread.
class QueueAnswers
{
public:
    struct Answer
    {
        QString queue = {};
        Question question = Question::None;
        QString subject = {}; //!< the consumer group, for ToleratesRepeats

        [[nodiscard]] QString text() const; //!< as a translated statement, without the queue
        auto operator<=>(const Answer &) const = default;
    };

    static constexpr std::array questions{Question::ToleratesRepeats, Question::IndependentEvents,
                                          Question::IgnoresRoutingKey, Question::AcceptsPlainText};
    //! As it is stored, and as the option of `mark`.
    [[nodiscard]] static QLatin1StringView nameOf(Question question);
    //! The answers that make \a finding harmless; none if it has no question.
    [[nodiscard]] static std::vector<Answer> neededFor(const Finding &finding);

    void add(Answer answer) { m_all.insert(std::move(answer)); }
    void addFor(const Finding &finding);
    void remove(const Answer &answer) { m_all.erase(answer); }
    [[nodiscard]] bool cover(const Finding &finding) const;
    [[nodiscard]] const std::set<Answer> &all() const { return m_all; }

    bool operator==(const QueueAnswers &) const = default;

private:
    std::set<Answer> m_all;
};

} // namespace dlo
