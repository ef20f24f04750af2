// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/connectionchoice.h"

#include "brokers/descriptor.h"
#include "session/brokerkey.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::connectionchoice {

namespace {

QString quotedName(const ConnectionProfile &profile)
{
    return u'"' + profile.name + u'"';
}

QString namesOf(const std::vector<ConnectionProfile> &saved)
{
    if (saved.empty())
        return u"There are no saved connections. Save one in the window, or use --url."_s;
    QStringList names;
    for (const ConnectionProfile &profile : saved)
        names << quotedName(profile);
    return u"Saved connections: %1."_s.arg(names.join(u", "_s));
}

//! The scheme selects the broker: the first that has it. One that shares its address needs a saved connection, because
//! lockOf() could not tell which saved connections reach the same account.
std::expected<ConnectionProfile, QString> byAddress(const CommandArguments &arguments)
{
    const QString typed = arguments.value(u"url"_s);
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        const UrlInput input = broker->parseAddress(typed);
        if (broker->sharesAddress() || !typed.contains("://"_L1) || input.problem != UrlInput::Problem::None)
            continue;
        const QUrl exact(typed, QUrl::StrictMode); // the journal stores it as the connection's ID
        const QUrl url = broker->accepts(exact) ? exact : input.url;
        const QString name = url.toString(QUrl::FullyEncoded);
        return ConnectionProfile{.id = name,
                                 .name = name,
                                 .kind = broker->id(),
                                 .url = url,
                                 .caFile = arguments.value(u"ca-file"_s),
                                 .temporary = true};
    }
    return std::unexpected(u"--url must be an address such as %1."_s.arg(defaultDescriptor().addressFormat().example));
}

std::expected<ConnectionProfile, QString> byName(const QString &name, const std::vector<ConnectionProfile> &saved)
{
    if (const auto same = std::ranges::find(saved, name, &ConnectionProfile::id); same != saved.end())
        return *same;
    const auto count = std::ranges::count(saved, name, &ConnectionProfile::name);
    if (count == 0)
        return std::unexpected(u"Unknown connection \"%1\". %2"_s.arg(name, namesOf(saved)));
    if (count == 1)
        return *std::ranges::find(saved, name, &ConnectionProfile::name);
    QStringList ids;
    for (const ConnectionProfile &profile : saved) {
        if (profile.name == name)
            ids << u"%1 (%2)"_s.arg(profile.id, profile.url.toString());
    }
    return std::unexpected(u"%1 connections are named \"%2\". Use one of their IDs: %3."_s.arg(
        QString::number(count), name, ids.join(u", "_s)));
}

} // namespace

std::expected<ConnectionProfile, QString> choose(const CommandArguments &arguments,
                                                 const std::vector<ConnectionProfile> &saved)
{
    if (arguments.has(u"url"_s) && arguments.has(u"connection"_s))
        return std::unexpected(u"--connection and --url cannot be combined."_s);
    if (arguments.has(u"url"_s))
        return byAddress(arguments);
    if (arguments.has(u"ca-file"_s))
        return std::unexpected(u"--ca-file requires --url. A saved connection has its own TLS settings."_s);
    if (arguments.has(u"connection"_s))
        return byName(arguments.value(u"connection"_s), saved);
    if (saved.size() == 1)
        return saved.front();
    return std::unexpected(u"Specify a connection with --connection NAME. %1"_s.arg(namesOf(saved)));
}

std::optional<QString> lockOf(const ConnectionProfile &profile, const std::vector<ConnectionProfile> &saved,
                              const QStringList &unlocked)
{
    std::vector<ConnectionProfile> rules{profile};
    if (profile.temporary) {
        std::ranges::copy_if(saved, std::back_inserter(rules), [&profile](const ConnectionProfile &each) {
            return brokerKey(each) == brokerKey(profile);
        });
    }
    for (const ConnectionProfile &each : rules) {
        if (each.readOnly)
            return u"Connection %1 is read-only. Nothing was sent."_s.arg(quotedName(each));
    }
    for (const ConnectionProfile &each : rules) {
        if (each.environment == Environment::Production && (each.name.isEmpty() || !unlocked.contains(each.name)))
            return u"%1 is a production connection. Nothing was sent. To allow writes, pass "
                   "--unlock with its exact name."_s.arg(quotedName(each));
    }
    return std::nullopt;
}

const ConnectionProfile *forBroker(const std::vector<ConnectionProfile> &saved, const QString &broker,
                                   const QString &profileId)
{
    const ConnectionProfile *found = nullptr;
    for (const ConnectionProfile &each : saved) {
        if (brokerKey(each) != broker)
            continue;
        if (each.id == profileId)
            return &each;
        if (found == nullptr)
            found = &each;
    }
    return found;
}

} // namespace dlo::connectionchoice
