// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/linkargument.h"

#include "command/connectionchoice.h"
#include "session/profilestore.h"
#include "triage/sharing/deeplink.h"

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::expected<QString, QString> linkedConnection(const DeepLink &link, const QString &connectionsFile)
{
    ProfileStore saved(connectionsFile);
    if (const auto loaded = saved.load(); !loaded)
        return std::unexpected(u"Cannot read the saved connections. %1"_s.arg(loaded.error().serverText));
    const auto found = link.connections(saved.profiles());
    if (found.size() == 1)
        return found.front().id;
    return std::unexpected(u"%1 saved connection matches the link's broker, %2. Choose one with --connection."_s.arg(
        found.empty() ? u"No"_s : u"More than one"_s, link.address));
}

} // namespace

std::expected<QStringList, QString> expandLink(const CommandPage &page, QStringList words,
                                               const QString &connectionsFile)
{
    CommandPage lenient = page;
    lenient.least = 0;
    const auto given = lenient.read(words);
    const bool describesQueues = page.arguments == u"[QUEUE …]";
    if (!given || !(given->startsWithQueue || describesQueues) || !DeepLink::isIn(given->words.value(0)))
        return words;
    const auto link = DeepLink::parse(given->words.constFirst());
    if (!link)
        return std::unexpected(link.error());
    if (link->queue.isEmpty())
        return std::unexpected(u"The link names no queue. Put all of it in quotes."_s);

    QStringList positional = given->words;
    positional.first() = link->queue;
    QString message = link->message;
    if (page.arguments == "QUEUE ID"_L1 && !message.isEmpty())
        positional.insert(1, std::exchange(message, {}));
    QStringList options;
    auto givenOptions = given->options;
    if (given->has(u"queue"_s))
        givenOptions[u"queue"_s] = {positional.takeFirst()};
    for (const auto &[name, values] : std::as_const(givenOptions).asKeyValueRange()) {
        const bool isFlag = std::ranges::find(page.options, name, &CommandOption::name)->value.isEmpty();
        for (const QString &value : values)
            options << (isFlag ? u"--%1"_s.arg(name) : u"--%1=%2"_s.arg(name, value));
    }
    const std::array<std::pair<QString, QString>, 3> narrowing{
        {{u"group"_s, link->group}, {u"filter"_s, link->filterLine()}, {u"id"_s, message}}};
    for (const auto &[name, value] : narrowing) {
        const bool hasOption = std::ranges::contains(page.options, name, &CommandOption::name);
        if (value.isEmpty() || (describesQueues && !hasOption))
            continue;
        if (!hasOption)
            return std::unexpected(
                u"The link names only a part of queue \"%1\", and %2 has no --%3. For one message, use show."_s.arg(
                    link->queue, page.name, name));
        if (given->has(name))
            return std::unexpected(u"The link already sets --%1."_s.arg(name));
        options << u"--%1=%2"_s.arg(name, value);
    }
    if (!connectionchoice::isNamed(*given)) {
        const auto connection = linkedConnection(*link, connectionsFile);
        if (!connection)
            return std::unexpected(connection.error());
        options << u"--connection="_s + *connection;
    }
    return options << u"--"_s << positional;
}

} // namespace dlo
