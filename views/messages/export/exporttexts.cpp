// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/exporttexts.h"

#include "triage/sharing/incidentwriter.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/visibletext.h"
#include "base/core/errorcode.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo::exporttexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

using plantexts::number;

QString letters(qint64 count)
{
    return Tr::tr("%Ln message(s)", nullptr, int(count));
}

QString shownPath(const QString &file)
{
    return visible(QDir::toNativeSeparators(file));
}

QString reason(const Error &error)
{
    const auto words = visible(error.serverText.simplified());
    return words.isEmpty() ? QString() : Tr::tr("Reason: “%1”").arg(words);
}

sentences::Message ofError(const ExportOutcome &outcome, const Target &target)
{
    const Error &error = *outcome.error;
    const auto file = shownPath(target.file);
    if (error.kind == ErrorKind::Cancelled)
        return {Tr::tr("Stopped after %1 of %2. No file was written.")
                    .arg(number(outcome.written.letters), letters(target.letters)),
                {}};
    switch (error.code.value()) {
    case ErrorCode::FileExists:
        return {Tr::tr("%1 already exists. Nothing was written.").arg(file),
                Tr::tr("Choose a different name, or select “Replace the existing file”.")};
    case ErrorCode::FileIsFolder:
        return {Tr::tr("%1 is a folder. Nothing was written.").arg(file), Tr::tr("Add a file name.")};
    case ErrorCode::HeadTooLarge:
        return {Tr::tr("The queue and consumer group names exceed the limit of %1 for the first line of a JSONL "
                       "export. Nothing was written.")
                    .arg(sentences::size(lettersfile::longestHead)),
                Tr::tr("Export as CSV instead.")};
    default:
        break;
    }
    const auto after = outcome.written.letters == 0
        ? Tr::tr("Could not write %1. %2").arg(file, reason(error))
        : Tr::tr("Could not write %1: failed after %2 of %3. %4")
              .arg(file, number(outcome.written.letters), letters(target.letters), reason(error));
    return {
        after.trimmed(),
        target.replace
            ? Tr::tr("No partial file remains, and any existing file is unchanged. Fix the cause, or save elsewhere.")
            : Tr::tr("No partial file remains. Fix the cause, or save elsewhere.")};
}

//! What is not in the file, or not as it was.
QStringList missing(const ExportOutcome &outcome)
{
    QStringList parts;
    if (outcome.tooLarge > 0) {
        auto ids = outcome.tooLargeIds;
        for (auto &id : ids)
            id = visible(id.left(100));
        if (outcome.tooLarge > ids.size())
            ids.append(u"…"_s);
        parts << Tr::tr("Omitted %Ln message(s) too large for this format (limit: %1): %2", nullptr,
                        int(outcome.tooLarge))
                     .arg(sentences::size(lettersfile::longestLine), ids.join(u", "_s));
    }
    if (outcome.leftOut > 0)
        parts << Tr::tr("Exported %Ln message(s) without the decrypted payload(s).", nullptr, int(outcome.leftOut));
    if (outcome.shortened > 0)
        parts << Tr::tr("Truncated %Ln value(s) too long for a spreadsheet cell.", nullptr, int(outcome.shortened));
    return parts;
}

} // namespace

QString amount(const ExportSurvey &survey)
{
    return Tr::tr("%1, %2 of payload data", "12 messages, 4.0 KiB of payload data")
        .arg(letters(survey.letters), sentences::size(survey.payloadBytes));
}

QString ofFormat(ExportFormat format, bool more)
{
    if (format == ExportFormat::Incident)
        return Tr::tr(
            "The messages with the notes, fixes and runs of their failure causes. It opens without a broker.");
    if (format == ExportFormat::Letters)
        return Tr::tr(
            "All message data, with payloads byte for byte. One JSON object per line. The file can be imported again.");
    const QString table = Tr::tr("ID, queue, partition, consumer group, time, error, retries and size, without "
                                 "payloads. Cannot be imported. Text that starts with = + - or @ is prefixed with an "
                                 "apostrophe (') so that spreadsheets do not run it as a formula.");
    return more ? table + u' ' + Tr::tr("Columns that you added to the list are included.") : table;
}

QString ofPayloads(const ExportSurvey &survey, ExportFormat format)
{
    if (format == ExportFormat::Csv)
        return {};
    QStringList parts;
    if (survey.envelopes > 0)
        parts << Tr::tr("%Ln payload(s) could not be decrypted and will be exported encrypted.", nullptr,
                        int(survey.envelopes));
    if (survey.withoutPayload > 0)
        parts << Tr::tr("%Ln message(s) will be exported without a payload because the broker listed none.", nullptr,
                        int(survey.withoutPayload));
    return parts.join(u'\n');
}

QString ofDecrypted(qint64 payloads)
{
    return Tr::tr("%Ln message(s) with a decrypted payload. Decrypted payloads are omitted by default; if you include "
                  "them, anyone with the file can read them.",
                  nullptr, int(payloads));
}

QString ofColumns(qint64 decrypted)
{
    return Tr::tr("Payload columns stay empty for %Ln message(s) with a decrypted payload.", nullptr, int(decrypted));
}

QString ofIncident(const IncidentOutcome &outcome)
{
    qint64 notes = 0;
    qint64 fixes = 0;
    qint64 runs = 0;
    for (const IncidentCause &cause : outcome.incident.causes) {
        notes += cause.note.isEmpty() ? 0 : 1;
        fixes += std::ssize(cause.fixes);
        runs += std::ssize(cause.runs);
    }
    QStringList parts{Tr::tr("Notes: %1 · Fixes: %2 · Runs: %3").arg(number(notes), number(fixes), number(runs))};
    if (outcome.fixesLeftOut > 0)
        parts << Tr::tr("Omitted %Ln fix(es) that may contain masked or decrypted values.", nullptr,
                        int(outcome.fixesLeftOut));
    return parts.join(u'\n');
}

sentences::Message ofOutcome(const ExportOutcome &outcome, const Target &target)
{
    if (outcome.error)
        return ofError(outcome, target);
    return {Tr::tr("%1 exported to %2 (%3).")
                .arg(letters(outcome.written.letters), shownPath(target.file), sentences::size(outcome.bytes)),
            missing(outcome).join(u'\n')};
}

bool isIncomplete(const ExportOutcome &outcome)
{
    return outcome.tooLarge > 0 || outcome.leftOut > 0 || outcome.shortened > 0;
}

QString progress(qint64 done, qint64 all, std::chrono::milliseconds since)
{
    QStringList parts{Tr::tr("%1 of %2").arg(number(done), number(all))};
    if (since.count() >= 1000 && done > 0) {
        parts << Tr::tr("%1 msg/s").arg(number(done * 1000 / since.count()));
        parts << Tr::tr("about %1 s left").arg(number((all - done) * since.count() / done / 1000 + 1));
    }
    return parts.join(u" · "_s);
}

} // namespace dlo::exporttexts
