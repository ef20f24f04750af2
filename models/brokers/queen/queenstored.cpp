// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenstored.h"

#include "brokers/queen/queennumber.h"
#include "brokers/queen/queenpush.h"
#include "base/json/jsonindex.h"
#include "base/json/jsonscanner.h"
#include "base/json/jsonwrite.h"

#include <algorithm>
#include <limits>
#include <vector>

namespace dlo::queen {

namespace {

using Token = JsonIndex::Token;

class Writer
{
public:
    explicit Writer(const JsonIndex &json)
        : m_json(json)
    {
        m_result.bytes.reserve(json.text().size());
    }

    std::optional<Broker::Normalised> run()
    {
        if (!put(0))
            return std::nullopt;
        while (!m_open.empty()) {
            auto &frame = m_open.back();
            if (frame.at == frame.items.size()) {
                m_result.bytes += frame.isObject ? '}' : ']';
                m_open.pop_back();
                continue;
            }
            if (frame.at > 0)
                m_result.bytes += ',';
            const auto &item = frame.items[frame.at++];
            if (frame.isObject) {
                putString(item.key, m_json.token(item.value - 2));
                m_result.bytes += ':';
            }
            if (!put(item.value)) // which may move frame
                return std::nullopt;
        }
        return std::move(m_result);
    }

private:
    struct Item
    {
        QByteArray key;
        Token value;
    };
    struct Frame
    {
        std::vector<Item> items;
        size_t at = 0;
        bool isObject = false;
    };

    bool put(Token index)
    {
        const auto token = m_json.token(index);
        switch (token.front()) {
        case '{':
            m_result.bytes += '{';
            m_open.push_back({.items = membersOf(index), .isObject = true});
            return true;
        case '[':
            m_result.bytes += '[';
            m_open.push_back({.items = childrenOf(index)});
            return true;
        case '"':
            putString(charactersOf(token), token);
            return true;
        case 't':
        case 'f':
        case 'n':
            m_result.bytes += token;
            return true;
        default:
            return putNumber(token);
        }
    }

    void putString(const QByteArray &characters, QByteArrayView token)
    {
        const auto from = m_result.bytes.size();
        jsonwrite::appendString(m_result.bytes, characters, jsonwrite::ShortEscapes::All); // as the broker escapes
        m_result.stringsRewritten += QByteArrayView(m_result.bytes).sliced(from) == token ? 0 : 1;
    }

    bool putNumber(QByteArrayView token)
    {
        const auto stored = storedNumber(token);
        if (!stored)
            return false;
        if (*stored != token && m_result.numbersChanged++ == 0) {
            m_result.numberSent = token.toByteArray();
            m_result.numberStored = *stored;
        }
        m_result.bytes += *stored;
        return true;
    }

    static QByteArray charactersOf(QByteArrayView token)
    {
        return jsonstring::unescape(token, jsonstring::LoneSurrogate::Keep); // the broker has refused those already
    }

    std::vector<Item> childrenOf(Token container) const
    {
        std::vector<Item> items;
        m_json.forEach(container, [&](Token name, Token value) {
            items.push_back({.key = name == value ? QByteArray() : charactersOf(m_json.token(name)), .value = value});
            return true;
        });
        return items;
    }

    std::vector<Item> membersOf(Token object)
    {
        auto items = childrenOf(object);
        if (!std::ranges::is_sorted(items, {}, &Item::key)) {
            m_result.keysMoved = true;
            std::ranges::stable_sort(items, {}, &Item::key);
        }
        // Of equal keys the last one stays.
        const auto firstKept = std::ranges::unique(items.rbegin(), items.rend(), {}, &Item::key).begin().base();
        m_result.keysDropped += firstKept - items.begin();
        items.erase(items.begin(), firstKept);
        return items;
    }

    const JsonIndex &m_json;
    std::vector<Frame> m_open;
    Broker::Normalised m_result;
};

} // namespace

std::optional<Broker::Normalised> storedByCpp(QByteArrayView payload)
{
    if (payload.size() >= std::numeric_limits<qint32>::max() || refusalOf(payload, Generation::Cpp015))
        return std::nullopt;
    const auto json = JsonIndex::ofView(payload);
    return json ? Writer(*json).run() : std::nullopt;
}

Broker::Normaliser normaliserOf(Generation generation)
{
    return generation == Generation::Cpp015 ? Broker::Normaliser(storedByCpp) : Broker::Normaliser();
}

qsizetype firstOverflow(QByteArrayView payload)
{
    qsizetype found = -1;
    auto sink = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) {
        if (kind != JsonTokenKind::Number || found >= 0)
            return;
        // The largest double has 309 digits: most numbers need no look.
        const auto number = payload.sliced(offset, size);
        if ((size > 300 || number.contains('e') || number.contains('E')) && !storedNumber(number))
            found = offset;
    };
    static_cast<void>(JsonScanner(payload, sink).run());
    return found;
}

} // namespace dlo::queen
