// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/failurereading.h"

#include "brokers/failures/failureformats.h"
#include "brokers/failures/stacktrace.h"
#include "messages/diagnosis/brokenrule.h"
#include "messages/diagnosis/cause/databasemessage.h"
#include "messages/diagnosis/cause/errormask.h"
#include "messages/diagnosis/cause/exceptionchain.h"
#include "messages/diagnosis/cause/failureclass.h"
#include "messages/diagnosis/cause/statement.h"

#include <QCache>

namespace dlo {

namespace {

FailureReading readingOfText(const QString &text)
{
    FailureReading reading{.error = readErrorCached(text), .errorText = text, .statement = statementOf(text)};
    reading.maskedStatement = ErrorMask(reading.statement).masked();
    QString classified = reading.maskedStatement;
    if (const auto database = DatabaseMessage::of(text)) { // its values may read like errors
        reading.databaseMessage = database->statement;
        classified = ErrorMask(statementOf(database->withoutSql) + u' ' + database->statement).masked();
        if (reading.error.kind != ErrorReading::Kind::Validation)
            reading.error = readErrorCached(database->withoutSql);
    } else if (!constraintIn(reading.statement).isEmpty()) {
        reading.databaseMessage = withoutRowValues(reading.statement);
    }
    reading.failureClass = classifyFailure(classified, reading.error.kind);
    return reading;
}

FailureReading readingOfChain(const ExceptionChain &chain, const QString &error)
{
    constexpr qsizetype mostWrappers = 4;
    // asyncio cancels a task in order to raise its timeout.
    const bool isCancelled = chain.exceptions.size() > 1 && chain.exceptions.first().endsWith(u"CancelledError");
    FailureReading reading = readingOfText(chain.exceptions.value(isCancelled ? 1 : 0, error));
    // Python code often wraps an exception without "from". Otherwise the handled one, such as a cache miss, is noise.
    if (reading.failureClass == FailureClass::Unclassified && !chain.handled.isEmpty()) {
        FailureReading handled = readingOfText(chain.handled);
        if (handled.failureClass == FailureClass::Outage || handled.failureClass == FailureClass::Permanent)
            reading = std::move(handled);
    }
    // A wrapper can know more: "Communications link failure" around an EOFException.
    for (const QString &wrapper : chain.exceptions.mid(1, mostWrappers)) {
        if (reading.failureClass != FailureClass::Unclassified || reading.error.kind != ErrorReading::Kind::Other)
            break;
        if (const FailureClass outer = readingOfText(wrapper).failureClass; outer != FailureClass::BadData)
            reading.failureClass = outer;
    }
    reading.function = chain.function;
    return reading;
}

/*! The error has the validator's text, unless only the trace names the field. That may be in a wrapper, as when Jackson
    adds the path to the failure of a constructor. */
void takeValidatorText(FailureReading &reading, const QString &error, const QString &stackTrace)
{
    using enum ErrorReading::Kind;
    QString text = error;
    ErrorReading stated = readErrorCached(error);
    if (!stackTrace.isEmpty() && stated.kind != Unrelated
        && !statedRule(stated, error).value_or(StatedRule()).isFinal) {
        QString trace = stacktrace::withoutFrames(stackTrace.toUtf8());
        if (ErrorReading traced = readErrorCached(trace); traced.kind == Validation) {
            text = std::move(trace);
            stated = std::move(traced);
        }
    }
    if (stated.kind != Validation)
        return;
    reading.error = std::move(stated);
    reading.errorText = std::move(text);
    reading.failureClass = FailureClass::BadData;
}

//! The broker's error is newer than the headers of an earlier failure.
bool isOfEarlierFailure(const QString &stackTrace, const QString &error)
{
    constexpr qsizetype compared = 20;
    return !stackTrace.contains(QStringView(error).left(error.indexOf(u'\n')).right(compared))
        && readErrorCached(error).kind == ErrorReading::Kind::Unrelated;
}

//! An error from a header is cut for the list, and a Python traceback has its exception at the end.
QString wholeErrorOf(const LetterEntry &letter)
{
    constexpr qsizetype shortestCut = 3900;
    constexpr qsizetype compared = 200;
    QString error = letter.error();
    if (error.size() < shortestCut)
        return error;
    for (const Header &header : letter.headers()) {
        const QString text = QString::fromUtf8(header.value.value_or(QByteArray())).trimmed();
        if (text.size() >= error.size() && text.startsWith(QStringView(error).first(compared)))
            error = text;
    }
    return error;
}

} // namespace

FailureReading FailureReading::of(const QString &error, const QString &exceptionType, const QString &stackTrace)
{
    using enum ErrorReading::Kind;
    constexpr qsizetype longestTrace = 200'000;
    auto chain = ExceptionChain::of(stackTrace.isEmpty() ? error.left(longestTrace) : stackTrace);
    if (!stackTrace.isEmpty() && (!chain || (!chain->exceptions.isEmpty() && isOfEarlierFailure(stackTrace, error))))
        chain = ExceptionChain::of(error.left(longestTrace));
    FailureReading reading = chain ? readingOfChain(*chain, error) : readingOfText(error);
    if (reading.failureClass == FailureClass::Unclassified && reading.error.kind == Other && !exceptionType.isEmpty())
        reading.failureClass = classifyFailure(exceptionType, readErrorCached(exceptionType).kind);

    if (reading.failureClass == FailureClass::Bug)
        reading.error = {Other};
    else if (reading.failureClass == FailureClass::Outage)
        reading.error = {Unrelated};
    else if (chain ? chain->handled.isEmpty() || reading.failureClass != FailureClass::Permanent
                   : !stackTrace.isEmpty())
        takeValidatorText(reading, error, stackTrace);
    return reading;
}

FailureReading FailureReading::of(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const QString error = wholeErrorOf(letter);
    const QString &type = letter.exceptionType();
    if (!type.isEmpty() || mayHaveTrace(letter, decoder)) { // a failure record has its trace in the body
        const QByteArrayView body
            = letter.protection() == Protection::Plain ? letter.payload().value_or(QByteArrayView()) : QByteArrayView();
        const Failure failure
            = decoder.settings().failures.value_or(FailureRules()).read(letter.headers(), body, letter.queue());
        if (!failure.stackTrace.isEmpty())
            return of(error, type, failure.stackTrace);
    }
    // The messages of a list mostly have the same few errors.
    constexpr qsizetype mostCharacters = 100'000;
    thread_local QCache<QString, FailureReading> recent(mostCharacters); // Qt hashes a pair much more slowly
    const QString key = QString::number(type.size()) + u':' + type + error;
    if (const FailureReading *known = recent.object(key))
        return *known;
    FailureReading reading = of(error, type);
    recent.insert(key, new FailureReading(reading), error.size() + 100);
    return reading;
}

bool hasMappedTrace(const MessageDecoder &decoder)
{
    const auto &rules = decoder.settings().failures;
    return rules && rules->mapping() && !rules->mapping()->stackTrace.empty();
}

bool mayHaveTrace(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return hasMappedTrace(decoder) || !letter.block().isPacked(letter.at())
        || std::ranges::any_of(letter.block().headerNames(), stacktrace::isHeaderName,
                               &std::pair<QString, QString>::first);
}

} // namespace dlo
