// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/brokerkey.h"

#include "session/connectionprofile.h"
#include "brokers/descriptor.h"

namespace dlo {

QString brokerKey(const QString &kind, const QUrl &url)
{
    return kind + u' ' + descriptorFor(kind).addressKey(url);
}

QString brokerKey(const ConnectionProfile &profile)
{
    QString key = brokerKey(profile.kind, profile.url);
    if (descriptorFor(profile.kind).sharesAddress())
        key += u' ' + profile.id;
    if (const QString scope = descriptorFor(profile.kind).scopeKey(profile.options); !scope.isEmpty())
        key += u' ' + scope;
    return profile.instance.isEmpty() ? key : key + u' ' + profile.instance;
}

Settlement settlementOf(const QString &brokerKey, const LetterKey &letter)
{
    return descriptorFor(brokerKey.section(u' ', 0, 0)).isSettledByMark(letter) ? Settlement::MarkHandled
                                                                                : Settlement::Delete;
}

RestoreMethod restoreMethodOf(const QString &brokerKey, const LetterKey &letter)
{
    return descriptorFor(brokerKey.section(u' ', 0, 0)).restoreMethod(letter);
}

} // namespace dlo
