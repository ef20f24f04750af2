// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/siblingsent.h"

#include "journal/journalrow.h"

#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::siblingsent {

namespace {

//! LetterKey::toString() without its row id: queue/partition/transaction/group/time.
constexpr auto withoutRowId = "substr(letter_key, instr(letter_key, '/') + 1)"_L1;

} // namespace

QString createIndex()
{
    return u"CREATE INDEX IF NOT EXISTS sent_messages ON entries(broker, %1) WHERE may_have_been_sent"_s.arg(
        withoutRowId);
}

QString select()
{
    static const QString text
        = u"SELECT 1 FROM entries INDEXED BY sent_messages WHERE broker=? AND %1>? AND %1<? AND instr(%1, ?)<>1 AND "
          "may_have_been_sent AND action<>'remove' AND (run=0 OR run<>?) LIMIT 1"_s.arg(withoutRowId);
    return text;
}

bool bind(QSqlQuery &query, const QString &broker, const LetterKey &letter, qint64 run)
{
    if (letter.transactionId.isEmpty() || letter.group.isEmpty())
        return false;
    const QString key = letter.toString();
    const QString message = key.section(u'/', 1, 3);
    query.bindValue(0, journalrow::text(broker));
    query.bindValue(1, QString(message + u'/'));
    query.bindValue(2, QString(message + u'0')); // the character after '/'
    query.bindValue(3, QString(key.section(u'/', 1, 4) + u'/'));
    query.bindValue(4, run);
    return true;
}

} // namespace dlo::siblingsent
