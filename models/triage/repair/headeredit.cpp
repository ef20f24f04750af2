// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/headeredit.h"

#include "payload/fix/headerjson.h"
#include "payload/fields/headerchanges.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/list/headerdifference.h"
#include "redrive/plan/headerowners.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! An ID, a time or an address. The name alone does not tell: "__TypeId__" holds a class.
bool headerBelongsToOneMessage(const Header &header)
{
    static const QRegularExpression generated(
        uR"((?=[a-f]*\d)[\da-f]{8}|\d{4}-\d\d-\d\d.\d\d:|\w@\w+\.\w|(?:[a-z]*\d+[a-z]){4})"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression number(uR"(\d{3})"_s);
    const QString text = QString::fromLatin1(header.value.value_or(QByteArray()));
    return text.contains(generated) || (fieldrole::isIdentifier(u'/' + header.name) && text.contains(number));
}

//! It states the type only if that is not \a implied.
QByteArray headerValueInStep(Header header, const QString &implied)
{
    if (header.type == implied)
        header.type.clear();
    return headerjson::write(header);
}

} // namespace

std::expected<FixSteps, NoFix> readHeaderEdit(const std::vector<Header> &own, const std::vector<Header> &edited,
                                              const MessageDecoder &decoder)
{
    if (HeaderOwners(own, edited, decoder).firstProtected())
        return std::unexpected(NoFix::ProtectedHeader);
    const std::vector<HeaderType> &types = decoder.settings().headerTypes;
    FixSteps steps;
    for (const HeaderChange &change : headers::difference(own, edited)) {
        const Header before = change.isAdded() ? Header() : own[size_t(change.before)];
        const Header after = change.isRemoved() ? Header() : edited[size_t(change.after)];
        const QByteArray old = headerValueInStep(before, before.type);
        if (before.value != after.value && headerBelongsToOneMessage(after))
            return std::unexpected(NoFix::IndividualHeader);
        if (change.isAdded()) {
            steps.emplace_back(
                step::Add{headerPlace(after.name), headerValueInStep(after, headerjson::typeOfNew(after, {}, types))});
        } else if (change.isRemoved()) {
            const bool othersStay = std::ranges::contains(edited, before.name, &Header::name);
            const step::Remove remove{headerPlace(before.name), othersStay ? std::optional(old) : std::nullopt};
            if (!std::ranges::contains(steps, FixStep(remove)))
                steps.emplace_back(remove);
        } else if (before.name != after.name) {
            steps.emplace_back(step::Move{headerPlace(before.name), headerPlace(after.name)});
        } else if (change.changed) {
            steps.emplace_back(step::Set{headerPlace(after.name), headerValueInStep(after, before.type), old});
        }
    }
    const auto fix = Change::of({.steps = steps});
    const auto result = fix ? fix->apply({}, {}, own, types).value_or(Changed()).headers : std::nullopt;
    if (!changedHeaderNames(result.value_or(own), edited).isEmpty())
        return std::unexpected(NoFix::NotReproducible);
    return steps;
}

} // namespace dlo
