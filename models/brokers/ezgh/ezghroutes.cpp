// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghroutes.h"

#include "base/core/errorcode.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

struct RouteOption
{
    const char *name;
    Route EzghRoutes::*route;
    bool reads; //!< asked for without a person's wish to change anything
};

constexpr std::array routeOptions{
    RouteOption{"route.listQueues", &EzghRoutes::listQueues, true},
    RouteOption{"route.getRedrive", &EzghRoutes::getRedrive, true},
    RouteOption{"route.listRedrives", &EzghRoutes::listRedrives, true},
    RouteOption{"route.purge", &EzghRoutes::purge, false},
    RouteOption{"route.receive", &EzghRoutes::receive, false},
    RouteOption{"route.delete", &EzghRoutes::remove, false},
};

struct WordOption
{
    const char *name;
    QByteArray EzghRoutes::*word;
};

constexpr std::array wordOptions{
    WordOption{"parameter.cursor", &EzghRoutes::cursorParameter},
    WordOption{"parameter.listLimit", &EzghRoutes::listLimitParameter},
    WordOption{"field.queues", &EzghRoutes::queues},
    WordOption{"field.name", &EzghRoutes::name},
    WordOption{"field.type", &EzghRoutes::type},
    WordOption{"field.typeFifo", &EzghRoutes::typeFifo},
    WordOption{"field.retention", &EzghRoutes::retention},
    WordOption{"field.counts", &EzghRoutes::counts},
    WordOption{"field.countVisible", &EzghRoutes::countVisible},
    WordOption{"field.countInFlight", &EzghRoutes::countInFlight},
    WordOption{"field.countDelayed", &EzghRoutes::countDelayed},
    WordOption{"field.redrives", &EzghRoutes::redrives},
    WordOption{"field.nextCursor", &EzghRoutes::nextCursor},
    WordOption{"field.maxMessages", &EzghRoutes::maxMessages},
    WordOption{"field.visibilityTimeout", &EzghRoutes::visibilityTimeout},
    WordOption{"field.receipt", &EzghRoutes::receipt},
};

struct SwitchOption
{
    const char *name;
    bool EzghRoutes::*on;
};

constexpr std::array switchOptions{
    SwitchOption{"confirmed.purge", &EzghRoutes::purgeConfirmed},
    SwitchOption{"confirmed.receive", &EzghRoutes::receiveConfirmed},
    SwitchOption{"confirmed.delete", &EzghRoutes::deleteConfirmed},
};

//! Stored connections and scripts may still have these.
constexpr std::array ignoredOptions{"confirmed.send"_L1, "route.send"_L1, "field.sendGroup"_L1, "field.sendDedup"_L1};

constexpr std::array places{"{queue}", "{redrive}", "{receipt}"};

bool isPathCharacter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
        || QByteArrayView("/-._~:@!$&'()*+,;=").contains(c);
}

//! A path of segments that no one on the way resolves or takes for something else, with the same ids as \a model.
bool isPathLike(QByteArray path, const QByteArray &model)
{
    for (const auto *place : places) {
        if (path.count(place) != model.count(place))
            return false;
        path.replace(place, "x");
    }
    const auto segments = path.split('/');
    return path.startsWith('/') && std::ranges::all_of(path, isPathCharacter)
        && std::ranges::none_of(segments.sliced(1), [](const QByteArray &segment) {
               return segment.isEmpty() || segment == "." || segment == "..";
           });
}

std::optional<Route> routeFrom(const QString &text, const Route &model, bool reads)
{
    static constexpr std::array verbs{"GET", "POST", "PUT", "PATCH", "DELETE"};
    const auto bytes = text.trimmed().toUtf8();
    const auto space = bytes.indexOf(' ');
    Route route{bytes.first(std::max<qsizetype>(space, 0)), bytes.sliced(space + 1).trimmed()};
    const bool isVerb = std::ranges::any_of(verbs, [&](const char *verb) { return route.verb == verb; });
    if (!isVerb || reads != (route.verb == "GET") || !isPathLike(route.path, model.path))
        return std::nullopt;
    return route;
}

bool isWord(const QByteArray &word)
{
    constexpr qsizetype longest = 100;
    return !word.isEmpty() && word.size() <= longest && std::ranges::all_of(word, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-'
            || c == '.';
    });
}

//! False: the value cannot be used. Nothing: no option of this name.
std::optional<bool> apply(EzghRoutes &routes, const QString &name, const QString &value)
{
    const auto named = [&](const auto &option) { return name == QLatin1StringView(option.name); };
    if (const auto it = std::ranges::find_if(routeOptions, named); it != routeOptions.end()) {
        const auto route = routeFrom(value, EzghRoutes().*(it->route), it->reads);
        if (route)
            routes.*(it->route) = *route;
        return route.has_value();
    }
    if (const auto it = std::ranges::find_if(wordOptions, named); it != wordOptions.end()) {
        routes.*(it->word) = value.trimmed().toUtf8();
        return isWord(routes.*(it->word));
    }
    if (const auto it = std::ranges::find_if(switchOptions, named); it != switchOptions.end()) {
        routes.*(it->on) = value == u"yes";
        return value == u"yes" || value == u"no" || value.isEmpty();
    }
    return std::nullopt;
}

} // namespace

Result<EzghRoutes> EzghRoutes::from(const QMap<QString, QString> &options)
{
    EzghRoutes routes;
    for (const auto &[name, value] : options.asKeyValueRange()) {
        const bool ours = name.startsWith("route."_L1) || name.startsWith("parameter."_L1)
            || name.startsWith("field."_L1) || name.startsWith("confirmed."_L1);
        if (!apply(routes, name, value).value_or(!ours || std::ranges::contains(ignoredOptions, name)))
            return fail({.kind = ErrorKind::Rejected, .code = ErrorCode::BadOption, .serverText = name});
    }
    return routes;
}

} // namespace dlo::ezgh
