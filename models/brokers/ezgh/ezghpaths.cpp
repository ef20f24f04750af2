// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghpaths.h"

namespace dlo::ezgh {

namespace {

//! Empty: no such text can be one segment of a path.
QByteArray segment(const QString &text)
{
    // Dot segments are resolved away on the path, encoded or not.
    if (text == u"." || text == u".." || text.contains(QChar::ReplacementCharacter) || !text.isValidUtf16())
        return {};
    return QUrl::toPercentEncoding(text);
}

//! Puts \a id in; false when it is needed and cannot be written.
bool fill(QByteArray &path, QByteArrayView place, const QString &id)
{
    if (!path.contains(place))
        return true;
    const auto encoded = segment(id);
    path.replace(place, encoded);
    return !encoded.isEmpty();
}

} // namespace

Paths::Paths(QUrl base)
    : m_base(std::move(base))
{
    QByteArray prefix = m_base.path(QUrl::FullyEncoded).toLatin1();
    while (prefix.endsWith('/'))
        prefix.chop(1);
    m_base.setPath(QString::fromLatin1(prefix), QUrl::TolerantMode);
    m_base.setQuery(QString());
    m_base.setFragment(QString());
}

std::optional<QUrl> Paths::to(const Route &route, const Ids &ids, const Query &query) const
{
    QByteArray path = route.path;
    if (!fill(path, "{queue}", ids.queue) || !fill(path, "{redrive}", ids.redrive)
        || !fill(path, "{receipt}", ids.receipt))
        return std::nullopt;
    QByteArray whole = m_base.toEncoded(QUrl::RemoveQuery | QUrl::RemoveFragment) + path;
    char separator = '?';
    for (const auto &[name, value] : query) {
        whole += separator + name + '=' + QUrl::toPercentEncoding(value);
        separator = '&';
    }
    QUrl url = QUrl::fromEncoded(whole, QUrl::StrictMode);
    if (!url.isValid() || url.hasFragment() || url.host() != m_base.host()
        || url.path(QUrl::FullyEncoded).toLatin1() != m_base.path(QUrl::FullyEncoded).toLatin1() + path)
        return std::nullopt;
    return url;
}

std::optional<QString> Paths::queueIdOf(const QUrl &url) const
{
    const QString id = url.path().section(u'/', -1);
    return to(documented::updateQueue, {.queue = id}) == url ? std::optional(id) : std::nullopt;
}

} // namespace dlo::ezgh
