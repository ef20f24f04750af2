// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/chainsettings.h"

#include "base/json/formatversion.h"
#include "payload/decode/decoderstack.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/pointerpath.h"

#include <QDir>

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

QString ChainSettings::problemToSave() const
{
    if (!problem().isEmpty() || !has(DecoderId::Codec))
        return problem();
    const QString &program = codec.words.constFirst();
    return codec.findProgram().isEmpty() ? tr("The codec “%1” was not found, or is not executable.").arg(program)
                                         : QString();
}

QByteArray ChainSettings::toJson() const
{
    const auto text = [](const QString &value) { return exactstring::quoted(value.toUtf8()); };
    const auto list = [&text](const QStringList &values) -> QByteArray {
        QByteArrayList tokens;
        std::ranges::transform(values, std::back_inserter(tokens), text);
        return '[' + tokens.join(',') + ']';
    };
    QByteArray json = R"({"version":1,"decoders":)" + list(stepNames());
    if (has(DecoderId::Codec))
        json += R"(,"codec":{"command":)" + list(codec.words) + R"(,"folder":)" + text(codec.folder) + R"(,"secret":)"
            + (codec.isSecret ? "true}" : "false}");
    if (has(DecoderId::LocalSchema))
        json += R"(,"schema":{"file":)" + text(schema.file) + R"(,"type":)" + text(schema.type) + R"(,"packed":)"
            + exactstring::quoted(schema.packed.toBase64()) + R"(,"ids":)" + list(schema.ids) + '}';
    return json + "}\n";
}

std::optional<ChainSettings> ChainSettings::fromJson(const QByteArray &json)
{
    const auto document = JsonIndex::of(json);
    if (!document || !document->isObject(0))
        return std::nullopt;
    const auto at
        = [&document](const QByteArray &path) { return pointerpath::find(*document, path.split('.')).value_or(0); };
    const auto text = [&document](JsonIndex::Token value) {
        return document->isString(value) ? exactstring::shown(exactstring::unescape(document->token(value)))
                                         : QString();
    };
    const auto list = [&](JsonIndex::Token array) {
        QStringList values;
        if (document->isArray(array)) {
            for (const JsonIndex::Token value : document->values(array))
                values += text(value);
        }
        return values;
    };
    ChainSettings settings{
        .codec = {list(at("codec.command")), text(at("codec.folder")), document->token(at("codec.secret")) != "false"},
        .schema = {text(at("schema.file")), text(at("schema.type")),
                   QByteArray::fromBase64(text(at("schema.packed")).toLatin1()), list(at("schema.ids"))}};
    for (const QString &name : list(at("decoders"))) {
        const auto id = decoder::named(name);
        if (!id)
            return std::nullopt;
        settings.steps.push_back(*id);
    }
    const bool isUsable = formatVersionOf(document->token(at("version"))) == 1 && !settings.steps.empty()
        && settings.problem().isEmpty();
    return isUsable ? std::optional(settings) : std::nullopt;
}

} // namespace dlo
