// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "views/common/text/sentencescontext.h"
#include "base/core/errorcode.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

QString withReason(const QString &what, const QString &reason)
{
    // One arg() for all: the reason may hold "%1" itself.
    return reason.isEmpty() ? what : Tr::tr("%1 Reason: “%2”").arg(what, reason.simplified().left(300));
}
} // namespace

bool canBeKeptAside(const Error &error)
{
    return error.code == ErrorCode::JournalCorrupt || error.code == ErrorCode::JournalForeign
        || error.code == ErrorCode::JournalNewer || error.code == ErrorCode::JournalOlder
        || error.code == ErrorCode::JournalGone;
}

Message ofJournal(const Error &error, const QString &file)
{
    const auto path = QDir::toNativeSeparators(file);
    const auto readOnly = Tr::tr("Messages can be read, but not sent or deleted.");
    switch (error.code.value()) {
    case ErrorCode::JournalCorrupt:
        return {withReason(Tr::tr("The journal %1 is corrupt. %2").arg(path, readOnly), error.serverText),
                Tr::tr("Restore an intact copy and refresh, or set the file aside and start a new journal.")};
    case ErrorCode::JournalGone:
        return {Tr::tr("The journal %1 was deleted or replaced while in use. %2").arg(path, readOnly),
                Tr::tr("Restore the journal and refresh, or set aside any file in its place and start a new journal.")};
    case ErrorCode::JournalForeign:
        return {Tr::tr("The journal file %1 is another program's database. %2").arg(path, readOnly),
                Tr::tr("Restore the journal and refresh, or set the file aside and start a new journal.")};
    case ErrorCode::JournalNewer:
        return {Tr::tr("The journal %1 was written by a newer version of Dead Letter Office. %2").arg(path, readOnly),
                Tr::tr("Use the newer version, or set the file aside and start a new journal.")};
    case ErrorCode::JournalOlder:
        return {Tr::tr("The journal %1 was written by an early development version that did not record the broker of "
                       "each action. %2")
                    .arg(path, readOnly),
                Tr::tr("Set the file aside and start a new journal.")};
    default:
        return {
            withReason(Tr::tr("The journal %1 cannot be opened or written. %2").arg(path, readOnly), error.serverText),
            Tr::tr("Check the folder's free space and permissions, then try again.")};
    }
}

} // namespace dlo::sentences
