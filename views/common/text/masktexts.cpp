// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/masktexts.h"

#include "views/common/text/headersentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo::masktexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

} // namespace

QString whyHidden(const MaskedPayload &payload)
{
    switch (payload.state) {
    case MaskedPayload::State::Missing:
        return Tr::tr("The payload is not available.");
    case MaskedPayload::State::Encrypted:
        return Tr::tr("The whole payload is hidden because it is encrypted.");
    case MaskedPayload::State::NotJson:
        return Tr::tr("The whole payload is hidden because it is not a JSON object or array.");
    case MaskedPayload::State::NotEvaluated:
        return Tr::tr("The whole payload is hidden because a masking rule could not be evaluated on it.");
    case MaskedPayload::State::Unchanged:
    case MaskedPayload::State::Masked:
        break;
    }
    return {};
}

QString headers(const std::vector<Header> &headers)
{
    constexpr qsizetype longestName = 200;
    QStringList lines;
    for (const Header &header : headers)
        lines.append(visible(header.name.left(longestName)) + ": "_L1 + sentences::headerValue(header.value));
    return lines.join(u'\n');
}

QString appliedRules(const QStringList &rules)
{
    constexpr qsizetype longest = 1000;
    QStringList titles;
    for (const QString &rule : rules)
        titles << MaskRule::ofId(rule).title();
    return Tr::tr("Masking rules: %1. Other private data may remain.")
        .arg(titles.isEmpty() ? Tr::tr("not recorded") : visible(titles.join(", "_L1).left(longest)));
}

QString revealFirst()
{
    return Tr::tr("This would expose masked data. Reveal it first.");
}

} // namespace dlo::masktexts
