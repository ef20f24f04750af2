// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"
#include "messages/names/messagenamer.h"
#include "redrive/redriveplan.h"
#include "journal/redriveresult.h"
#include "redrive/preflight/preflightreport.h"

#include <optional>
#include <vector>

namespace dlo {

class CommandContext;
class PlanCheck;

//! What is said of a plan that is carried out: a line for each letter, once, and a sum that adds up.
class PlanReport
{
public:
    PlanReport(CommandContext &context, qsizetype letters);

    //! Before the first row(). Later messages than the first namedInAdvance are named only if that is quick.
    QCoro::Task<> loadNames(const Broker *broker, PlannedLetters letters);
    static constexpr size_t namedInAdvance = 10'000;
    //! Where a letter stands; told when it has come to its end and was not told before.
    void row(qsizetype index, const LetterEntry &letter, const RedriveRow &row, bool isDryRun = false);
    //! A row for each message that \a check leaves out, numbered after the others. sum() and result() count them.
    void leftOut(const PlanCheck &check);
    void reopen(qsizetype index, const LetterKey &copy); //!< the run sends that row again, as its failed \a copy
    void omitDoneRows() { m_omitsDone = true; } //!< unless there is more to say of them
    //! As text: destinations, sample diffs, and the messages that would not be done.
    void preview(const PreflightReport &report);
    [[nodiscard]] static QString progressText(const RedriveCounts &counts, double perSecond,
                                              std::optional<std::chrono::seconds> left);
    //! How many of how many, on standard error, unless a ProgressLine shows it.
    void progress(qint64 run, const RedriveCounts &counts, double perSecond, std::optional<std::chrono::seconds> left);
    //! \a run: of the journal; none for one that only tries.
    void sum(std::optional<qint64> run, const RedriveCounts &counts, HaltReason halt,
             const QMap<QString, qsizetype> &alsoRemoved = {}, const PreflightReport *preflight = nullptr);
    //! The exit code; says why it stopped by itself, when it did (\a halt, see RedriveRunner). \a why replaces the text
    //! of \a error. Only a run that \a isResumable is called paused.
    [[nodiscard]] ExitCode result(const RedriveCounts &counts, HaltReason halt, const std::optional<Error> &error,
                                  QString why = {}, bool isResumable = false);

private:
    [[nodiscard]] RedriveCounts withLeftOut(RedriveCounts counts) const;
    [[nodiscard]] MessageName nameOf(const LetterEntry &letter, const LetterKey &key) const;
    void print(qsizetype index, const LetterEntry &letter, const RedriveRow &row, bool isDryRun);

    QMap<qsizetype, std::pair<LetterEntry, RedriveRow>>
        m_deferred; //!< may still become Done; otherwise sum() prints them
    CommandOutput &m_out;
    size_t m_section; //!< of m_out
    QString m_connectionOptions; //!< for the commands that it suggests
    MessageNamer m_namer;
    QHash<LetterKey, MessageName> m_names;
    std::vector<bool> m_told;
    QHash<qsizetype, LetterKey> m_copies; //!< by row
    QStringList m_skipped; //!< --skip, whose messages are no longer selected
    qsizetype m_leftOut = 0;
    bool m_omitsDone = false;
    bool m_unresolved = false; //!< something was left alone because of what is open of it
    qsizetype m_withOthers = 0; //!< rows whose message was handled through another of its dead letters
};

} // namespace dlo
