// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/changefile.h"

#include "command/commandcontext.h"
#include "command/commandfiles.h"
#include "views/common/text/changesentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

FileFault changeFault(const ChangeError &error, const QString &file, const QByteArray &text, ChangeError::Part whole)
{
    using Code = ChangeError::Code;
    QString cause = changesentences::ofError(error);
    // Other offsets of a saved change count from inside one of its strings.
    if (error.part != whole)
        return {.file = file, .detail = u"In the saved change's patch or value: "_s + cause};
    const bool isPatch = whole == ChangeError::Part::Text;
    if (isPatch && error.code == Code::JsonPatchAsMergePatch)
        return {.file = file, .detail = cause + u" Use --json-patch."_s};
    if (isPatch && error.code == Code::MergePatchAsJsonPatch)
        return {.file = file, .detail = cause + u" Use --merge-patch."_s};
    if (error.code == Code::NotJson && error.json) {
        const auto rest = QByteArrayView(text).sliced(std::min(error.offset, text.size()));
        const bool isComment = rest.startsWith("//") || rest.startsWith("/*") || rest.startsWith('#');
        cause = isComment ? u"JSON does not allow comments."_s : error.json->reason();
    }
    return FileFault::at(file, text, error.code == Code::TooDeep ? -1 : error.offset, cause);
}

} // namespace

std::expected<Change, ExitCode> readChangeFile(CommandContext &context, const QString &option)
{
    const QString file = context.arguments().value(option);
    const bool isSaved = option == "change"_L1;
    const auto text = commandfiles::read(context, file, isSaved ? Change::maxEditedPayload : Change::maxSpecification);
    if (!text)
        return std::unexpected(text.error());
    const auto change = isSaved
        ? Change::fromJson(*text).and_then([](const Change &saved) { return Change::of(saved.specification()); })
        : Change::of({.steps = {option == "json-patch"_L1 ? FixStep(step::Patch{*text}) : step::Merge{*text}}});
    if (change)
        return *change;
    const auto whole = isSaved ? ChangeError::Part::Saved : ChangeError::Part::Text;
    return std::unexpected(commandfiles::fail(context, changeFault(change.error(), file, *text, whole), u"change"_s));
}

} // namespace dlo
