// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/chain/chainsettings.h"

#include "payload/decode/decoderstack.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace dlo {

QStringList ChainSettings::stepNames() const
{
    QStringList names;
    for (const DecoderId id : steps)
        names += decoder::nameOf(id);
    return names;
}

QString ChainSettings::problem() const
{
    if (steps.size() > DecoderStack::maxLayers)
        return tr("A queue can have at most %1 decoders.").arg(DecoderStack::maxLayers);
    if (has(DecoderId::Codec) && codec.words.isEmpty())
        return tr("The codec needs a command.");
    return has(DecoderId::LocalSchema) && schema.packed.isEmpty() ? tr("The schema decoder needs a file.") : QString();
}

QByteArray ChainSettings::toJson() const
{
    QJsonObject object{{"version"_L1, 1}, {"decoders"_L1, QJsonArray::fromStringList(stepNames())}};
    if (has(DecoderId::Codec))
        object.insert("codec"_L1,
                      QJsonObject{{"command"_L1, QJsonArray::fromStringList(codec.words)},
                                  {"folder"_L1, codec.folder},
                                  {"secret"_L1, codec.isSecret}});
    if (has(DecoderId::LocalSchema))
        object.insert("schema"_L1,
                      QJsonObject{{"file"_L1, schema.file},
                                  {"type"_L1, schema.type},
                                  {"packed"_L1, QString::fromLatin1(schema.packed.toBase64())}});
    return QJsonDocument(object).toJson();
}

std::optional<ChainSettings> ChainSettings::fromJson(const QByteArray &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    const QJsonValue codec = document["codec"_L1];
    const QJsonValue schema = document["schema"_L1];
    ChainSettings settings{.codec = {codec["command"_L1].toVariant().toStringList(), codec["folder"_L1].toString(),
                                     codec["secret"_L1].toBool(true)},
                           .schema = {schema["file"_L1].toString(), schema["type"_L1].toString(),
                                      QByteArray::fromBase64(schema["packed"_L1].toString().toLatin1())}};
    for (const QString &name : document["decoders"_L1].toVariant().toStringList()) {
        const auto id = decoder::named(name);
        if (!id)
            return std::nullopt;
        settings.steps.push_back(*id);
    }
    const bool isUsable = document["version"_L1] == 1 && !settings.steps.empty() && settings.problem().isEmpty();
    return isUsable ? std::optional(settings) : std::nullopt;
}

} // namespace dlo
