// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/lettersimport.h"

#include "plan/planhead.h"
#include "plan/planletters.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isPlan(const QString &name)
{
    QFile file(name);
    constexpr qsizetype enough = 100;
    return file.open(QIODevice::ReadOnly) && file.size() >= enough && planhead::begins(file.read(enough));
}

PlanHead headOf(const LettersHead &letters)
{
    return {.program = letters.program,
            .madeAt = letters.exportedAt,
            .source = letters.source,
            .action = RedriveAction::Push};
}

} // namespace

std::expected<ImportedLetters, PlanFault> importLetters(const PlanOpening &what, const std::stop_token &stop,
                                                        std::atomic<qint64> *done)
{
    PlanLetters letters(what);
    if (auto fault = letters.open(u"letters-other"_s, false))
        return std::unexpected(*std::move(fault));
    LettersReader reader(letters.file(), what.longestLine);
    const auto head = reader.begin();
    if (!head)
        return std::unexpected(isPlan(what.file) ? planFault(ErrorKind::Malformed, u"plan-file"_s)
                                                 : PlanFault{.error = head.error()});
    std::optional<LineProblem> firstProblem;
    while (auto item = reader.next()) {
        if (stop.stop_requested())
            return std::unexpected(planFault(ErrorKind::Cancelled, u"stopped"_s));
        if (const auto *problem = std::get_if<LineProblem>(&*item)) {
            firstProblem = firstProblem.value_or(*problem);
            continue;
        }
        auto &read = std::get<ReadLetter>(*item);
        if (done)
            *done = read.offset + read.size;
        if (auto fault = letters.add(std::move(read)))
            return std::unexpected(*std::move(fault));
    }
    if (reader.error())
        return std::unexpected(PlanFault{.error = *reader.error()});
    return letters.finish(headOf(*head)).transform([&](SavedPlan plan) {
        return ImportedLetters{std::move(plan), reader.ending(), firstProblem};
    });
}

} // namespace dlo
