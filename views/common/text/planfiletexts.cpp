// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/planfiletexts.h"

#include "views/common/text/visibletext.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/plantexts.h"
#include "base/core/errorcode.h"

#include <QCoreApplication>
#include <QLocale>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::planfiletexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

using plantexts::number;

QString whereIn(const PlanFault &fault)
{
    return fault.line > 0 ? Tr::tr(" (line %1)").arg(number(fault.line)) : QString();
}

sentences::Message ofHead(const PlanFault &fault)
{
    const auto next = Tr::tr("Save the plan again with the program that created it, or open it in a newer version.");
    const auto member = visible(fault.member);
    if (fault.change)
        return {Tr::tr("Cannot open the plan: its patch is invalid. %1").arg(changesentences::ofError(*fault.change)),
                next};
    if (fault.error.code == ErrorCode::PlanUnknownMember)
        return {Tr::tr("Cannot open the plan: the unknown field “%1” may affect the run.").arg(member), next};
    if (fault.error.code == ErrorCode::PlanMissingMember)
        return {Tr::tr("Cannot open the plan: the field “%1” is missing.").arg(member), next};
    return {Tr::tr("Cannot open the plan: the field “%1” has an invalid value.").arg(member), next};
}

QString connection(const LettersSource &source)
{
    const auto name = visible(source.connection);
    const auto address = visible(source.address);
    if (name.isEmpty() || address.isEmpty())
        return name + address;
    return Tr::tr("%1 (%2)", "name of a connection and its address").arg(name, address);
}

QString leftOut(qint64 letters)
{
    return Tr::tr("The file omits %Ln decrypted payload(s). Messages without a payload cannot be republished.", nullptr,
                  int(letters));
}

} // namespace

sentences::Message ofFault(const PlanFault &fault)
{
    const auto &code = fault.error.code;
    if (fault.error.kind == ErrorKind::Cancelled)
        return {Tr::tr("Stopped. The file was not opened."), {}};
    if (fault.file)
        return {visible(fault.file->sentence()), Tr::tr("Check the file or choose another.")};
    switch (errorCodeOf(code)) {
    case ErrorCode::PlanEmpty:
        return {Tr::tr("The file is empty."), Tr::tr("Choose another file.")};
    case ErrorCode::PlanLettersFile:
        return {Tr::tr("The file contains exported messages, not a plan."),
                Tr::tr("Use “Import messages…” to publish them to a queue.")};
    case ErrorCode::PlanForeign:
        return {Tr::tr("The file is not a Dead Letter Office plan."), Tr::tr("Choose another file.")};
    case ErrorCode::PlanNewer:
        return {Tr::tr("Cannot open the file: it was created by a newer version of Dead Letter Office."),
                Tr::tr("Open it in that version.")};
    case ErrorCode::PlanIncomplete:
        return {Tr::tr("Cannot open the file: it is truncated."), Tr::tr("Copy it again from its source.")};
    case ErrorCode::PlanDamaged:
        return {Tr::tr("Cannot open the plan: it is damaged or was modified%1. Partial plans are not run.")
                    .arg(whereIn(fault)),
                Tr::tr("Copy it again from its source, or create a new plan.")};
    case ErrorCode::PlanTooManyLetters:
        return {Tr::tr("Cannot open the plan: it exceeds the limit of %1 messages.").arg(number(planfile::mostLetters)),
                Tr::tr("Split it into smaller plans.")};
    case ErrorCode::PlanTooLarge:
        return {Tr::tr("Cannot open the plan: its headers and other fields exceed the limit of %1.")
                    .arg(QLocale().formattedDataSize(planfile::mostHeld, 0)),
                Tr::tr("Split it into smaller plans.")};
    case ErrorCode::PlanFileChanged:
        return {Tr::tr("Cannot open the file: it changed while being read."), Tr::tr("Try again.")};
    case ErrorCode::FileIsFolder:
        return {Tr::tr("The path is a folder."), Tr::tr("Choose a file.")};
    case ErrorCode::FileNotRead:
        return {Tr::tr("Cannot open the file: %1").arg(visible(fault.error.serverText)),
                Tr::tr("Check the file or choose another.")};
    default:
        return ofHead(fault);
    }
}

sentences::Message ofWritten(const PlanWritten &written)
{
    if (!written.error) {
        auto what = Tr::tr("Plan saved with %Ln message(s).", nullptr, int(written.letters));
        if (written.leftOut > 0)
            what += u' ' + leftOut(written.leftOut);
        return {what, {}};
    }
    const auto &code = written.error->code;
    const auto nothing = Tr::tr("Nothing was saved.");
    if (written.error->kind == ErrorKind::Cancelled)
        return {Tr::tr("Stopped. %1").arg(nothing), {}};
    switch (errorCodeOf(code)) {
    case ErrorCode::FileExists:
        return {Tr::tr("The file already exists. %1").arg(nothing),
                Tr::tr("Choose another name or select “Replace the existing file”.")};
    case ErrorCode::ChangeDecrypted:
        return {nothing, decryptedChange()};
    case ErrorCode::PlanFileInUse:
        return {Tr::tr("This plan reads its messages from that file. %1").arg(nothing), Tr::tr("Choose another name.")};
    case ErrorCode::FileIsFolder:
        return {Tr::tr("The path is a folder. %1").arg(nothing), Tr::tr("Add a file name.")};
    case ErrorCode::PlanFileChanged:
    case ErrorCode::PlanFileNotRead:
        return {Tr::tr("The source file has changed since it was opened. %1").arg(nothing),
                Tr::tr("Open the plan again.")};
    case ErrorCode::FileNotWritten:
        return {Tr::tr("Could not write the file: %1. %2").arg(visible(written.error->serverText), nothing),
                Tr::tr("Fix the cause, or save elsewhere.")};
    case ErrorCode::HeadTooLarge:
        return {Tr::tr("The payload change exceeds the limit of %1. %2")
                    .arg(sentences::size(planfile::longestHead), nothing),
                {}};
    case ErrorCode::LetterTooLarge:
        return {Tr::tr("Message %1 exceeds the line size limit of %2. %3")
                    .arg(visible(written.rowId), sentences::size(lettersfile::longestLine), nothing),
                Tr::tr("Create a plan without it.")};
    case ErrorCode::PlanTooManyLetters:
        return {Tr::tr("The plan exceeds the limit of %1 messages. %2").arg(number(planfile::mostLetters), nothing),
                Tr::tr("Split it into smaller plans.")};
    default:
        return {Tr::tr("Could not write the file: %1. %2").arg(visible(code), nothing), {}};
    }
}

QString decryptedChange()
{
    return Tr::tr("The fix may contain decrypted values, so the plan can be saved only with “Include decrypted "
                  "payloads”. Both are then visible to anyone who can read the file.");
}

QString ofDecrypted(qint64 payloads)
{
    return Tr::tr("%Ln decrypted payload(s) will be omitted by default. Messages without a payload can be replayed or "
                  "deleted, but not republished. Included payloads are visible to anyone who can read the file.",
                  nullptr, int(payloads));
}

QString origin(const PlanHead &head)
{
    QStringList parts;
    if (!head.name.isEmpty())
        parts.append(Tr::tr("“%1”").arg(visible(head.name)));
    if (!head.who.isEmpty())
        parts.append(Tr::tr("created by %1").arg(visible(head.who)));
    if (head.madeAt > 0)
        parts.append(sentences::localTime(head.madeAt));
    if (const auto broker = connection(head.source); !broker.isEmpty())
        parts.append(Tr::tr("for %1").arg(broker));
    return parts.join(u" · "_s);
}

QString noticeOfPlan(const SavedPlan &plan, bool isElsewhere)
{
    QStringList lines;
    if (const auto words = origin(plan.head); !words.isEmpty())
        lines.append(Tr::tr("Saved plan: %1").arg(words));
    if (isElsewhere)
        lines.append(u"⚠ "_s
                     + Tr::tr("This plan was created for a different broker. Its messages are not in this broker's "
                              "DLQs and can only be published here as new messages."));
    if (plan.leftOut > 0)
        lines.append(u"⚠ "_s + leftOut(plan.leftOut));
    if (plan.whole)
        lines.append(Tr::tr("Payloads are read from the file during the run. Do not change the file until the run "
                            "ends. A dry run shows which messages the patch applies to."));
    return lines.join(u'\n');
}

QStringList warningsOfImport(const ImportedLetters &imported, bool acceptsChanges)
{
    QStringList warnings;
    const int changed = int(imported.changedCount);
    if (imported.format.kind == ImportFormat::Kind::Dump && !imported.plan.letters.empty())
        warnings.append(Tr::tr(
            "The file may contain messages that were already redriven or discarded. This cannot be checked, so they "
            "would be sent too. The originals stay open in the DLQ. To redrive them, open the DLQ instead."));
    else if (imported.format.kind != ImportFormat::Kind::Export && !imported.plan.letters.empty())
        warnings.append(Tr::tr("Plain payloads have no IDs. If you imported this file before and have changed it "
                               "since, its messages will be sent again."));
    if (imported.ending.cut)
        warnings.append(Tr::tr("The file is truncated. Messages may be missing."));
    if (changed > 0 && acceptsChanges)
        warnings.append(Tr::tr("Includes %Ln changed payload(s).", nullptr, changed));
    else if (changed > 0)
        warnings.append(Tr::tr("Skipped %Ln message(s) whose payload was changed.", nullptr, changed));
    else if (imported.ending.changed)
        warnings.append(
            Tr::tr("The file was modified after export. The payloads are unchanged; check the other fields."));
    if (imported.ending.problems > 0)
        warnings.append(
            Tr::tr("Skipped %Ln invalid line(s), starting at line %1.", nullptr, int(imported.ending.problems))
                .arg(number(imported.rejected.front().line)));
    if (imported.repeated > 0)
        warnings.append(Tr::tr("Skipped %Ln repeat(s) of earlier messages.", nullptr, int(imported.repeated)));
    if (imported.plan.leftOut > 0)
        warnings.append(leftOut(imported.plan.leftOut));
    return warnings;
}

QString linesOfImport(const ImportedLetters &imported)
{
    constexpr size_t mostShown = 1000; // of each kind, since the GUI thread lays them out
    QStringList lines;
    for (FileFault fault : imported.rejected | std::views::take(mostShown)) {
        fault.file.clear();
        lines.append(visible(fault.sentence()));
    }
    for (const ChangedPayload &changed : imported.changed | std::views::take(mostShown)) {
        const QString what = changed.id.isEmpty() ? Tr::tr("The payload was changed.")
                                                  : Tr::tr("The payload of %1 was changed.").arg(changed.id.left(200));
        lines.append(visible(FileFault{.line = changed.line, .detail = what}.sentence()));
    }
    if (const qint64 more = imported.ending.problems + imported.changedCount - lines.size(); more > 0)
        lines.append(Tr::tr("Not listed: %Ln more line(s).", nullptr, int(more)));
    return lines.join(u'\n');
}

QString noticeOfImport(const ImportedLetters &imported, bool acceptsChanges, const QString &address)
{
    const PlanHead &head = imported.plan.head;
    const bool hasHead = head.madeAt > 0;
    QStringList lines{
        hasHead ? Tr::tr("Exported %1 from %2. Each message is published as a new message. Nothing is deleted.")
                      .arg(sentences::localTime(head.madeAt), connection(head.source))
                : Tr::tr("Format: %1. Each message is published as a new message. Nothing is deleted.")
                      .arg(imported.format.name())};
    QStringList warnings = warningsOfImport(imported, acceptsChanges);
    if (hasHead && head.source.address != address)
        warnings.prepend(Tr::tr(
            "The export is from a different broker. Check that the queue names are correct for this connection."));
    for (const QString &warning : std::as_const(warnings))
        lines.append(u"⚠ "_s + warning);
    return lines.join(u'\n');
}

sentences::Message nothingToDoHere(const PlanHead &head)
{
    return {
        Tr::tr("Cannot open the plan: it deletes dead letters on a different broker, %1.").arg(connection(head.source)),
        Tr::tr("Switch to that connection and open the plan again.")};
}

sentences::Message noLetters()
{
    return {Tr::tr("The file contains no usable messages."), Tr::tr("Choose another file.")};
}

} // namespace dlo::planfiletexts
