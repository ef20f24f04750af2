// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/overrides.h"

using namespace Qt::StringLiterals;

namespace dlo {

Overrides Overrides::sendingAgain()
{
    return {.allowed = {sentBefore, u"original-and-copy"_s, u"identical-sent"_s, u"origin-redriven"_s}};
}

std::optional<Overrides> Overrides::ofSideEffects(QStringView word)
{
    if (word == u"skip")
        return Overrides{.skipped = {u"side-effects"_s}};
    if (word == u"allow")
        return Overrides{.allowed = {u"side-effects"_s}};
    if (word == u"force")
        return Overrides{.allowed = {u"side-effects"_s, u"other-messages"_s, u"side-effects-unchecked"_s}};
    return std::nullopt;
}

void Overrides::add(const Overrides &later)
{
    allowed = (allowed - later.skipped) + later.allowed;
    skipped = (skipped - later.allowed) + later.skipped;
}

} // namespace dlo
