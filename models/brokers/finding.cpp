// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/finding.h"

#include "brokers/brokerregistry.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::pair<FindingLevel, bool> rankOf(const Finding &finding)
{
    return {finding.level(), !finding.hasRemedy()};
}

} // namespace

Finding::Finding(const FindingType &type, qsizetype count, QStringList arguments)
    : m_type(&type)
    , m_level(type.level)
    , m_hasRemedy(type.remedy != nullptr)
    , m_count(count)
    , m_arguments(std::move(arguments))
{ }

Finding Finding::about(const FindingType &type, Rows rows, QStringList arguments)
{
    std::ranges::sort(rows);
    rows.erase(std::ranges::unique(rows).begin(), rows.end());
    Finding finding(type, std::ssize(rows), std::move(arguments));
    finding.m_rows = std::move(rows);
    return finding;
}

Finding Finding::because(const QString &detail) &&
{
    if (!detail.isEmpty())
        m_detail += u' ' + detail;
    return std::move(*this);
}

Finding Finding::harmsIf(bool isHarmful) &&
{
    if (!isHarmful)
        m_level = FindingLevel::Note;
    return std::move(*this).advisesIf(isHarmful);
}

Finding Finding::advisesIf(bool isObserved) &&
{
    m_hasRemedy = m_hasRemedy && isObserved;
    return std::move(*this);
}

Finding Finding::concerning(const QString &queue, const QStringList &subjects) &&
{
    m_queue = queue;
    m_subjects = subjects;
    return std::move(*this);
}

Finding Finding::withRows(Rows rows) const
{
    Finding renumbered = *this;
    renumbered.m_rows = std::move(rows);
    return renumbered;
}

bool Finding::absorb(const Finding &other)
{
    if (std::tie(m_type, m_arguments, m_queue, m_subjects)
        != std::tie(other.m_type, other.m_arguments, other.m_queue, other.m_subjects))
        return false;
    Rows all;
    std::ranges::set_union(m_rows, other.m_rows, std::back_inserter(all));
    m_rows = std::move(all);
    m_count += other.m_count;
    return true;
}

QString Finding::text() const
{
    const bool isPlural = QByteArrayView(m_type->text).contains("%Ln");
    const QString text = QCoreApplication::translate("Finding", m_type->text, nullptr, isPlural ? int(m_count) : -1);
    if (m_arguments.isEmpty())
        return text + m_detail;
    // In one step, since an argument may contain a placeholder.
    return (m_arguments.size() == 1 ? text.arg(m_arguments[0]) : text.arg(m_arguments[0], m_arguments[1])) + m_detail;
}

QString Finding::remedy() const
{
    return m_hasRemedy ? QCoreApplication::translate("Finding", m_type->remedy) : QString();
}

void Findings::add(Finding finding)
{
    if (std::ranges::contains(m_all, finding))
        return;
    const auto place = std::ranges::upper_bound(m_all, rankOf(finding), {}, rankOf);
    m_all.insert(place, std::move(finding));
}

void Findings::addIf(bool holds, Finding finding)
{
    if (holds)
        add(std::move(finding));
}

void Findings::addCount(const FindingType &type, qsizetype count, const QStringList &arguments)
{
    if (count > 0)
        add({type, count, arguments});
}

void Findings::addRows(const FindingType &type, Finding::Rows rows, const QStringList &arguments)
{
    if (!rows.empty())
        add(Finding::about(type, std::move(rows), arguments));
}

void Findings::sort(std::span<const FindingType *const> types)
{
    std::ranges::stable_sort(m_all, {}, [types](const Finding &each) {
        const auto found = std::ranges::find(types, &each.type());
        return std::pair(rankOf(each), found == types.end() ? -1 : found - types.begin());
    });
}

const Finding *Findings::find(const FindingType &type) const
{
    const auto found = std::ranges::find_if(m_all, [&type](const Finding &each) { return &each.type() == &type; });
    return found == m_all.end() ? nullptr : &*found;
}

qsizetype Findings::countOf(const FindingType &type) const
{
    qsizetype sum = 0;
    for (const Finding &each : m_all)
        sum += &each.type() == &type ? each.count() : 0;
    return sum;
}

qsizetype Findings::warnings() const
{
    return std::ranges::count_if(m_all, &Finding::hasRemedy);
}

namespace namelist {

namespace {

QString joinFirst(const QStringList &parts)
{
    constexpr qsizetype most = 20;
    return parts.mid(0, most).join(u", "_s) + (parts.size() > most ? u", …"_s : QString());
}

QString countedNames(const QMap<QString, qsizetype> &counts, QString (*displayName)(const QString &))
{
    QStringList parts;
    for (const auto &[name, count] : counts.asKeyValueRange())
        parts.append(u"%1 (%2)"_s.arg(displayName(name), QLocale().toString(count)));
    return joinFirst(parts);
}

} // namespace

QString quoted(const QStringList &names)
{
    QStringList parts;
    for (const QString &name : names)
        parts.append(QCoreApplication::translate("Finding", "“%1”").arg(name));
    return joinFirst(parts);
}

QString withCounts(const QMap<QString, qsizetype> &counts)
{
    return countedNames(counts, [](const QString &name) { return name.left(100); });
}

QString ofGroups(const QMap<QString, qsizetype> &counts)
{
    return countedNames(counts, groupDisplayName);
}

} // namespace namelist

} // namespace dlo
