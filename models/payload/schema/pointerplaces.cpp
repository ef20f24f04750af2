// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/schema/pointerplaces.h"

#include "base/json/jsonpointer.h"
#include "base/json/jsonstring.h"

#include <map>
#include <memory>

namespace dlo {

namespace {

//! What is wanted below one value.
struct Wanted
{
    std::map<QByteArray, std::unique_ptr<Wanted>> below;
    TextPlace place = {};
    bool found = false;
};

//! \a name is \a value for an element and for the root.
void locateWanted(const JsonIndex &json, JsonIndex::Token name, JsonIndex::Token value, Wanted &wanted)
{
    const auto shown = json.isContainer(value) ? name : value;
    wanted.place = {json.begin(shown), json.token(shown).size()};
    wanted.found = true;
    if (wanted.below.empty() || !json.isContainer(value))
        return;
    qsizetype index = 0;
    json.forEach(value, [&](JsonIndex::Token childName, JsonIndex::Token child) {
        const auto next = wanted.below.find(
            childName == child ? QByteArray::number(index++)
                               : jsonstring::unescape(json.token(childName), jsonstring::LoneSurrogate::Replace));
        if (next != wanted.below.end() && !next->second->found)
            locateWanted(json, childName, child, *next->second);
        return true;
    });
}

} // namespace

std::vector<TextPlace> placesOf(const JsonIndex &json, const QStringList &pointers)
{
    Wanted root;
    std::vector<std::vector<const Wanted *>> ways;
    for (const auto &pointer : pointers) {
        auto *at = &root;
        auto &way = ways.emplace_back(std::vector<const Wanted *>{at});
        const auto parts = jsonpointer::parse(pointer).value_or(std::vector<QString>());
        for (const auto &part : parts) {
            auto &next = at->below[part.toUtf8()];
            if (!next)
                next = std::make_unique<Wanted>();
            at = next.get();
            way.push_back(at);
        }
    }
    locateWanted(json, 0, 0, root);
    std::vector<TextPlace> places;
    for (auto &way : ways) {
        while (way.size() > 1 && !way.back()->found)
            way.pop_back();
        places.push_back(way.back()->place);
    }
    return places;
}

} // namespace dlo
