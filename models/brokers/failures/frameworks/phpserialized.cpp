// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/frameworks/phpserialized.h"

#include <algorithm>
#include <ranges>
#include <vector>

namespace dlo::failures::php {

namespace {

//! Walks over serialized values. PHP numbers them from 1 as it reads them, and a reference gives such a number.
struct ValueScanner
{
    struct Reference
    {
        qsizetype at = 0;
        qsizetype size = 0;
        qint64 target = 0;
    };

    QByteArrayView text;
    qsizetype at = 0;
    qint64 values = 0;
    std::vector<Reference> references = {};
    bool hasCustomObject = false; //!< its values are numbered too, in a format of its own

    bool skip(QByteArrayView expected)
    {
        const bool isThere = text.sliced(at).startsWith(expected);
        at += isThere ? expected.size() : 0;
        return isThere;
    }

    std::optional<QByteArrayView> until(char end)
    {
        const qsizetype found = text.indexOf(end, at);
        if (found < 0)
            return std::nullopt;
        const QByteArrayView part = text.sliced(at, found - at);
        at = found + 1;
        return part;
    }

    std::optional<qint64> count(char end)
    {
        bool isNumber = false;
        const qint64 number = until(end).value_or(QByteArrayView()).toLongLong(&isNumber);
        return isNumber && number >= 0 ? std::optional(number) : std::nullopt;
    }

    //! SIZE:"bytes", or with other brackets.
    std::optional<QByteArrayView> sized(QByteArrayView open, QByteArrayView close)
    {
        const auto size = count(':');
        if (!size || !skip(open) || *size > text.size() - at)
            return std::nullopt;
        const QByteArrayView bytes = text.sliced(at, *size);
        at += *size;
        return skip(close) ? std::optional(bytes) : std::nullopt;
    }

    std::optional<QByteArrayView> key()
    {
        if (skip("i:"))
            return until(';');
        return skip("s:") ? sized("\"", "\";") : std::nullopt;
    }

    bool members(int levels)
    {
        const auto size = count(':');
        if (!size || levels == 0 || !skip("{"))
            return false;
        for (qint64 i = 0; i < *size; ++i) {
            if (!key() || !value(levels - 1))
                return false;
        }
        return skip("}");
    }

    bool reference()
    {
        const qsizetype start = at;
        const auto target = count(';');
        references.push_back({start, at - start - 1, target.value_or(0)});
        return target.has_value();
    }

    bool value(int levels = 500)
    {
        if (skip("R:"))
            return reference();
        ++values;
        if (skip("r:"))
            return reference();
        if (skip("i:") || skip("d:") || skip("b:"))
            return until(';').has_value();
        if (skip("s:") || skip("E:"))
            return sized("\"", "\";").has_value();
        if (skip("a:"))
            return members(levels);
        if (skip("O:"))
            return sized("\"", "\":") && members(levels);
        if (skip("C:")) {
            hasCustomObject = true;
            return sized("\"", "\":") && sized("{", "}");
        }
        return skip("N;");
    }
};

struct RemovedEntry
{
    qsizetype begin = 0;
    qsizetype end = 0;
    qint64 valuesBefore = 0;
    qint64 lastValue = 0;
};

struct Splice
{
    qsizetype at = 0;
    qsizetype size = 0;
    QByteArray text = {};
};

//! Nothing: a reference that stays would lose its target.
std::optional<std::vector<Splice>> renumbered(const ValueScanner &scanner, const std::vector<RemovedEntry> &removed)
{
    std::vector<Splice> splices;
    for (const auto &[at, size, target] : scanner.references) {
        if (std::ranges::any_of(removed, [at](const RemovedEntry &each) { return at > each.begin && at < each.end; }))
            continue;
        qint64 shift = 0;
        for (const RemovedEntry &each : removed) {
            if (scanner.hasCustomObject || (target > each.valuesBefore && target <= each.lastValue))
                return std::nullopt;
            shift += target > each.lastValue ? each.lastValue - each.valuesBefore : 0;
        }
        splices.push_back({at, size, QByteArray::number(target - shift)});
    }
    return splices;
}

} // namespace

QByteArray withSlashes(QByteArrayView text)
{
    QByteArray escaped;
    escaped.reserve(text.size());
    for (const char c : text) {
        if (c == '\0' || c == '\\' || c == '"' || c == '\'')
            escaped += '\\';
        escaped += c == '\0' ? '0' : c;
    }
    return escaped;
}

QByteArray withoutSlashes(QByteArrayView text)
{
    QByteArray plain;
    plain.reserve(text.size());
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (text[at] != '\\')
            plain += text[at];
        else if (++at < text.size())
            plain += text[at] == '0' ? '\0' : text[at];
    }
    return plain;
}

//! A private string property is serialized as "\0Class\0name";s:SIZE:"VALUE".
std::optional<QByteArrayView> property(QByteArrayView serialized, const QByteArray &owner, const QByteArray &name)
{
    const QByteArray key = '\\' + owner + '\0' + name + "\";s:";
    const qsizetype at = serialized.lastIndexOf(key);
    if (at < 0)
        return std::nullopt;
    return ValueScanner{.text = serialized, .at = at + key.size()}.sized("\"", "");
}

QByteArrayList removeFromFirstArray(QByteArray &serialized, const QByteArrayList &keys)
{
    ValueScanner whole{serialized};
    ValueScanner scanner{.text = serialized, .values = 2}; // the object and the array
    if (!whole.value() || whole.at != serialized.size() || !scanner.skip("O:") || !scanner.sized("\"", "\":")
        || !scanner.count(':') || !scanner.skip("{") || !scanner.key() || !scanner.skip("a:"))
        return {};
    Splice size{.at = scanner.at};
    const qint64 entries = scanner.count(':').value_or(0);
    size.size = scanner.at - size.at - 1;
    scanner.skip("{");
    QByteArrayList found;
    std::vector<RemovedEntry> removed;
    for (qint64 i = 0; i < entries; ++i) {
        const RemovedEntry start{.begin = scanner.at, .valuesBefore = scanner.values};
        const QByteArray key = scanner.key().value_or(QByteArrayView()).toByteArray();
        if (scanner.value() && keys.contains(key)) {
            found += key;
            removed.push_back({start.begin, scanner.at, start.valuesBefore, scanner.values});
        }
    }
    auto splices = renumbered(whole, removed);
    if (!splices || removed.empty())
        return {};
    size.text = QByteArray::number(entries - std::ssize(removed));
    splices->push_back(size);
    for (const RemovedEntry &each : removed)
        splices->push_back({each.begin, each.end - each.begin});
    std::ranges::sort(*splices, std::greater(), &Splice::at);
    for (const Splice &each : *splices)
        serialized.replace(each.at, each.size, each.text);
    return found;
}

} // namespace dlo::failures::php
