// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queentemporarygroup.h"

#include "brokers/sha256.h"
#include "base/platform/processes.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSysInfo>

using namespace Qt::StringLiterals;

namespace dlo::queen::temporarygroup {

namespace {

constexpr auto namePrefix = "dead-letter-office-temp-"_L1;

QRegularExpressionMatch partsOfName(const QString &group)
{
    static const QRegularExpression name(
        QRegularExpression::anchoredPattern(namePrefix + uR"((\d{1,15})-([0-9a-f]{8})-(\d{1,9})-\d+)"_s));
    return name.match(group);
}

QString thisComputer()
{
    static const QString id = QString::fromLatin1(
        Sha256::hexOf(QByteArray(QSysInfo::machineUniqueId() + QSysInfo::machineHostName().toUtf8())).first(8));
    return id;
}

} // namespace

QString newName(EpochMs now)
{
    return u"%1%2-%3-%4-%5"_s.arg(namePrefix, QString::number(now), thisComputer(),
                                  QString::number(QCoreApplication::applicationPid()),
                                  QString::number(QRandomGenerator::global()->generate()));
}

bool isTemporary(const QString &group)
{
    return group.startsWith(namePrefix) && partsOfName(group).hasMatch();
}

QStringList namesIn(const QByteArray &body)
{
    QStringList names;
    for (auto at = body.indexOf(namePrefix); at >= 0; at = body.indexOf(namePrefix, at + 1)) {
        if (const auto name = QString::fromUtf8(body.mid(at, body.indexOf('"', at) - at)); isTemporary(name))
            names.append(name);
    }
    return names;
}

bool isAbandoned(const QString &group, EpochMs now)
{
    constexpr EpochMs longestUse = EpochMs(15) * 60'000;
    const auto parts = partsOfName(group);
    return parts.hasMatch()
        && (now - parts.captured(1).toLongLong() > longestUse
            || (parts.captured(2) == thisComputer() && !platform::isProcessRunning(parts.captured(3).toInt())));
}

} // namespace dlo::queen::temporarygroup
