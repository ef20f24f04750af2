// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/exitcode.h"
#include "command/outputpipe.h"
#include "base/core/secret.h"
#include "base/platform/console.h"

#include <QHash>
#include <QSet>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

#include <QCoroTask>

namespace dlo {

/*! What a command says: results on standard output, everything else on standard error. As text for people, in which no
   character of a message, a name or a server's words can steer the terminal, or as JSON, one object a line. */
class CommandOutput
{
public:
    enum class Form : std::uint8_t
    {
        Text,
        Json
    };
    explicit CommandOutput(Form form, bool quiet = false, bool verbose = false);

    [[nodiscard]] bool isJson() const { return m_form == Form::Json; }
    [[nodiscard]] bool isQuiet() const { return m_quiet; }
    [[nodiscard]] bool isVerbose() const { return m_verbose; }
    //! Everything said on standard error has it taken out.
    void guard(const Secret &secret) { m_secrets.push_back(secret); }

    //! A line on standard output, for text. Characters that are not shown are escaped, see visible(); blanks at the end
    //! are left out. \a section: by default the current one.
    void line(const QString &text, std::optional<size_t> section = std::nullopt);
    //! A line on standard output, for JSON: one JSON text.
    void record(const QByteArray &json, std::optional<size_t> section = std::nullopt);
    //! Whichever of the two the form asks for.
    void result(const QString &text, const QByteArray &json) { isJson() ? record(json) : line(text); }
    //! While it is set, line() and record() write a note() instead: for a step of a command that has its own result.
    void setResultsAside(bool areAside) { m_areResultsAside = areAside; }
    [[nodiscard]] bool areResultsAside() const { return m_areResultsAside; }
    //! For jobs that run side by side, numbered from 0: the results of each are held until all earlier ones have ended.
    void setSection(size_t section) { m_section = section; }
    [[nodiscard]] size_t section() const { return m_section; }
    void endSection(size_t section);
    //! Bytes as they are.
    void raw(const QByteArray &bytes);
    void gather(const std::function<void()> &printMany) { m_out.gather(printMany); } //!< OutputPipe::gather()
    //! Call it before writing to standard output by other means than this object.
    void handOverOutput();

    //! Standard error is a terminal, and neither quiet nor JSON was asked for. Ends with the first output to a pipe.
    [[nodiscard]] bool showsProgress() const { return m_showsProgress; }
    //! For ProgressLine. An empty text erases the line.
    void setProgress(const QString &text);

    //! The queue that the command is about, to be named when the broker does not find it.
    void setQueue(const QString &queue) { m_queue = queue; }

    //! Why the command ends. {"error":{"exitCode":3,"reason":"broker","code":"…","httpStatus":…,"message":"…"}}
    ExitCode fail(ExitCode code, const QString &message, const Error &error = {});
    ExitCode failUsage(const QString &message)
    {
        return fail(ExitCode::Usage, message, {.code = QStringLiteral("usage")});
    }
    //! \a journal: its file, to be named when it is what cannot be used.
    ExitCode fail(const Error &error, const QString &journal = {});
    using FailureHandler = std::function<ExitCode(const QString &message, const Error &error)>;
    //! fail() then writes nothing itself, and returns what \a handler does. The message has no secrets.
    void setFailureHandler(FailureHandler handler) { m_failureHandler = std::move(handler); }
    //! Something to know that ends nothing. {"warning":{"code":"…","message":"…"}}
    void warn(const QString &code, const QString &message);
    //! A routine effect, or something that was not checked. As text only with verbose, and never with quiet.
    //! {"note":{"code":"…","message":"…"}}
    void remark(const QString &code, const QString &message);
    //! Progress and sums for people; not with quiet. \a json is told instead of the text with Form::Json.
    void note(const QString &text, const QByteArray &json = {});

    //! Standard input, output and error are a terminal, and the output is text.
    [[nodiscard]] bool canAsk() const;
    //! Asks \a question there. False for anything but yes, for the end of the input, and for a signal.
    QCoro::Task<bool> confirm(QString question);

    //! Waits until all was written. False: standard output is closed, or a signal came.
    bool drain();
    [[nodiscard]] bool isBroken() const { return m_out.isBroken(); }
    //! Says why standard output could not be written, unless nobody reads it any more.
    void tellBroken();

private:
    [[nodiscard]] QByteArray redacted(QByteArray text) const;
    void write(const QByteArray &results, size_t section);
    void tell(const QByteArray &line);
    [[nodiscard]] OutputPipe &errorPipe();

    Form m_form;
    bool m_quiet;
    bool m_verbose;
    bool m_showsProgress;
    bool m_areResultsAside = false;
    platform::OutputPlace m_outputPlace;
    QString m_progress; //!< on the terminal now
    size_t m_section = 0;
    size_t m_firstOpenSection = 0;
    QSet<size_t> m_endedSections;
    QHash<size_t, QByteArray> m_heldResults; //!< by section
    QString m_queue;
    FailureHandler m_failureHandler;
    std::vector<Secret> m_secrets;
    OutputPipe m_out;
    OutputPipe m_error;
};

} // namespace dlo
