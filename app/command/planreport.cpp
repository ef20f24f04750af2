// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planreport.h"

#include "base/core/job.h"
#include "journal/trash/trashencryption.h"
#include "redrive/preflight/plancheck.h"
#include "views/common/text/trashtexts.h"
#include "command/commandcontext.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/nameoutput.h"
#include "command/redriverecord.h"
#include "command/repeatedoptions.h"
#include "views/common/text/componentsentences.h"
#include "command/preflightoutput.h"
#include "views/common/text/preflightsentences.h"
#include "base/core/errorcode.h"

#include <QDeadlineTimer>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::array countedStates{RowState::Done,    RowState::Refused,   RowState::Failed,
                                   RowState::Gone,    RowState::Duplicate, RowState::SentNotRemoved,
                                   RowState::Unknown, RowState::Skipped,   RowState::NotStarted};

bool hasEnded(RowState state)
{
    return state != RowState::NotStarted && state != RowState::UnderWay;
}

//! The option that overcomes a refusal.
QString optionHint(VerdictCode code)
{
    if (code == VerdictCode::SentBefore)
        return u" To send it again, use --yes-sent-before."_s;
    if (code == VerdictCode::NoSource || code == VerdictCode::NoDestination)
        return u" Choose a destination with --to-queue QUEUE."_s;
    return {};
}

QString optionHint(const Error &error)
{
    if (error.code == ErrorCode::FifoNeedsGroup || error.code == ErrorCode::KafkaDestinationPartition)
        return u" Choose a destination with --to-queue and --to-partition."_s;
    return isReadRisk(error) && !error.deliveriesLeft ? u" To accept the risk, use --read-anyway."_s : QString();
}

QString sentenceOf(const RedriveRow &row, bool isDryRun)
{
    if (!row.verdict || row.code == VerdictCode::PartitionStopped)
        return sentences::ofRefusal({row.code, row.detail}) + optionHint(row.code);
    if (row.state != RowState::Done || (!isDryRun && row.code != VerdictCode::None))
        return sentences::ofVerdict(*row.verdict).what + optionHint(row.verdict->code)
            + optionHint(row.verdict->error.value_or(Error()));
    QStringList parts;
    if (isDryRun && row.verdict->action != RedriveAction::Remove)
        parts << u"to "_s + sentences::destination(row.verdict->to);
    if (!row.verdict->alsoRemoved.isEmpty())
        parts << u"also deletes the dead letter of "_s + row.verdict->alsoRemoved.join(u", "_s);
    return parts.join(u", "_s);
}

ExitCode codeOf(HaltReason halt)
{
    switch (halt) {
    case HaltReason::Auth:
        return ExitCode::Credential;
    case HaltReason::Journal:
        return ExitCode::Journal;
    case HaltReason::ReadOnly:
    case HaltReason::ServerRedriveRunning:
    case HaltReason::OtherAccount:
        return ExitCode::Refused;
    case HaltReason::CanaryDied:
    case HaltReason::CanaryFailed:
    case HaltReason::CanaryUnchecked:
    case HaltReason::FailedAgain:
    case HaltReason::ConsumerStalled:
    case HaltReason::PacingUnchecked:
    case HaltReason::RetryUnsafe:
    case HaltReason::FailureLimit:
    case HaltReason::SecondOperator:
    case HaltReason::ClaimedByColleague:
    case HaltReason::TeamUnreachable:
    case HaltReason::OrderInDoubt:
    case HaltReason::DestinationFull:
        return ExitCode::Incomplete;
    case HaltReason::PlanFileChanged:
    case HaltReason::PlanFileNotRead:
        return ExitCode::File;
    default:
        return ExitCode::Broker;
    }
}

//! For a worker.
std::vector<MessageName> namesOfRows(const MessageNamer &namer, const PlannedLetters &letters, size_t first,
                                     size_t count)
{
    std::vector<LetterEntry> entries(count);
    for (size_t at = 0; at < count; ++at)
        entries[at] = letters.entry(first + at);
    namer.learn(entries);
    std::vector<MessageName> names(count);
    for (size_t at = 0; at < count; ++at) {
        const MessageMemo memo(letters.memoOf(first + at));
        names[at] = namer.nameOf(entries[at]);
    }
    return names;
}

} // namespace

PlanReport::PlanReport(CommandContext &context, qsizetype letters)
    : m_out(context.out())
    , m_section(m_out.section())
    , m_connectionOptions(repeatedConnection(context.arguments()) + repeatedOptions(context.arguments(), {u"unlock"_s}))
    , m_told(std::size_t(letters))
    , m_skipped(context.arguments().values(u"skip"_s))
{ }

QCoro::Task<> PlanReport::loadNames(const Broker *broker, PlannedLetters letters)
{
    constexpr size_t pageSize = 500;
    m_namer = nameoutput::namerFor(broker);
    const size_t count = std::min(letters.size(), namedInAdvance);
    const QDeadlineTimer deadline(std::chrono::seconds(5)); // A slow decoder must not hold up the run.
    for (size_t first = 0; first < count && !deadline.hasExpired(); first += pageSize) {
        const auto names = co_await onWorker(namesOfRows, m_namer, letters, first, std::min(pageSize, count - first));
        for (size_t at = 0; at < names.size(); ++at)
            m_names.insert(letters.key(first + at), names[at]);
    }
}

void PlanReport::row(qsizetype index, const LetterEntry &letter, const RedriveRow &row, bool isDryRun)
{
    if (m_told[std::size_t(index)] || !hasEnded(row.state))
        return;
    m_deferred.remove(index);
    if (row.state == RowState::SentNotRemoved && row.code == VerdictCode::RemovalDeferred)
        m_deferred.insert(index, {letter, row});
    else
        print(index, letter, row, isDryRun);
}

MessageName PlanReport::nameOf(const LetterEntry &letter, const LetterKey &key) const
{
    if (const auto known = m_names.constFind(key); known != m_names.cend())
        return *known;
    return m_namer.isQuick(letter) ? m_namer.nameOf(letter) : MessageName();
}

void PlanReport::leftOut(const PlanCheck &check)
{
    std::map<quint32, QString> codes; // by row
    for (const Finding &harm : check.leftOut()) {
        for (const quint32 row : harm.rows()) {
            if (codes.try_emplace(row, harm.code()); m_skipped.contains(harm.code()))
                codes[row].clear();
        }
    }
    const auto skipped = qsizetype(std::erase_if(codes, [](const auto &each) { return each.second.isEmpty(); }));
    if (!m_skipped.isEmpty())
        m_out.note(u"--skip leaves %1 in the DLQ."_s.arg(counted(skipped, u"message", u"messages")),
                   JsonRecord().number("messages", skipped).takeAs("skip"));
    for (const auto &[row, code] : codes) {
        const LetterEntry letter = check.plan().letters.entry(row);
        const LetterKey key = letter.key();
        const qsizetype index = std::ssize(m_told) + m_leftOut++;
        if (m_out.isJson())
            m_out.record(nameoutput::withName(redriverecord::ofLeftOut(index, key, code), nameOf(letter, key)),
                         m_section);
        else
            m_out.line(u"left out"_s.leftJustified(18) + nameoutput::afterId(letter.rowId(), nameOf(letter, key))
                           + u"  "_s + code,
                       m_section);
    }
}

RedriveCounts PlanReport::withLeftOut(RedriveCounts counts) const
{
    counts.set(RowState::Skipped, counts.of(RowState::Skipped) + m_leftOut);
    return counts;
}

void PlanReport::reopen(qsizetype index, const LetterKey &copy)
{
    if (std::exchange(m_copies[index], copy) != copy)
        m_told[std::size_t(index)] = false;
}

void PlanReport::print(qsizetype index, const LetterEntry &letter, const RedriveRow &row, bool isDryRun)
{
    m_told[std::size_t(index)] = true;
    m_withOthers += row.code == VerdictCode::TakenAlong || row.code == VerdictCode::SentWithOther ? 1 : 0;
    m_unresolved = m_unresolved || (row.state == RowState::Skipped && row.code == VerdictCode::Unresolved);
    if (m_out.areResultsAside() && (row.state == RowState::Done || row.code == VerdictCode::TakenAlong))
        return;
    if (m_omitsDone && row.state == RowState::Done && row.code == VerdictCode::None)
        return;
    const LetterKey key = letter.key();
    const MessageName name = nameOf(letter, key);
    if (m_out.isJson()) {
        m_out.record(nameoutput::withName(redriverecord::ofRow(index, key, row), name), m_section);
        return;
    }
    m_out.line(redriverecord::nameOf(row.state).leftJustified(18) + nameoutput::afterId(letter.rowId(), name) + u"  "_s
                   + sentenceOf(row, isDryRun),
               m_section);
}

void PlanReport::preview(const PreflightReport &report)
{
    preflightoutput::print(m_out, report, m_names);
    if (report.counts.alsoRemoved > 0)
        m_out.line(u"Would also delete: %1"_s.arg(sentences::groupCounts(report.alsoRemoved)));
    for (const auto &[why, count] : report.refusals.asKeyValueRange()) {
        const auto error = report.errors.constFind(why);
        m_out.line(u"%1 will stay in the DLQ. %2"_s.arg(
            counted(count, u"message", u"messages"),
            error == report.errors.cend() ? QString(sentences::ofRefusal(why, report) + optionHint(why.code))
                                          : QString(sentences::ofError(*error).what + optionHint(*error))));
    }
}

QString PlanReport::progressText(const RedriveCounts &counts, double perSecond,
                                 std::optional<std::chrono::seconds> left)
{
    QString text = u"%1 of %2, %3 msg/s"_s.arg(QString::number(counts.ended()), QString::number(counts.matched()),
                                               QString::number(perSecond, 'f', 1));
    if (left)
        text += u", about %1 s left"_s.arg(left->count());
    return text;
}

void PlanReport::progress(qint64 run, const RedriveCounts &counts, double perSecond,
                          std::optional<std::chrono::seconds> left)
{
    if (m_out.showsProgress())
        return;
    JsonRecord json;
    json.number("ended", counts.ended()).number("matched", counts.matched());
    json.number("secondsLeft", left ? std::optional<qint64>(left->count()) : std::nullopt);
    json.number("run", run);
    m_out.note(progressText(counts, perSecond, left), json.takeAs("progress"));
}

void PlanReport::sum(std::optional<qint64> run, const RedriveCounts &processed, HaltReason halt,
                     const QMap<QString, qsizetype> &alsoRemoved, const PreflightReport *preflight)
{
    const RedriveCounts counts = withLeftOut(processed);
    for (const auto &[index, held] : m_deferred.asKeyValueRange())
        print(index, held.first, held.second, !run);
    if (m_out.isJson()) {
        JsonRecord sum;
        sum.number("run", run).number("matched", counts.matched());
        for (const RowState state : countedStates)
            sum.number(redriverecord::nameOf(state).toLatin1(), counts.of(state));
        sum.text("halt", codeName(halt));
        // Beside the sum, whose numbers add up.
        JsonRecord last;
        last.raw("sum", sum.take());
        last.raw("sideEffects",
                 JsonRecord()
                     .number("alsoRemoved", counts.alsoRemoved)
                     .array("groups", preflightoutput::json(alsoRemoved))
                     .number("possibleDuplicates", counts.possibleDuplicates)
                     .take());
        if (preflight)
            last.raw("preflight", preflightoutput::json(*preflight));
        m_out.record(last.take(), m_section);
        return;
    }
    if (preflight)
        preflightoutput::print(m_out, *preflight, m_names);
    if (preflight && counts.alsoRemoved > 0)
        m_out.line(u"Would also delete: %1"_s.arg(sentences::groupCounts(alsoRemoved)));
    else if (const QString besides = sentences::sideEffects(counts, alsoRemoved); !besides.isEmpty())
        m_out.line(besides, m_section);
    QStringList parts;
    for (const RowState state : countedStates) {
        if (const auto count = counts.of(state); count > 0)
            parts << QString::number(count) + u' ' + redriverecord::nameOf(state);
    }
    const QString what = run ? u"Run %1"_s.arg(*run)
        : preflight          ? u"Dry run, nothing was sent"_s
                             : u"Nothing was sent"_s;
    m_out.line(u"%1: %2 = %3"_s.arg(what, counted(counts.matched(), u"message", u"messages"),
                                    parts.isEmpty() ? u"0"_s : parts.join(u" + "_s)),
               m_section);
}

ExitCode PlanReport::result(const RedriveCounts &counts, HaltReason halt, const std::optional<Error> &error,
                            QString why, bool isResumable)
{
    const bool isAllDone = counts.of(RowState::Done) + m_withOthers == counts.matched() + m_leftOut;
    auto code = isAllDone && counts.possibleDuplicates == 0 ? ExitCode::Done : ExitCode::Incomplete;
    if (halt != HaltReason::None) {
        if (why.isEmpty() && error && halt != HaltReason::LeaseLost)
            why = sentences::ofError(*error).what;
        if (error && halt == HaltReason::ClaimedByColleague)
            why = u"The claim is that of %1."_s.arg(error->serverText);
        if (error && isTrashKeyError(*error))
            why = trashtexts::keyUnavailable(*error);
        const bool isElsewhere = error
            && (isTrashKeyError(*error) || isIdentityError(*error)
                || (isConnectionTrouble(halt) && !sentences::isBrokerFailure(*error)));
        QString what = sentences::ofHalt(halt).what;
        if (!isResumable)
            what = u"Stopped:"_s + what.section(u':', 1);
        code = m_out.fail(error && isReadRisk(*error) ? ExitCode::Incomplete : codeOf(halt),
                          QString((isElsewhere ? u"Stopped."_s : what) + u' ' + why).trimmed(),
                          error.value_or(Error{.code = codeName(halt)}));
    }
    const bool open = counts.of(RowState::Unknown) + counts.of(RowState::SentNotRemoved) > 0 || m_unresolved;
    if (open)
        m_out.note(u"To resolve unknown outcomes and pending deletes: dead-letter-office resolve --all"_s
                   + m_connectionOptions);
    return open ? ExitCode::Unknown : code;
}

} // namespace dlo
