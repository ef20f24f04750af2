// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/diagnose/batchadvice.h"

#include "command/filterargument.h"
#include "messages/groups/searchline.h"

#include <QSet>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The messages with the same error as \a cause whose JSON is broken. They have a cause of their own.
std::vector<LetterEntry> brokenJsonOfBatch(const DiagnosisReport &report, const DiagnosisReport::Cause &cause)
{
    const auto failureOf
        = [](const LetterEntry &entry) { return QStringList{entry.queue(), entry.failedGroup(), entry.error()}; };
    QSet<QStringList> failures;
    for (const LetterEntry &entry : cause.letters)
        failures += failureOf(entry);
    std::vector<LetterEntry> broken;
    for (const DiagnosisReport::Cause &other : report.causes()) {
        if (other.text.startsWith(u"Invalid JSON"))
            std::ranges::copy_if(other.letters, std::back_inserter(broken),
                                 [&](const LetterEntry &entry) { return failures.contains(failureOf(entry)); });
    }
    return broken;
}

//! Empty if a command line would be too long.
QString clauseOfIds(QStringList ids)
{
    constexpr qsizetype mostNamed = 100;
    if (ids.size() > mostNamed)
        return {};
    std::ranges::transform(ids, ids.begin(), searchline::quoted);
    return u"id: in (%1)"_s.arg(ids.join(", "_L1));
}

} // namespace

QString rowIdsOf(const std::vector<LetterEntry> &letters)
{
    constexpr std::size_t mostNamed = 10;
    QStringList ids;
    for (std::size_t row = 0; row < std::min(letters.size(), mostNamed); ++row)
        ids += letters[row].rowId();
    if (letters.size() > mostNamed)
        ids += u"and %1 more"_s.arg(letters.size() - mostNamed);
    return ids.join(", "_L1);
}

QString adviceOnIntactJson(const DiagnosisReport &report, const DiagnosisReport::Cause &cause,
                           const Diagnosis &diagnosis)
{
    if (diagnosis.syntax.verdict != jsonmend::Inspection::Verdict::Valid
        || !std::ranges::contains(diagnosis.error.violations, Violation::Rule::Syntax, &Violation::rule))
        return {};
    const auto broken = brokenJsonOfBatch(report, cause);
    return broken.empty()
        ? u"The JSON is intact. The error is about another message of a batch, or about another document, such as a response."_s
        : u"The JSON is intact. Probably a failed batch, since broken JSON has the same error: %1"_s.arg(
              rowIdsOf(broken));
}

QStringList selectionsOfBatch(const DiagnosisReport::Cause &cause, const QString &filter,
                              const std::vector<Diagnosis::Verdict> &verdicts)
{
    using enum Diagnosis::Verdict;
    constexpr qsizetype fewIds = 20;
    static constexpr std::array labels{std::pair(LooksValid, "look valid"_L1), std::pair(Unclear, "are untested"_L1),
                                       std::pair(Blamed, "are at fault"_L1)};
    QStringList lines;
    for (const auto &[verdict, label] : labels) {
        QStringList ids;
        QStringList others;
        for (std::size_t row = 0; row < verdicts.size(); ++row)
            (verdicts[row] == verdict ? ids : others) += cause.letters[row].rowId();
        if (ids.isEmpty() || others.isEmpty())
            continue;
        // An exclusion also matches later messages, and those at fault may be selected in order to delete them.
        const bool excludes = verdict != Blamed && ids.size() > fewIds && others.size() < ids.size();
        const QString clause = clauseOfIds(excludes ? others : ids);
        lines += u"Only those that %1: %2"_s.arg(
            label,
            clause.isEmpty()
                ? u"too many to list; --json has each rowId."_s
                : filterArgument(searchline::narrowed(filter, {}, excludes ? QString(u"not "_s + clause) : clause)));
    }
    return lines;
}

} // namespace dlo
