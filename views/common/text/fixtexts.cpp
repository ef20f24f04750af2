// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/fixtexts.h"

#include "views/common/text/changesentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

namespace dlo::fixtexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString agreeingSamples(const Evidence &evidence)
{
    const QString samples = evidence.source == Expectations::Source::Processed ? Tr::tr("%L1 of %L2 processed messages")
        : evidence.source == Expectations::Source::HeldCopies                  ? Tr::tr("%L1 of %L2 repaired messages")
                                                                               : Tr::tr("%L1 of %L2 healthy messages");
    return samples.arg(evidence.agreeing).arg(evidence.total);
}

} // namespace

QString evidence(const Evidence &evidence)
{
    const auto of = [&evidence](const QString &samples, const QString &schema) {
        return evidence.source == Expectations::Source::Schema ? schema : samples.arg(agreeingSamples(evidence));
    };
    switch (evidence.kind) {
    case Evidence::Kind::Syntax:
        return Tr::tr("The result is valid JSON.");
    case Evidence::Kind::Type:
        return of(Tr::tr("%1 have this type."), Tr::tr("The schema requires this type."));
    case Evidence::Kind::Format:
        return of(Tr::tr("%1 have this format."), Tr::tr("The schema requires this format."));
    case Evidence::Kind::Value:
        return of(Tr::tr("%1 have this value."), Tr::tr("The schema names this value."));
    case Evidence::Kind::Member:
        return of(Tr::tr("%1 have this field."), Tr::tr("The schema requires this field."));
    case Evidence::Kind::NoMember:
        return of(Tr::tr("%1 do not have this field."), Tr::tr("The schema does not have this field."));
    case Evidence::Kind::Error:
        break;
    }
    return Tr::tr("The consumer's error asks for this.");
}

QString example(const FixExample &example)
{
    if (example.before == example.after)
        return Tr::tr("%1 stays").arg(visible(example.before));
    return QStringLiteral("%1 → %2").arg(example.before.isEmpty() ? Tr::tr("(absent)") : visible(example.before),
                                         example.after.isEmpty() ? Tr::tr("(removed)") : visible(example.after));
}

QString noFix(NoFix reason)
{
    switch (reason) {
    case NoFix::Unchanged:
        return Tr::tr("The payload has not been edited.");
    case NoFix::FormattingOnly:
        return Tr::tr("The edit changes only the formatting or the order of fields.");
    case NoFix::OriginalNotJson:
        return Tr::tr("The original is not JSON, and no general rule gives your edit.");
    case NoFix::EditedNotJson:
        return Tr::tr("The edited payload is not valid JSON.");
    case NoFix::WholeValue:
        return Tr::tr("The edit replaces the whole payload. A fix can only change its fields.");
    case NoFix::DuplicateName:
        return Tr::tr("A duplicate key makes the edit ambiguous.");
    case NoFix::NotDecodable:
        return Tr::tr("The decoders cannot read both the original and the edited payload.");
    case NoFix::NotReversible:
        return changesentences::ofRefusal(Refusal::Code::NotEncodable);
    case NoFix::TooLarge:
        return Tr::tr("The edit is too large for a fix.");
    case NoFix::MaskedValue:
        return Tr::tr("The edit changes a masked value. A fix can only rename, move, copy or remove one.");
    case NoFix::IndividualValue:
        return Tr::tr("The value belongs to this message, so it is not copied to others.");
    case NoFix::IndividualHeader:
        return Tr::tr("The header's new value belongs to this message. To give each its own, edit an export.");
    case NoFix::ProtectedHeader:
        return Tr::tr("The edit changes a header that belongs to the broker or the redrive.");
    case NoFix::NotReproducible:
        break;
    }
    return Tr::tr("The edit cannot be expressed as steps.");
}

} // namespace dlo::fixtexts
