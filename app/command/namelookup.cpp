// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/namelookup.h"

#include "base/core/job.h"
#include "brokers/messageidentity.h"
#include "command/nameoutput.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

NameLookup::NameLookup(const Broker *broker, const QStringList &names)
    : m_namer(nameoutput::namerFor(broker, true))
{
    for (const QString &name : names)
        m_found.insert(name, {});
}

QCoro::Task<> NameLookup::add(std::vector<LetterEntry> page)
{
    constexpr qsizetype mostBytes = qsizetype(32) * 1024 * 1024;
    if (m_found.isEmpty())
        co_return;
    for (const LetterEntry &entry : page)
        m_waitingBytes += entry.at() == 0 ? entry.block().memory() : 0;
    m_waiting.push_back(std::move(page));
    if (m_waitingBytes > mostBytes)
        co_await nameWaiting();
}

QCoro::Task<> NameLookup::nameWaiting()
{
    co_await onWorker([this] {
        for (const auto &page : std::exchange(m_waiting, {})) {
            m_namer.learn(page);
            for (const LetterEntry &entry : page) {
                const QString name = m_namer.nameOf(entry).value();
                if (const auto wanted = m_found.find(name); wanted != m_found.end() && !name.isEmpty())
                    wanted->push_back(entry);
            }
        }
    });
    m_waitingBytes = 0;
}

QCoro::Task<std::vector<LetterEntry>> NameLookup::all(QString name)
{
    co_await nameWaiting();
    co_return m_found.value(name);
}

QCoro::Task<std::expected<std::vector<LetterEntry>, ExitCode>> NameLookup::unique(CommandOutput *out, QString name)
{
    constexpr int mostListed = 10;
    const std::vector<LetterEntry> found = co_await all(name);
    const auto isOfFirst = [&found](const LetterEntry &entry) {
        return entry == found.front() || isSameMessage(found.front().letter(), entry.letter());
    };
    if (std::ranges::all_of(found, isOfFirst))
        co_return found;
    QStringList ids;
    for (const LetterEntry &entry : found | std::views::take(mostListed))
        ids += entry.rowId();
    co_return std::unexpected(out->fail(
        ExitCode::NotFound,
        u"%1 dead letters have the name \"%2\". Use an ID instead: %3%4"_s.arg(
            QString::number(found.size()), name, ids.join(", "_L1), std::ssize(found) > mostListed ? u", …"_s : u"."_s),
        {.code = u"ambiguous"_s}));
}

} // namespace dlo
