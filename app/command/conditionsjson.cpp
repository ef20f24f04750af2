// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/conditionsjson.h"

#include "command/jsonrecord.h"
#include "views/common/text/conditiontexts.h"

namespace dlo {

QByteArray conditionsJson(const Decision &decision)
{
    if (!decision.hasConditions())
        return "null";
    QByteArrayList alternatives;
    for (const Likeness &likeness : decision.conditions().likenesses) {
        QList<conditiontexts::Shown> shown = conditiontexts::of(likeness);
        if (!decision.conditions().removed.contains(Conditions::structure))
            shown += {Conditions::structure, conditiontexts::structure()};
        QByteArrayList records;
        for (const auto &[name, text] : std::as_const(shown))
            records += JsonRecord().text("name", name).text("text", text).take();
        alternatives += '[' + records.join(',') + ']';
    }
    return '[' + alternatives.join(',') + ']';
}

} // namespace dlo
