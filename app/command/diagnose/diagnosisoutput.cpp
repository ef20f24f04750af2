// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/diagnose/diagnosisoutput.h"

#include "base/core/job.h"
#include "command/causejson.h"
#include "command/counted.h"
#include "command/diagnose/batchadvice.h"
#include "command/jsonrecord.h"
#include "command/filterargument.h"
#include "command/letterfilter.h"
#include "command/stoponinterrupt.h"
#include "messages/diagnosis/cause/causekey.h"
#include "base/json/utf8.h"
#include "messages/groups/searchline.h"
#include "redrive/foreachmessage.h"
#include "redrive/plan/changescope.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/diagnosistexts.h"
#include "views/common/text/fixtexts.h"
#include "views/common/text/steptexts.h"

#include <QCoroFuture>
#include <QtConcurrentMap>
#include <QtConcurrentRun>

#include <numeric>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! For JSON, and for people.
std::pair<QString, QString> namesOfSource(const FixOffer &offer)
{
    switch (offer.source) {
    case FixOffer::Source::Edit:
    case FixOffer::Source::SentEdit:
        return {u"edit"_s, u"Fix from your edit"_s};
    case FixOffer::Source::Saved:
        return {u"saved"_s, u"Saved fix \"%1\""_s.arg(offer.fix.name)};
    case FixOffer::Source::Held:
        return {u"held"_s, u"Fix that held before"_s};
    case FixOffer::Source::Suggested:
        break;
    }
    return {u"suggested"_s, u"Suggested fix"_s};
}

//! The offer of one cause in words, without decrypted values unless they were asked for.
struct OfferWords
{
    struct Answer
    {
        QStringList steps = {};
        QString example = {};
    };
    QString filter = {};
    QString source = {};
    QStringList steps = {};
    QString example = {};
    QString evidence = {};
    QString noFix = {};
    QString askedAbout = {}; //!< a message's ID
    std::vector<Answer> answers = {};
};

QStringList stepsInWords(const Change &change, bool withDecrypted)
{
    if (change.specification().decrypted && !withDecrypted)
        return {u"Contains decrypted values. Use --decrypted to show them."_s};
    QStringList lines;
    for (const FixStep &each : change.specification().steps)
        lines += describeStep(each).split(u'\n');
    return lines;
}

//! The filter line that selects the messages of \a cause among those that match \a given.
QString filterOfCause(const DiagnosisReport::Cause &cause, const QString &given)
{
    const QString clause = searchline::ofCause(cause.text);
    return searchline::without(given, clause) ? given : searchline::narrowed(given, {}, clause);
}

OfferWords offerInWords(const DiagnosisReport &report, const DiagnosisReport::Cause &cause, const QString &filter,
                        bool withDecrypted)
{
    OfferWords words{.filter = filterOfCause(cause, filter)};
    if (!cause.offer)
        return words;
    const FixOffer &offer = *cause.offer;
    const auto exampleOf = [&](const FixExample &example, const LetterEntry &entry, const Change &change) {
        return withDecrypted || (!report.isDecrypted(entry) && !change.specification().decrypted)
            ? fixtexts::example(example)
            : QString();
    };
    words.source = namesOfSource(offer).first;
    words.steps = stepsInWords(offer.fix.change, withDecrypted);
    if (offer.example)
        words.example = exampleOf(*offer.example, cause.shown, offer.fix.change);
    if (offer.evidence)
        words.evidence = fixtexts::evidence(*offer.evidence);
    if (offer.noFix)
        words.noFix = fixtexts::noFix(*offer.noFix);
    if (!offer.individualFields.isEmpty())
        words.noFix += u" Use `template` and `plan --lookup` for %1."_s.arg(offer.individualFields.join(", "_L1));
    if (offer.question) {
        words.askedAbout = offer.question->message.rowId();
        for (const auto &[change, example] : offer.question->answers)
            words.answers.push_back(
                {stepsInWords(change, withDecrypted), exampleOf(example, offer.question->message, change)});
    }
    return words;
}

QByteArray questionJson(const OfferWords &words)
{
    if (words.answers.empty())
        return "null";
    QByteArrayList answers;
    for (const auto &[steps, example] : words.answers)
        answers += JsonRecord()
                       .number("answer", answers.size() + 1)
                       .texts("steps", steps)
                       .textOrNull("example", example)
                       .take();
    return JsonRecord().text("rowId", words.askedAbout).array("answers", answers).take();
}

QByteArray diagnosisJson(const DiagnosisReport &report, std::size_t row, const OfferWords &words, bool withDecrypted)
{
    const LetterEntry &entry = report.letters()[row];
    const DiagnosisReport::Cause &cause = report.causes()[report.causeAt(row)];
    const auto [diagnosis, repaired, repairedText, isDecrypted, remainingFault] = report.message(entry, cause);
    const bool isLeftOut = isDecrypted && !withDecrypted;
    const auto textOf = [isLeftOut](const std::optional<QByteArray> &bytes) {
        return bytes && !isLeftOut && bytes->isValidUtf8() ? std::optional(utf8::toString(*bytes)) : std::nullopt;
    };
    JsonRecord json;
    json.text("rowId", entry.rowId())
        .textOrNull("transactionId", entry.transactionId())
        .text("queue", entry.queue())
        .textOrNull("group", entry.failedGroup())
        .text("cause", cause.text)
        .text("filter", words.filter)
        .textOrNull("heading", diagnosisHeading(diagnosis))
        .texts("fields", diagnosis.verdict == Diagnosis::Verdict::Blamed ? diagnosis.pointers() : QStringList())
        .number("offset", diagnosis.isBrokenJson() ? std::optional<qint64>(diagnosis.syntax.offset) : std::nullopt)
        .textOrNull("source", words.source)
        .texts("steps", words.steps)
        .textOrNull("evidence", words.evidence)
        .textOrNull("noFix", words.noFix)
        .raw("question", questionJson(words))
        .flag("changed", repaired.has_value())
        .text("repaired", textOf(repaired))
        .textOrNull("sourceQueue", entry.sourceQueue())
        .text("stillInvalid", remainingFault.transform(describeFault));
    const bool looksValid = diagnosis.verdict == Diagnosis::Verdict::LooksValid;
    const bool isBlamed = diagnosis.verdict == Diagnosis::Verdict::Blamed;
    describeCause(json, cause.title, isBlamed ? cause.failureClass : FailureClass::Unclassified, looksValid);
    json.flag("looksValid", looksValid);
    if (repaired && !isLeftOut && !repaired->isValidUtf8())
        json.text("repairedBase64", QString::fromLatin1(repaired->toBase64()));
    if (const auto text = textOf(repairedText))
        json.text("repairedDecoded", text);
    return json.take();
}

struct FixReach
{
    qsizetype changed = 0;
    QStringList leftOut; //!< row IDs of those that would still break the rule
};

FixReach reachOfFix(const DiagnosisReport &report, const DiagnosisReport::Cause &cause,
                    const std::atomic_bool &cancelled)
{
    std::vector<FixEffect> effects(cause.letters.size(), FixEffect::None);
    forEachMessage(effects.size(), [&](std::size_t row) {
        const auto message = cancelled ? DiagnosisReport::Message() : report.message(cause.letters[row], cause);
        if (message.repaired || message.remainingFault)
            effects[row] = message.repaired ? FixEffect::Repaired : FixEffect::StillInvalid;
    });
    FixReach reach{.changed = std::ranges::count(effects, FixEffect::Repaired), .leftOut = {}};
    for (std::size_t row = 0; row < effects.size(); ++row) {
        if (effects[row] == FixEffect::StillInvalid)
            reach.leftOut += cause.letters[row].rowId();
    }
    return reach;
}

QStringList diagnosisParagraph(const DiagnosisReport &report, const DiagnosisReport::Cause &cause,
                               const OfferWords &words, const std::atomic_bool &cancelled)
{
    const QString &group = cause.shown.failedGroup();
    QStringList lines{u"%1 in %2%3: %4"_s.arg(counted(std::ssize(cause.letters), u"message", u"messages"),
                                              cause.shown.queue(), group.isEmpty() ? QString() : u" (%1)"_s.arg(group),
                                              cause.title)};
    const auto add = [&lines](const QString &pattern, const QString &text) {
        if (!text.isEmpty())
            lines += pattern.arg(text);
    };
    const CauseKey key = CauseKey::parse(cause.text);
    VerdictTally verdicts;
    std::vector<LetterEntry> culprits;
    std::vector<Diagnosis::Verdict> verdictOfRow;
    for (std::size_t row = 0; row < cause.letters.size() && !cancelled; ++row) {
        if (verdictOfRow.emplace_back(verdicts.add(cause.letters[row], report.decoder())) == Diagnosis::Verdict::Blamed)
            culprits.push_back(cause.letters[row]);
    }
    const bool isFailedBatch = verdicts.valid + verdicts.unclear > 0;
    const FailureClass failureClass = verdicts.classOf(cause.failureClass);
    const Diagnosis diagnosis
        = report.message(isFailedBatch && !culprits.empty() ? culprits.front() : cause.shown, cause).diagnosis;
    if (const QString heading = diagnosisHeading(diagnosis); !heading.startsWith(key.statement))
        add(u"  %1"_s, heading);
    for (const PayloadFault &fault : diagnosis.faults) {
        if (fault.basis == PayloadFault::Basis::Hint)
            add(u"  Differs from healthy messages: %1"_s, describeFault(fault));
    }
    const bool isAdvised = !cause.hasFix() && words.noFix.isEmpty() && words.answers.empty();
    for (const QString &advice :
         isAdvised || isFailedBatch ? adviceOnCause(failureClass, key.function, verdicts) : QStringList())
        add(u"  %1"_s, advice);
    if (isFailedBatch)
        add(u"  At fault: %1"_s, rowIdsOf(culprits));
    for (const QString &selection : selectionsOfBatch(cause, words.filter, verdictOfRow))
        add(u"  %1"_s, selection);
    if (cause.hasFix()) {
        const auto [changed, leftOut] = reachOfFix(report, cause, cancelled);
        lines += u"  %1, for %2:"_s.arg(namesOfSource(*cause.offer).second, counted(changed, u"message", u"messages"));
        for (const QString &each : words.steps)
            add(u"    %1"_s, each);
        add(u"  Example: %1"_s, words.example);
        if (!leftOut.isEmpty())
            lines
                += u"  Left out: %1 that would still break the rule. Repair %2 next, with --before and --after."_s.arg(
                    counted(leftOut.size(), u"message", u"messages"), leftOut.first());
    } else if (!words.noFix.isEmpty()) {
        add(u"  %1"_s, words.noFix);
    } else if (const QString advice = adviceOnIntactJson(report, cause, diagnosis); isAdvised && !advice.isEmpty()) {
        add(u"  %1"_s, advice);
    } else if (isAdvised && !verdicts.areAllValid()
               && (failureClass == FailureClass::BadData || failureClass == FailureClass::Unclassified)) {
        lines += u"  No fix found. Give healthy messages with --healthy, or one edit with --before and --after."_s;
    }

    add(u"  Which is right for message %1?"_s, words.askedAbout);
    for (int number = 1; const auto &[steps, example] : words.answers) {
        lines += u"    --answer %1  %2"_s.arg(QString::number(number++), steps.join("; "_L1));
        add(u"                %1"_s, example);
    }
    add(u"  Evidence: %1"_s, words.evidence);
    add(u"  %1"_s, filterArgument(words.filter));
    return lines;
}

std::vector<std::size_t> numbersBetween(std::size_t first, std::size_t end)
{
    std::vector<std::size_t> numbers(end - first);
    std::ranges::iota(numbers, first);
    return numbers;
}

//! The most frequent cause comes first.
QStringList diagnosisText(const DiagnosisReport &report, const std::vector<OfferWords> &words,
                          const std::atomic_bool &cancelled)
{
    auto order = numbersBetween(0, words.size());
    std::ranges::stable_sort(order, std::ranges::greater(),
                             [&](std::size_t at) { return report.causes()[at].letters.size(); });
    QStringList lines;
    for (const std::size_t at : order)
        lines << QString() << diagnosisParagraph(report, report.causes()[at], words[at], cancelled);
    return lines.mid(1);
}

} // namespace

QStringList adviceOnCause(FailureClass failureClass, const QString &function, const VerdictTally &verdicts)
{
    const QString others = describeVerdicts(verdicts.valid, verdicts.unclear);
    QStringList lines{causetexts::advice(failureClass, function), others};
    if (!others.isEmpty() && verdicts.blamed > 0)
        lines.first() = u"Probably a failed batch. Only %1 a fix."_s.arg(
            counted(verdicts.blamed, u"payload needs", u"payloads need"));
    lines.removeAll(QString());
    return lines;
}

void printCauseSummary(CommandContext &context, const DiagnosisReport &report)
{
    constexpr qsizetype mostWithoutFix = 8;
    constexpr qsizetype indent = 8;
    const auto &causes = report.causes();
    auto order = numbersBetween(0, causes.size());
    std::ranges::stable_sort(order, std::ranges::greater(), [&](std::size_t at) { return causes[at].letters.size(); });
    const auto detail = [&](const QString &text) { context.out().note(QString(indent, u' ') + text); };
    qsizetype withoutFix = 0;
    for (const std::size_t at : order) {
        const DiagnosisReport::Cause &cause = causes[at];
        if (!cause.hasFix() && ++withoutFix > mostWithoutFix)
            continue;
        const QString group = cause.shown.failedGroup();
        context.out().note(u"%1  %2%3"_s.arg(QString::number(cause.letters.size()).rightJustified(indent - 2),
                                             cause.title, group.isEmpty() ? QString() : u" (%1)"_s.arg(group)));
        const OfferWords words = offerInWords(report, cause, {}, context.arguments().has(u"decrypted"_s));
        if (cause.hasFix())
            detail(u"%1: %2"_s.arg(namesOfSource(*cause.offer).second, words.steps.join("; "_L1)));
        if (cause.hasFix() && !words.evidence.isEmpty())
            detail(u"Evidence: "_s + words.evidence);
        if (!words.answers.empty())
            detail(u"Several fixes fit. Choose one with `diagnose`."_s);
    }
    if (withoutFix > mostWithoutFix)
        detail(u"and %1; see `causes`"_s.arg(counted(withoutFix - mostWithoutFix, u"rarer cause", u"rarer causes")));
}

QCoro::Task<ExitCode> printDiagnosis(CommandContext *context, const DiagnosisReport *report, QString filter)
{
    constexpr std::size_t rowsAtOnce = 1000;
    CommandOutput &out = context->out();
    const bool withDecrypted = context->arguments().has(u"decrypted"_s);
    const auto cancelled = flagOnInterrupt(context);
    std::vector<OfferWords> words;
    const QStringList lines = co_await onWorker([&, isJson = out.isJson()] {
        for (const DiagnosisReport::Cause &cause : report->causes())
            words.push_back(offerInWords(*report, cause, filter, withDecrypted));
        return isJson ? QStringList() : diagnosisText(*report, words, *cancelled);
    });
    for (const QString &line : *cancelled ? QStringList() : lines)
        out.line(line);
    const std::size_t rows = out.isJson() ? report->letters().size() : 0;
    for (std::size_t first = 0; first < rows && !*cancelled && out.drain(); first += rowsAtOnce) {
        auto writing
            = QtConcurrent::mapped(numbersBetween(first, std::min(first + rowsAtOnce, rows)), [&](std::size_t row) {
                  return diagnosisJson(*report, row, words[report->causeAt(row)], withDecrypted);
              });
        co_await qCoro(writing).waitForFinished();
        for (const QByteArray &record : writing.results())
            out.record(record);
    }
    co_return !*cancelled && out.drain() ? ExitCode::Done : ExitCode::Output;
}

} // namespace dlo
