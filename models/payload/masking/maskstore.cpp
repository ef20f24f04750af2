// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskstore.h"

#include <QSettings>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo::maskstore {

namespace {

QString handOverKey(const QString &connection)
{
    return "handOverMasking/"_L1 + QString::fromLatin1(QUrl::toPercentEncoding(connection));
}

} // namespace

MaskRules loadForHandOver(const QSettings &settings, const QString &connection)
{
    return MaskRules::builtIn() + MaskRules::ofIds(settings.value(handOverKey(connection)).toStringList());
}

void saveForHandOver(QSettings &settings, const QString &connection, const MaskRules &rules)
{
    settings.setValue(handOverKey(connection), rules.ids());
}

QHash<QString, MaskRules> load(QSettings &settings)
{
    QHash<QString, MaskRules> rules;
    settings.beginGroup("masking"_L1);
    const QStringList groups = settings.childGroups();
    for (const QString &group : groups) {
        rules.insert(QUrl::fromPercentEncoding(group.toUtf8()),
                     MaskRules(settings.value(group + "/paths"_L1).toStringList(),
                               settings.value(group + "/headers"_L1).toStringList()));
    }
    settings.endGroup();
    return rules;
}

void save(QSettings &settings, const QString &connection, const MaskRules &rules)
{
    const QString group = "masking/"_L1 + QString::fromLatin1(QUrl::toPercentEncoding(connection));
    settings.remove(group);
    if (!rules.paths().isEmpty())
        settings.setValue(group + "/paths"_L1, rules.paths());
    if (!rules.headers().isEmpty())
        settings.setValue(group + "/headers"_L1, rules.headers());
}

bool isKey(const QString &key)
{
    return key.startsWith("masking/"_L1) || key.startsWith(handOverKey({}));
}

} // namespace dlo::maskstore
