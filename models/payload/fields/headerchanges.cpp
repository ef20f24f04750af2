// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/headerchanges.h"

#include <QMap>

#include <algorithm>

namespace dlo {

namespace {

constexpr QLatin1StringView headerPlacePrefix("header:");

} // namespace

QString headerPlace(const QString &name)
{
    return headerPlacePrefix + name;
}

bool isHeaderPlace(QAnyStringView place)
{
    return place.size() >= headerPlacePrefix.size() && place.first(headerPlacePrefix.size()) == headerPlacePrefix;
}

std::vector<Header> headersNamed(const std::vector<Header> &headers, const QStringList &names)
{
    std::vector<Header> rows;
    std::ranges::copy_if(headers, std::back_inserter(rows),
                         [&names](const Header &header) { return names.contains(header.name); });
    return rows;
}

void replaceHeaders(std::vector<Header> &headers, const QString &name, const std::vector<Header> &rows)
{
    std::vector<Header> result;
    auto next = rows.begin();
    for (Header &header : headers) {
        if (header.name != name)
            result.push_back(std::move(header));
        else if (next != rows.end())
            result.push_back(*next++);
    }
    result.insert(result.end(), next, rows.end());
    headers = std::move(result);
}

QStringList changedHeaderNames(const std::vector<Header> &before, const std::vector<Header> &after)
{
    if (before == after)
        return {};
    QMap<QString, std::pair<std::vector<Header>, std::vector<Header>>> byName;
    for (const Header &header : before)
        byName[header.name].first.push_back(header);
    for (const Header &header : after)
        byName[header.name].second.push_back(header);
    QStringList names;
    for (const auto &[name, rows] : std::as_const(byName).asKeyValueRange()) {
        if (rows.first != rows.second)
            names += name;
    }
    return names;
}

QByteArrayList changedHeaderPaths(const std::vector<Header> &before, const std::vector<Header> &after)
{
    QByteArrayList paths;
    for (const QString &name : changedHeaderNames(before, after))
        paths += headerPlace(name).toUtf8();
    return paths;
}

} // namespace dlo
