// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchmemory.h"

#include "messages/list/migration/filtermigration.h"
#include "messages/search/lettersearch.h"
#include "messages/list/textorder.h"

#include <QSettings>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto linesKey = "search/recent"_L1;
constexpr auto syntaxKey = "syntax"_L1;
constexpr auto namedKey = "search/named"_L1;
constexpr auto nameKey = "name"_L1;
constexpr auto lineKey = "line"_L1;

bool isSame(const QString &a, const QString &b)
{
    return a.compare(b, Qt::CaseInsensitive) == 0;
}

} // namespace

SearchMemory::SearchMemory(QSettings &settings, QObject *parent)
    : QObject(parent)
    , m_settings(settings)
{
    migrateFilters(settings);
    read();
}

void SearchMemory::read()
{
    m_lines = m_settings.value(linesKey).toStringList();
    m_lines.removeIf([](const QString &line) { return line.trimmed().isEmpty(); });
    m_lines.resize(std::min(m_lines.size(), mostLines));
    const int count = std::min(m_settings.beginReadArray(namedKey), int(mostNamed));
    for (int i = 0; i < count; ++i) {
        m_settings.setArrayIndex(i);
        Named named{m_settings.value(nameKey).toString(), m_settings.value(lineKey).toString()};
        if (isName(named.name) && !find(named.name))
            m_named.push_back(std::move(named));
    }
    m_settings.endArray();
    sort();
}

void SearchMemory::write()
{
    m_settings.setValue(linesKey, m_lines);
    m_settings.remove(namedKey);
    m_settings.beginWriteArray(namedKey, int(m_named.size()));
    for (size_t i = 0; i < m_named.size(); ++i) {
        m_settings.setArrayIndex(int(i));
        m_settings.setValue(nameKey, m_named[i].name);
        m_settings.setValue(lineKey, m_named[i].line);
        m_settings.setValue(syntaxKey, syntax);
    }
    m_settings.endArray();
    Q_EMIT changed();
}

void SearchMemory::sort()
{
    std::ranges::sort(m_named, [](const Named &a, const Named &b) { return TextOrder::compare(a.name, b.name) < 0; });
}

void SearchMemory::use(const QString &line)
{
    const QString used = line.trimmed();
    if (used.isEmpty() || used.size() > LetterSearch::maxText || (!m_lines.isEmpty() && m_lines.first() == used))
        return;
    m_lines.removeAll(used);
    m_lines.prepend(used);
    m_lines.resize(std::min(m_lines.size(), mostLines));
    write();
}

void SearchMemory::forget()
{
    m_lines.clear();
    write();
    m_settings.sync(); // so that it is gone from the disk now
}

const SearchMemory::Named *SearchMemory::find(const QString &name) const
{
    const auto found = std::ranges::find_if(m_named, [&name](const Named &one) { return isSame(one.name, name); });
    return found == m_named.end() ? nullptr : &*found;
}

bool SearchMemory::isName(const QString &name)
{
    return !name.trimmed().isEmpty() && name.size() <= longestName
        && std::ranges::none_of(name, [](QChar c) { return c.category() == QChar::Other_Control; });
}

bool SearchMemory::save(const QString &name, const QString &line)
{
    if (!isName(name) || line.size() > maxSavedLine || (!find(name) && qsizetype(m_named.size()) >= mostNamed))
        return false;
    std::erase_if(m_named, [&name](const Named &one) { return isSame(one.name, name); });
    m_named.push_back({name, line});
    sort();
    write();
    return true;
}

bool SearchMemory::rename(const QString &from, const QString &to)
{
    const Named *present = find(from);
    if (!present || !isName(to) || (find(to) && !isSame(from, to)))
        return false;
    const QString line = present->line;
    std::erase_if(m_named, [&from](const Named &one) { return isSame(one.name, from); });
    return save(to, line);
}

void SearchMemory::remove(const QString &name)
{
    if (std::erase_if(m_named, [&name](const Named &one) { return isSame(one.name, name); }) > 0)
        write();
}

} // namespace dlo
