// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/lookuptemplate.h"

#include "content/decodedmessage.h"
#include "change/values/lookuptable.h"
#include "exchange/csvrow.h"
#include "storage/lockedfile.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo {

LookupTemplate LookupTemplate::of(const std::vector<LookupField> &fields, const RedrivePlan &plan,
                                  const RepublishRules &rules)
{
    CsvRow heading;
    for (const LookupField &field : fields)
        heading.text(field.column);
    LookupTemplate result{.csv = "\xEF\xBB\xBF" + heading.bytes()};
    const LookupField &match = fields.front();
    QSet<QByteArray> keys;
    for (const DeadLetter &planned : plan.letters) {
        const DeadLetter letter = rules.decoder().unwrapped(plan.wholeOf(planned).value_or(planned));
        const SchemaContext context = rules.changeContextOf(letter);
        const auto read
            = match.path.empty() ? std::unexpected(Refusal()) : DecodedMessage::of(letter.payload.bytes(), context);
        const auto key = match.keyIn(read ? read->json() : nullptr, context);
        result.withoutKey += key ? 0 : 1;
        if (!key || keys.contains(*key))
            continue;
        keys.insert(*key);
        result.hasDecryptedKeys |= read && (read->isDecrypted() || letter.protection != Protection::Plain);
        CsvRow row;
        row.text(LookupTable::protectedKey(QString::fromUtf8(*key)));
        for (std::size_t i = 1; i < fields.size(); ++i)
            row.word({});
        result.csv += row.bytes();
    }
    result.rows = keys.size();
    return result;
}

Result<void> LookupTemplate::write(const QString &file) const
{
    return LockedFile(file, "template"_L1).write(csv, exportAccess(hasDecryptedKeys));
}

} // namespace dlo
