// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/jsonread.h"

#include "base/json/jsoncheck.h"
#include "base/json/jsonindex.h"
#include "base/json/jsonstring.h"
#include "base/json/utf8.h"
#include "base/core/errorcode.h"

#include <QCryptographicHash>

#include <chrono>
#include <functional>

using namespace Qt::StringLiterals;

namespace dlo::jsonread {

namespace {

//! An answer, its list and the list's rows. Anything deeper, such as a payload, is validated and stepped over.
constexpr int indexedLevels = 3;

//! \a text is the content of a valid JSON string.
QString unescaped(QByteArrayView text)
{
    // Not QString::fromUtf8(), which drops a leading U+FEFF. In a name or an ID, that is data.
    if (!text.contains('\\'))
        return utf8::toString(text);
    return utf8::toString(jsonstring::resolveEscapes(text, jsonstring::LoneSurrogate::Replace));
}

} // namespace

JsonValue::JsonValue(const JsonIndex &index, quint32 token)
    : m_raw(index.value(token))
    , m_index(&index)
    , m_token(token)
{ }

template <typename Visit>
void JsonValue::forEach(Visit visit) const
{
    if (!m_index || m_index->isEmpty(m_token)) {
        jsontext::forEachChild(m_raw, [&](QByteArrayView name, QByteArrayView raw) { visit(name, JsonValue(raw)); });
        return;
    }
    m_index->forEach(m_token, [&](JsonIndex::Token name, JsonIndex::Token value) {
        visit(m_index->token(name), JsonValue(*m_index, value));
        return true;
    });
}

std::optional<QByteArray> JsonValue::toBytes() const
{
    if (!isString() || m_raw.size() < 2)
        return std::nullopt;
    return jsonstring::unescape(m_raw, jsonstring::LoneSurrogate::Keep);
}

std::optional<QString> JsonValue::toText() const
{
    if (!isString() || m_raw.size() < 2)
        return std::nullopt;
    return unescaped(jsonstring::content(m_raw));
}

std::optional<qint64> JsonValue::toInteger() const
{
    bool ok = false;
    const auto number = m_raw.toLongLong(&ok);
    return ok ? std::optional(number) : std::nullopt;
}

std::optional<bool> JsonValue::toBool() const
{
    if (m_raw == "true")
        return true;
    if (m_raw == "false")
        return false;
    return std::nullopt;
}

std::vector<JsonValue> JsonValue::elements() const
{
    std::vector<JsonValue> out;
    if (isArray())
        forEach([&](QByteArrayView /*name*/, const JsonValue &element) { out.push_back(element); });
    return out;
}

JsonMembers::JsonMembers(const JsonValue &object)
{
    if (!object.isObject())
        return;
    constexpr size_t usual = 16;
    m_members.reserve(usual);
    object.forEach(
        [&](QByteArrayView name, const JsonValue &value) { m_members.push_back({jsonstring::content(name), value}); });
}

const JsonValue *JsonMembers::find(QByteArrayView key) const
{
    // From the end: of two members with one name the last counts, as everywhere else.
    for (auto it = m_members.rbegin(); it != m_members.rend(); ++it) {
        if (it->key == key)
            return &it->value;
    }
    return nullptr;
}

JsonValue JsonMembers::value(QByteArrayView key) const
{
    const auto *found = find(key);
    return found ? *found : JsonValue();
}

std::optional<qint64> JsonMembers::count(QByteArrayView key) const
{
    const auto number = value(key).toInteger();
    return number && *number >= 0 ? number : std::nullopt;
}

std::vector<std::pair<QString, JsonValue>> JsonMembers::inOrder() const
{
    std::vector<std::pair<QString, JsonValue>> out;
    out.reserve(m_members.size());
    for (const auto &member : m_members)
        out.emplace_back(unescaped(member.key), member.value);
    return out;
}

QStringList JsonMembers::namesNotIn(std::span<const QByteArrayView> known) const
{
    QStringList names;
    for (const auto &member : m_members) {
        if (std::ranges::find(known, member.key) == known.end())
            names.append(unescaped(member.key));
    }
    return names;
}

template <typename Convert>
auto JsonMembers::read(QByteArrayView key, Convert convert)
{
    const auto *value = find(key);
    const bool given = value && !value->isNull();
    auto result = given ? std::invoke(convert, *value) : std::nullopt;
    if (given && !result && m_wrong.isEmpty())
        m_wrong = QString::fromUtf8(key);
    return result;
}

std::optional<QString> JsonMembers::text(QByteArrayView key)
{
    return read(key, &JsonValue::toText);
}

std::optional<qint64> JsonMembers::integer(QByteArrayView key)
{
    return read(key, &JsonValue::toInteger);
}

std::optional<bool> JsonMembers::flag(QByteArrayView key)
{
    return read(key, &JsonValue::toBool);
}

std::optional<EpochMs> JsonMembers::time(QByteArrayView key)
{
    const auto token = read(
        key, [](const JsonValue &value) { return value.isString() ? std::optional(value.raw()) : std::nullopt; });
    return token ? parseTime(jsonstring::content(*token)) : std::nullopt;
}

JsonMembers JsonMembers::object(QByteArrayView key)
{
    const auto found
        = read(key, [](const JsonValue &value) { return value.isObject() ? std::optional(value) : std::nullopt; });
    return JsonMembers(found.value_or(JsonValue()));
}

Result<JsonAnswer> JsonAnswer::read(QByteArray body)
{
    if (isWebPage(body))
        return fail(malformed(ErrorCode::Html));
    if (body.trimmed().isEmpty())
        return fail(malformed(u"empty-answer"_s));
    auto index = JsonIndex::of(body, indexedLevels);
    if (!index)
        return fail(malformed(ErrorCode::InvalidJson, u"byte %1"_s.arg(jsoncheck::check(body).offset)));
    JsonAnswer answer;
    answer.m_page = std::make_shared<const QByteArray>(std::move(body)); // shares its bytes with the index
    answer.m_index = std::make_shared<const JsonIndex>(std::move(*index));
    answer.m_root = JsonValue(*answer.m_index, 0);
    return answer;
}

Slice JsonAnswer::slice(const JsonValue &value) const
{
    return {m_page, value.raw().data() - m_page->constData(), value.raw().size()};
}

Result<JsonList> JsonList::read(QByteArray body, QByteArrayView key)
{
    const auto parsed = JsonAnswer::read(std::move(body));
    if (!parsed)
        return fail(parsed.error());
    JsonMembers root(parsed->root());
    const JsonValue list = root.value(key);
    if (!list.isArray())
        return fail(wrongMember(QString::fromUtf8(key)));
    return JsonList{*parsed, std::move(root), list.elements()};
}

QString textIn(const JsonMembers &members, QByteArrayView key)
{
    return members.value(key).toText().value_or(QString());
}

LetterKey standIn(const JsonValue &row, QHash<QByteArray, int> &counts)
{
    const auto digest = QCryptographicHash::hash(row.raw(), QCryptographicHash::Sha256).first(16).toHex();
    return {.rowId = u"unreadable-%1-%2"_s.arg(QString::fromLatin1(digest)).arg(counts[digest]++)};
}

std::optional<EpochMs> parseTime(QByteArrayView text)
{
    const auto number = [&](qsizetype at, qsizetype size) -> int {
        if (at + size > text.size())
            return -1;
        int value = 0;
        for (qsizetype i = at; i < at + size; ++i) {
            if (text[i] < '0' || text[i] > '9')
                return -1;
            value = value * 10 + (text[i] - '0');
        }
        return value;
    };
    const int hour = number(11, 2);
    const int minute = number(14, 2);
    const int second = number(17, 2);
    const auto day
        = std::chrono::year_month_day(std::chrono::year(number(0, 4)), std::chrono::month(unsigned(number(5, 2))),
                                      std::chrono::day(unsigned(number(8, 2))));
    const bool marks = text.size() >= 19 && text[4] == '-' && text[7] == '-' && (text[10] == 'T' || text[10] == ' ')
        && text[13] == ':' && text[16] == ':';
    if (!marks || number(0, 4) < 0 || !day.ok() || hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0
        || second > 60)
        return std::nullopt;
    qint64 ms = qint64(std::chrono::sys_days(day).time_since_epoch().count()) * 86'400'000 + hour * 3'600'000LL
        + minute * 60'000LL + second * 1000LL;
    qsizetype at = 19;
    if (at < text.size() && text[at] == '.') {
        ++at;
        for (int unit = 100; at < text.size() && text[at] >= '0' && text[at] <= '9'; ++at, unit /= 10)
            ms += qint64(text[at] - '0') * unit;
    }
    const auto zone = text.sliced(at);
    if (zone.isEmpty() || zone == "Z" || zone == "z")
        return ms;
    const int zoneHours = number(at + 1, 2);
    const int zoneMinutes = zone.size() > 3 ? number(at + (zone[3] == ':' ? 4 : 3), 2) : 0;
    if ((zone[0] != '+' && zone[0] != '-') || zoneHours < 0 || zoneMinutes < 0)
        return std::nullopt;
    const qint64 shift = zoneHours * 3'600'000LL + zoneMinutes * 60'000LL;
    return zone[0] == '+' ? ms - shift : ms + shift;
}

bool isWebPage(QByteArrayView body)
{
    return body.trimmed().startsWith('<');
}

Error malformed(const ErrorId &code, const QString &what)
{
    return {.kind = ErrorKind::Malformed, .code = code, .serverText = what};
}

Error wrongMember(const QString &name)
{
    return malformed(ErrorCode::WrongMember, name);
}

} // namespace dlo::jsonread
