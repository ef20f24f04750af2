// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/groupfilter.h"

#include "practice/jsondoc.h"

#include <QRegularExpression>

namespace dlo::practice {

std::optional<GroupFilter> GroupFilter::parse(const QByteArray &where)
{
    static const QRegularExpression form(QStringLiteral(R"(^data\.(\w+) *= *'([^']*)'$)"));
    const auto match = form.match(QString::fromUtf8(where));
    if (!match.hasMatch())
        return std::nullopt;
    return GroupFilter{match.captured(1).toUtf8(), match.captured(2).toUtf8()};
}

QByteArray GroupFilter::text() const
{
    return member.isEmpty() ? QByteArray("") : "data." + member + " = '" + value + '\'';
}

bool GroupFilter::accepts(const QByteArray &payload) const
{
    if (member.isEmpty())
        return true;
    const auto doc = JsonDoc::parse(payload, JsonDoc::Rules::Verbatim);
    return doc && doc->root()[member].isString() && doc->root()[member].text() == value;
}

} // namespace dlo::practice
