// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/text/fixtexts.h"

#include "masking/displaymask.h"
#include "content/maskmarker.h"
#include "views/text/decodersentences.h"
#include "views/text/visibletext.h"

#include <QCoreApplication>

#include <algorithm>

namespace dlo::fixtexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString shownFixValue(const FixOperation &step, const QString &json)
{
    const bool isContainer = json.startsWith(u'{') || json.startsWith(u'[');
    return DisplayMask::active().mayMask(step.path, isContainer) ? QString(maskmarker::text) : visible(json);
}

QString describeStep(const FixOperation &step)
{
    constexpr qsizetype longestRepeated = 24;
    const QString path = step.path.isEmpty() ? Tr::tr("(root)") : visible(step.path);
    const QString before = shownFixValue(step, step.oldValue);
    const QString after = shownFixValue(step, step.newValue);
    switch (step.kind) {
    case FixOperation::Kind::Replace:
        return (before.size() <= longestRepeated ? Tr::tr("%1: %2 → %3, only where it is %2")
                                                 : Tr::tr("%1: %2 → %3, only where it has the old value"))
            .arg(path, before, after);
    case FixOperation::Kind::Add:
        return Tr::tr("%1: add %2, never overwriting a value").arg(path, after);
    case FixOperation::Kind::Remove:
        return Tr::tr("%1: remove, only where it is %2").arg(path, before);
    case FixOperation::Kind::Rename:
        return Tr::tr("%1: rename to %2, only where that name is free").arg(path, visible(step.newPath));
    case FixOperation::Kind::Copy:
        return Tr::tr("%1: copy to %2").arg(path, visible(step.newPath));
    case FixOperation::Kind::Discard:
        return Tr::tr("%1: remove, whatever its value").arg(path);
    case FixOperation::Kind::Require:
        break;
    }
    return Tr::tr("Only where %1 is %2").arg(path, before);
}

} // namespace

QString describe(const Change &fix, std::span<const FixOperation> steps)
{
    constexpr std::size_t mostSteps = 5;
    if (fix.specification().kind == ChangeSpecification::Kind::None)
        return Tr::tr("No change");
    QStringList lines;
    for (const FixOperation &step : steps.first(std::min(mostSteps, steps.size())))
        lines.append(describeStep(step));
    if (steps.size() > mostSteps)
        lines.append(Tr::tr("and %Ln more step(s)", nullptr, int(steps.size() - mostSteps)));
    if (const ChangeSpecification &of = fix.specification(); of.kind == ChangeSpecification::Kind::Lookup)
        lines.append(
            Tr::tr("%1: from a CSV file, by %2").arg(visible(of.lookup.set.join(u", ")), visible(of.lookup.match)));
    else if (of.kind == ChangeSpecification::Kind::Convert)
        lines.append(Tr::tr("%1: convert (%2)")
                         .arg(visible(of.convert.place),
                              QLatin1StringView(ConvertSpecification::names[std::size_t(of.convert.to)])));
    else if (steps.empty())
        lines.append(Tr::tr("Custom change"));
    if (const auto &decoders = fix.specification().decoders; !decoders.empty())
        lines.append(Tr::tr("Decoded as %1 and encoded again").arg(sentences::decoderChain(decoders)));
    return lines.join(u'\n');
}

} // namespace dlo::fixtexts
