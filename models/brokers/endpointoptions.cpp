// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/endpointoptions.h"

using namespace Qt::StringLiterals;

namespace dlo {

QStringList enteredQueues(const QMap<QString, QString> &options)
{
    auto queues = options.value(queuesOption).replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
    queues.removeDuplicates();
    return queues;
}

Error otherAccountError(const QString &bound, const QString &actual)
{
    return {.kind = ErrorKind::Rejected, .code = u"other-account"_s, .serverText = bound + u'\n' + actual};
}

Error unknownAccountError(const QString &bound)
{
    return {.kind = ErrorKind::Rejected, .code = u"account-unknown"_s, .serverText = bound};
}

bool isAccountError(const Error &error)
{
    return error.code == "other-account"_L1 || error.code == "account-unknown"_L1;
}

} // namespace dlo
