// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/descriptor.h"
#include "base/core/displaytime.h"
#include "views/common/text/sentences.h"

#include "session/fileconnection.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"

#include <QDateTime>
#include <QLocale>
#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

QString generation(const BrokerInfo &info)
{
    if (info.product.isEmpty())
        return Tr::tr("not detected yet");
    const auto name = info.generation.isEmpty() ? info.product : info.product + u' ' + info.generation;
    return info.throughProxy ? Tr::tr("%1 via proxy").arg(name) : name;
}

QString jsonError(const JsonError &error)
{
    return Tr::tr("Line %1, column %2: %3").arg(error.line).arg(error.column).arg(error.clause());
}

QString groupName(const QString &group)
{
    return visible(groupDisplayName(group));
}

QString anyOf(QStringList choices)
{
    if (choices.size() < 2)
        return choices.value(0);
    const QString last = choices.takeLast();
    return Tr::tr("%1 or %2").arg(choices.join(", "_L1), last);
}

QString destination(const Destination &to)
{
    if (to.partition.isEmpty())
        return visible(to.queue);
    return Tr::tr("%1, partition %2").arg(visible(to.queue), visible(to.partition));
}

QString environment(Environment environment)
{
    switch (environment) {
    case Environment::Development:
        return Tr::tr("Development");
    case Environment::Staging:
        return Tr::tr("Staging");
    case Environment::Production:
        return Tr::tr("Production");
    }
    return {};
}

QString connection(const ConnectionProfile &profile)
{
    if (isFileConnection(profile))
        return visible(profile.name);
    return u"%1 · %2"_s.arg(environment(profile.environment).toUpper(), visible(profile.name));
}

QString protection(Protection protection, const QString &keyName)
{
    switch (protection) {
    case Protection::Plain:
        return Tr::tr("not encrypted");
    case Protection::DecryptedByBroker:
        return Tr::tr("decrypted by the broker");
    case Protection::DecryptedHere:
        return keyName.isEmpty() ? Tr::tr("decrypted locally")
                                 : Tr::tr("decrypted locally with key “%1”").arg(visible(keyName));
    case Protection::Envelope:
        return Tr::tr("encrypted, cannot be decrypted locally");
    }
    return {};
}

QString protection(const DeadLetter &letter)
{
    return letter.protectionAssumed ? Tr::tr("encryption unknown, treated as decrypted")
                                    : protection(letter.protection, letter.keyName);
}

QString size(qint64 bytes)
{
    const QLocale locale;
    if (bytes < 1024)
        return Tr::tr("%1 B").arg(locale.toString(bytes));
    return locale.formattedDataSize(bytes, 1, QLocale::DataSizeIecFormat);
}

QString ago(EpochMs then, EpochMs now)
{
    const auto seconds = (now - then) / 1000;
    if (seconds < 60)
        return Tr::tr("just now");
    if (seconds < 3600)
        return Tr::tr("%n min ago", nullptr, int(seconds / 60));
    if (seconds < EpochMs(48) * 3600)
        return Tr::tr("%n h ago", nullptr, int(seconds / 3600));
    return Tr::tr("%n d ago", nullptr, int(seconds / 86400));
}

QString localTime(EpochMs time)
{
    const QDateTime shown = DisplayTime::at(time);
    return shown.toString(u"yyyy-MM-dd HH:mm:ss.zzz ") + DisplayTime::zoneName(shown);
}

QString minuteOrDate(EpochMs time, EpochMs now)
{
    const bool isToday = DisplayTime::at(time).date() == DisplayTime::at(now).date();
    return isToday ? DisplayTime::minute(time) : DisplayTime::dateAndMinute(time);
}

QString dotted(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString utcTime(EpochMs time)
{
    return QDateTime::fromMSecsSinceEpoch(time, QTimeZone::UTC).toString(Qt::ISODateWithMs);
}

} // namespace dlo::sentences
