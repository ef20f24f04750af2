// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/acceptedmapping.h"

#include "command/commandcontext.h"
#include "command/repeatedoptions.h"
#include "base/core/userfile.h"
#include "session/brokerkey.h"
#include "base/storage/lockedfile.h"

#include <QCryptographicHash>
#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo::acceptedmapping {

namespace {

QString mappingFileOf(const QString &journalFile, const ConnectionProfile &profile)
{
    const QByteArray name = QCryptographicHash::hash(brokerKey(profile).toUtf8(), QCryptographicHash::Sha256).toHex();
    return QFileInfo(journalFile).absolutePath() + "/mappings/"_L1 + QString::fromLatin1(name.first(32)) + ".txt"_L1;
}

} // namespace

QString read(const QString &journalFile, const ConnectionProfile &profile)
{
    const auto text = userfile::read(mappingFileOf(journalFile, profile), {.limit = LockedFile::largestSettings});
    return QString::fromUtf8(text.value_or(QByteArray()));
}

Result<void> write(const QString &journalFile, const ConnectionProfile &profile, const QString &mapping)
{
    const QString file = mappingFileOf(journalFile, profile);
    QDir().mkpath(QFileInfo(file).path());
    return LockedFile(file, "mapping"_L1).write(mapping.toUtf8(), FileAccess::Owner);
}

void printHint(CommandContext &context, const MappingProposal &proposal, const QString &queue)
{
    if (proposal.changesCopy)
        context.out().note(u"To accept the mapping: dead-letter-office mapping"_s
                           + nameAndOptions(queue, u" --accept"_s + repeatedConnection(context.arguments())));
}

} // namespace dlo::acceptedmapping
