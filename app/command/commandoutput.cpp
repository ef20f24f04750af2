// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/commandoutput.h"

#include "base/core/job.h"
#include "brokers/descriptor.h"
#include "command/jsonrecord.h"
#include "journal/journal.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "base/platform/console.h"
#include "base/platform/interruption.h"

#include <algorithm>
#include <array>
#include <cerrno>

using namespace Qt::StringLiterals;

namespace dlo {

CommandOutput::CommandOutput(Form form, bool quiet, bool verbose)
    : m_form(form)
    , m_quiet(quiet)
    , m_verbose(verbose)
    , m_showsProgress(form == Form::Text && !quiet && platform::isTerminal(platform::standardError))
    , m_outputPlace(m_showsProgress ? platform::placeOfStandardOutput() : platform::OutputPlace::Elsewhere)
    , m_out(platform::standardOutput)
    , m_error(platform::standardError)
{ }

void CommandOutput::line(const QString &text, std::optional<size_t> section)
{
    if (m_areResultsAside)
        return note(text);
    qsizetype size = text.size();
    while (size > 0 && text.at(size - 1) == u' ')
        --size;
    write(visible(text.left(size)).toUtf8() + '\n', section.value_or(m_section));
}

void CommandOutput::record(const QByteArray &json, std::optional<size_t> section)
{
    if (m_areResultsAside)
        return note({}, terminalSafe(json));
    write(terminalSafe(json) + '\n', section.value_or(m_section));
}

void CommandOutput::write(const QByteArray &results, size_t section)
{
    if (section > m_firstOpenSection)
        m_heldResults[section] += results;
    else
        raw(results);
}

void CommandOutput::endSection(size_t section)
{
    m_endedSections += section;
    while (m_endedSections.remove(m_firstOpenSection)) {
        if (const QByteArray held = m_heldResults.take(++m_firstOpenSection); !held.isEmpty())
            raw(held);
    }
}

void CommandOutput::raw(const QByteArray &bytes)
{
    if (m_outputPlace == platform::OutputPlace::WithErrors)
        setProgress({});
    else if (m_showsProgress)
        handOverOutput();
    m_out.put(bytes);
}

void CommandOutput::handOverOutput()
{
    if (m_outputPlace == platform::OutputPlace::Elsewhere)
        return;
    setProgress({});
    m_showsProgress = false;
    drain();
}

//! One terminal has one writer, or erasing the progress line would race with the results.
OutputPipe &CommandOutput::errorPipe()
{
    return m_outputPlace == platform::OutputPlace::WithErrors ? m_out : m_error;
}

void CommandOutput::setProgress(const QString &text)
{
    if (!m_showsProgress || text == m_progress)
        return;
    // A carriage return cannot erase a line that has wrapped.
    const QString fitted = visible(text).left(platform::terminalColumns(platform::standardError) - 1);
    errorPipe().put('\r' + fitted.leftJustified(m_progress.size()).toUtf8() + (text.isEmpty() ? "\r" : ""));
    m_progress = fitted;
}

QByteArray CommandOutput::redacted(QByteArray text) const
{
    for (const Secret &secret : m_secrets)
        text = secret.redact(std::move(text));
    return text;
}

void CommandOutput::tell(const QByteArray &line)
{
    setProgress({});
    errorPipe().put(terminalSafe(redacted(line)) + '\n');
}

ExitCode CommandOutput::fail(ExitCode code, const QString &message, const Error &error)
{
    if (m_failureHandler)
        return m_failureHandler(QString::fromUtf8(redacted(message.toUtf8())), error);
    if (!isJson()) {
        tell("dead-letter-office: " + visible(message).toUtf8());
        return code;
    }
    JsonRecord record;
    record.number("exitCode", int(code)).raw("reason", '"' + nameOf(code) + '"').text("code", error.code.text());
    if (error.httpStatus > 0)
        record.number("httpStatus", error.httpStatus);
    record.text("message", message);
    tell(record.takeAs("error"));
    return code;
}

ExitCode CommandOutput::fail(const Error &error, const QString &journal)
{
    const bool ofJournal = isJournalTrouble(error.code) && !journal.isEmpty();
    const auto message = ofJournal ? sentences::ofJournal(error, journal) : sentences::ofError(error);
    const bool omitsQueue = error.kind == ErrorKind::NotFound && error.component == Component::Broker
        && !m_queue.isEmpty() && !message.what.contains(u'"' + m_queue + u'"');
    const ExitCode code
        = fail(exitCodeOf(error), omitsQueue ? u"Queue \"%1\": %2"_s.arg(m_queue, message.what) : message.what, error);
    // The general advice is written for the window. That of a broker's descriptor or for another component is not.
    const bool isExplained = std::ranges::any_of(brokerDescriptors(), [&error](const BrokerDescriptor *broker) {
        return broker->explain(error, [](const QString &text) { return text; }).has_value();
    });
    const bool isElsewhere = !std::ranges::contains(
        std::array{Component::Broker, Component::Program, Component::Journal}, error.component);
    const bool needsAdvice = error.code == ErrorCode::SignInRequired || error.deliveriesLeft;
    if (!isJson() && !message.next.isEmpty() && (isExplained || isElsewhere || needsAdvice))
        note(message.next);
    return code;
}

void CommandOutput::warn(const QString &code, const QString &message)
{
    if (isJson())
        tell(JsonRecord().text("code", code).text("message", message).takeAs("warning"));
    else
        tell("dead-letter-office: " + visible(message).toUtf8());
}

void CommandOutput::remark(const QString &code, const QString &message)
{
    if (isJson() || m_verbose)
        note(message, JsonRecord().text("code", code).text("message", message).takeAs("note"));
}

void CommandOutput::note(const QString &text, const QByteArray &json)
{
    if (m_quiet)
        return;
    if (!isJson())
        tell(visible(text).toUtf8());
    else if (!json.isEmpty())
        tell(json);
}

bool CommandOutput::canAsk() const
{
    return !isJson()
        && std::ranges::all_of(std::array{platform::standardInput, platform::standardOutput, platform::standardError},
                               platform::isTerminal);
}

QCoro::Task<bool> CommandOutput::confirm(QString question)
{
    setProgress({});
    drain();
    platform::discardTypedInput(); // an answer counts only once the question can be read
    errorPipe().put(terminalSafe(redacted(visible(question).toUtf8())) + " [y/N] ");
    drain();
    const auto answer = co_await onWorker([]() -> std::optional<QByteArray> {
        QByteArray line;
        for (char byte = 0; platform::readAll(platform::standardInput, &byte, 1) == 1; line += byte) {
            if (byte == '\n')
                return line.trimmed().toLower();
        }
        return std::nullopt;
    });
    if (!answer)
        errorPipe().put("\n");
    co_return answer == "y" || answer == "yes";
}

void CommandOutput::tellBroken()
{
    if (const int error = m_out.error(); error != 0 && error != EPIPE)
        fail(ExitCode::Output, u"Cannot write to standard output: %1."_s.arg(platform::errnoText(error)));
}

bool CommandOutput::drain()
{
    const auto stopped = [] { return platform::Interruption::signal() != 0; };
    m_error.drain(stopped);
    return m_out.drain(stopped);
}

} // namespace dlo
