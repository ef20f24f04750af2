// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/trashtexts.h"

#include "session/brokerkey.h"
#include "views/common/text/visibletext.h"
#include "base/core/errorcode.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo::trashtexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString letters(qint64 count)
{
    return Tr::tr("%Ln message(s)", nullptr, int(count));
}

} // namespace

QString fate(const TrashedLetter &letter)
{
    const bool republished = letter.entry.action == RedriveAction::Republish;
    const bool marks = settlementOf(letter.entry.broker, letter.entry.letter) == Settlement::MarkHandled;
    switch (letter.fate) {
    case TrashFate::Removed:
        if (marks)
            return republished ? Tr::tr("Republished and marked") : Tr::tr("Discarded");
        return republished ? Tr::tr("Republished and deleted") : Tr::tr("Deleted");
    case TrashFate::MayBeRemoved:
        if (marks)
            return republished ? Tr::tr("Republished; may have been marked") : Tr::tr("May have been discarded");
        return republished ? Tr::tr("Republished; may have been deleted") : Tr::tr("May have been deleted");
    case TrashFate::Moved:
        return Tr::tr("Replayed");
    case TrashFate::MayBeMoved:
        break;
    }
    return Tr::tr("May have been replayed");
}

QString elsewhere(const QString &computer)
{
    return Tr::tr("In the trash on %1", "a computer").arg(visible(computer));
}

QString whyNoPayload(const TrashedLetter &letter)
{
    if (const JournalEntry &entry = letter.entry; !entry.computer.isEmpty()) {
        const QString text = isOpen(entry.step)
            ? Tr::tr("%1 did this on %2. Only that computer has the payload, and can resolve the action.")
            : Tr::tr("%1 did this on %2. Only the trash on that computer has the payload.");
        return text.arg(visible(entry.who), visible(entry.computer));
    }
    switch (letter.kept) {
    case TrashKept::Whole:
        return {};
    case TrashKept::LeftOut:
        return Tr::tr("The payload was not stored: it was encrypted on the broker, and the connection was not set to "
                      "keep such payloads.");
    case TrashKept::Locked:
        return Tr::tr("The payload is stored encrypted, and its key is unavailable. Unlock the keychain, or use the "
                      "computer and account that stored it.");
    case TrashKept::NoPayload:
        return Tr::tr("The broker returned no payload, so none was stored.");
    case TrashKept::Emptied:
        break;
    }
    return Tr::tr("The payload, headers and error were permanently deleted from the trash.");
}

QString keyUnavailable(const Error &error)
{
    const sentences::Message cause = sentences::ofError(error);
    return Tr::tr("The trash cannot keep these payloads without its encryption key. %1")
        .arg(cause.what + u' ' + cause.next);
}

QString whyNotPutBack(const TrashedLetter &letter)
{
    if (!letter.entry.computer.isEmpty())
        return whyNoPayload(letter);
    switch (letter.fate) {
    case TrashFate::Moved:
        return Tr::tr("The message was replayed. Republishing it would create a duplicate.");
    case TrashFate::MayBeMoved:
        return Tr::tr("The message may have been replayed. Resolve the outcome first.");
    case TrashFate::MayBeRemoved:
        return Tr::tr("The message may still be in the DLQ. Resolve the outcome first.");
    case TrashFate::Removed:
        break;
    }
    return whyNoPayload(letter);
}

QString amount(const TrashSurvey &survey)
{
    if (survey.letters + survey.others == 0)
        return Tr::tr("no messages");
    const auto size = sentences::size(survey.bytes);
    return survey.others == 0 ? Tr::tr("%1, %2", "12 messages, 4.0 MiB").arg(letters(survey.letters), size)
                              : Tr::tr("%1 and copies of %Ln message(s) from other actions, %2",
                                       "12 messages and copies of 3 ..., 4.0 MiB", int(survey.others))
                                    .arg(letters(survey.letters), size);
}

sentences::Message ofEmptied(const EmptiedTrash &done)
{
    sentences::Message message{
        .what = done.letters == 0
            ? Tr::tr("Nothing was deleted.")
            : Tr::tr("%1 permanently deleted, %2 freed.").arg(letters(done.letters), sentences::size(done.bytes))};
    if (done.spared > 0)
        message.next = Tr::tr("Kept %Ln message(s) with an unresolved outcome.", nullptr, int(done.spared));
    return message;
}

sentences::Message ofExport(const JournalExportOutcome &outcome, const QString &file)
{
    const auto name = visible(QDir::toNativeSeparators(file));
    if (outcome.error) {
        const auto &error = *outcome.error;
        if (error.kind == ErrorKind::Cancelled)
            return {.what = Tr::tr("Export stopped. No file was written.")};
        if (error.code == ErrorCode::FileIsFolder)
            return {.what = Tr::tr("Export failed: %1 is a folder.").arg(name), .next = Tr::tr("Choose another name.")};
        if (error.code == ErrorCode::FileExists)
            return {.what = Tr::tr("Export failed: %1 already exists.").arg(name),
                    .next = Tr::tr("Choose another name.")};
        if (error.code == ErrorCode::FileNotWritten)
            return {.what = Tr::tr("Export failed: could not write %1: %2").arg(name, visible(error.serverText))};
        return sentences::ofError(error);
    }
    sentences::Message message{.what
                               = Tr::tr("Exported %Ln journal record(s) to %1 (%2).", nullptr, int(outcome.entries))
                                     .arg(name, sentences::size(outcome.bytes))};
    if (outcome.leftOut > 0)
        message.next
            = Tr::tr("The export omits %Ln payload(s) encrypted on the broker.", nullptr, int(outcome.leftOut));
    return message;
}

QString rule(const TrashRule &rule)
{
    const auto days = rule.days ? Tr::tr("%Ln day(s)", nullptr, *rule.days) : QString();
    const auto size = rule.bytes ? sentences::size(*rule.bytes) : QString();
    if (rule.days && rule.bytes)
        return Tr::tr("Retention: %1, up to %2.").arg(days, size);
    if (rule.days)
        return Tr::tr("Retention: %1.").arg(days);
    if (rule.bytes)
        return Tr::tr("Retention: up to %1.").arg(size);
    return Tr::tr("Kept indefinitely.");
}

} // namespace dlo::trashtexts
