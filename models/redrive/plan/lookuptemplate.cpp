// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/lookuptemplate.h"

#include "payload/fields/decodedmessage.h"
#include "payload/fix/values/lookuptable.h"
#include "payload/fields/exactstring.h"
#include "messages/exchange/csvrow.h"
#include "base/storage/lockedfile.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The JSON of a single value; empty for anything else.
QByteArray currentValueOf(const LookupField &field, const JsonIndex *payload)
{
    const auto value = payload ? pointerpath::find(*payload, field.path) : std::nullopt;
    return value && !payload->isContainer(*value) && !payload->isNull(*value) ? payload->token(*value).toByteArray()
                                                                              : QByteArray();
}

QByteArray templateRow(const QByteArray &key, const QByteArrayList &current)
{
    CsvRow row;
    row.text(LookupTable::protectedKey(QString::fromUtf8(key)));
    for (qsizetype column = 0; column < current.size(); ++column)
        row.word({});
    for (const QByteArray &json : current) {
        if (json.startsWith('"'))
            row.text(QString::fromUtf8(exactstring::unescape(json)));
        else
            row.word(json);
    }
    return row.bytes();
}

} // namespace

LookupTemplate LookupTemplate::of(const std::vector<LookupField> &fields, const RedrivePlan &plan,
                                  const RepublishRules &rules, Decrypted decrypted)
{
    const LookupField &match = fields.front();
    const auto set = std::span(fields).subspan(1);
    LookupTemplate result;
    QByteArrayList keys;
    QHash<QByteArray, QByteArrayList> currentByKey;
    for (const DeadLetter &planned : plan.letters) {
        const DeadLetter letter = rules.decoder().unwrapped(plan.wholeOf(planned).value_or(planned));
        const SchemaContext context = rules.changeContextOf(letter);
        const auto read = DecodedMessage::of(letter.payload.bytes(), context);
        const auto key = match.keyIn(read ? read->json() : nullptr, context);
        result.withoutKey += key ? 0 : 1;
        if (!key)
            continue;
        const bool isDecrypted = read && (read->isDecrypted() || letter.protection != Protection::Plain);
        const bool showsValues = read && (!isDecrypted || decrypted == Decrypted::Included);
        result.hasDecryptedValues |= isDecrypted && (showsValues || !match.path.empty());
        const bool isFirst = !currentByKey.contains(*key);
        if (isFirst)
            keys += *key;
        QByteArrayList &current = currentByKey[*key];
        current.resize(std::ssize(set));
        for (qsizetype column = 0; const LookupField &field : set) {
            const QByteArray value = currentValueOf(field, showsValues ? read->json() : nullptr);
            current[column] = isFirst || current[column] == value ? value : QByteArray(); // one row stands for all
            ++column;
        }
    }
    CsvRow heading;
    for (const LookupField &field : fields)
        heading.text(field.column);
    for (const LookupField &field : set)
        heading.text(field.column + u" (current)"_s);
    result.csv = "\xEF\xBB\xBF" + heading.bytes();
    for (const QByteArray &key : std::as_const(keys))
        result.csv += templateRow(key, currentByKey.value(key));
    result.rows = keys.size();
    return result;
}

Result<void> LookupTemplate::write(const QString &file) const
{
    return LockedFile(file, "template"_L1).write(csv, exportAccess(hasDecryptedValues));
}

} // namespace dlo
