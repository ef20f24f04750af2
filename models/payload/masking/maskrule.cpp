// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskrule.h"

#include "payload/fields/headerfield.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! In the order of MaskRule::Kind.
constexpr std::array patternIds{"pattern:email"_L1, "pattern:card"_L1, "pattern:secret"_L1,  "pattern:phone"_L1,
                                "pattern:iban"_L1,  "pattern:ip"_L1,   "pattern:personal"_L1};

} // namespace

QString MaskRule::id() const
{
    if (isPattern())
        return patternIds[std::size_t(kind)];
    return kind == Kind::Header ? QString("header:"_L1 + name) : name;
}

MaskRule MaskRule::ofId(const QString &id)
{
    if (const auto *found = std::find(patternIds.begin(), patternIds.end(), id); found != patternIds.end())
        return {Kind(found - patternIds.begin())};
    const QString header = headerNameIn(id);
    return header.isEmpty() ? MaskRule{Kind::Field, id} : MaskRule{Kind::Header, header};
}

QString MaskRule::title() const
{
    switch (kind) {
    case Kind::Email:
        return tr("E-mail addresses");
    case Kind::Card:
        return tr("Card numbers");
    case Kind::Secret:
        return tr("Passwords and tokens");
    case Kind::Phone:
        return tr("Phone numbers");
    case Kind::Iban:
        return tr("IBANs");
    case Kind::IpAddress:
        return tr("IP addresses");
    case Kind::Personal:
        return tr("Names, addresses and IDs");
    case Kind::Field:
    case Kind::Header:
        break;
    }
    return id();
}

} // namespace dlo
