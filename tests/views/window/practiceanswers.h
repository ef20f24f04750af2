// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueanswers.h"

namespace dlo::test {

//! The options of a connection whose owner has said that both groups of the practice queue "orders" tolerate repeats.
inline QMap<QString, QString> practiceAnswers()
{
    QueueAnswers answers;
    for (const char *group : {"audit", "billing"})
        answers.add({QStringLiteral("orders"), Question::ToleratesRepeats, QString::fromLatin1(group)});
    QMap<QString, QString> options;
    answers.writeTo(options);
    return options;
}

} // namespace dlo::test
