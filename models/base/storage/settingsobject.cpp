// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/storage/settingsobject.h"
#include "base/core/nearestname.h"

#include <QJsonDocument>
#include <QSet>

namespace dlo {

std::expected<SettingsObject, FileFault> SettingsObject::of(const QString &file, JsonIndex index)
{
    if (!index.isObject(0))
        return std::unexpected(FileFault::at(file, index.text(), index.begin(0), tr("Expected a JSON object.")));
    QJsonParseError problem;
    const QJsonDocument document = QJsonDocument::fromJson(index.text(), &problem);
    if (!document.isObject()) // valid JSON that Qt cannot hold, such as 1e400
        return std::unexpected(FileFault::at(file, index.text(), problem.offset,
                                             tr("This value is not supported (%1).").arg(problem.errorString())));
    SettingsObject result;
    result.m_file = file;
    result.m_index = std::move(index);
    result.m_object = document.object();
    return result;
}

std::expected<QJsonArray, FileFault> SettingsObject::list(QLatin1StringView name) const
{
    if (!m_object[name].isArray())
        return std::unexpected(fault(tr("Expected an array named “%1”.").arg(name), name));
    return m_object[name].toArray();
}

FileFault SettingsObject::fault(const QString &sentence, QLatin1StringView name, qsizetype entry) const
{
    JsonIndex::Token place = 0;
    m_index.forEach(0, [&](JsonIndex::Token member, JsonIndex::Token value) {
        if (m_index.token(member).sliced(1).chopped(1) == QByteArrayView(name))
            place = value;
        return true;
    });
    if (entry >= 0 && m_index.isArray(place)) {
        m_index.forEach(place, [&](JsonIndex::Token, JsonIndex::Token value) {
            place = value;
            return entry-- > 0;
        });
    }
    return FileFault::at(m_file, text(), m_index.begin(place), sentence);
}

std::optional<FileFault> SettingsObject::duplicateMember() const
{
    std::optional<FileFault> found;
    for (JsonIndex::Token object = 0; !found && object < m_index.count(); ++object) {
        if (!m_index.isObject(object))
            continue;
        QSet<QString> names;
        m_index.forEach(object, [&](JsonIndex::Token member, JsonIndex::Token) {
            const QString name = QJsonDocument::fromJson('[' + m_index.token(member).toByteArray() + ']')[0].toString();
            if (names.contains(name))
                found = FileFault::at(m_file, text(), m_index.begin(member), tr("“%1” occurs twice.").arg(name));
            names.insert(name);
            return !found;
        });
    }
    return found;
}

QString SettingsObject::unknownMembers(const QStringList &names, const QStringList &known)
{
    QStringList sentences;
    for (const QString &name : names) {
        if (known.contains(name))
            continue;
        sentences += tr("“%1” is not a known setting.").arg(name);
        if (const QString meant = nearestName(name, known); !meant.isEmpty())
            sentences += tr("Did you mean “%1”?").arg(meant);
    }
    return sentences.join(u' ');
}

} // namespace dlo
