// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/slice.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <QByteArrayView>
#include <QHash>

#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace dlo {
class JsonIndex;
}

namespace dlo::jsonread {

/*! A value inside an answer, as the bytes it was sent in. Valid as long as the answer lives. Nothing is converted
   before it is asked for, and what is not of the kind asked for gives an empty optional. Any thread. */
class JsonValue
{
public:
    JsonValue() = default;
    explicit JsonValue(QByteArrayView raw)
        : m_raw(raw)
    { }

    //! Without the white space around it.
    [[nodiscard]] QByteArrayView raw() const { return m_raw; }
    [[nodiscard]] bool isObject() const { return m_raw.startsWith('{'); }
    [[nodiscard]] bool isArray() const { return m_raw.startsWith('['); }
    [[nodiscard]] bool isString() const { return m_raw.startsWith('"'); }
    [[nodiscard]] bool isNull() const { return m_raw == "null"; }
    //! Half a surrogate pair becomes U+FFFD.
    [[nodiscard]] std::optional<QString> toText() const;
    //! The characters of a string as UTF-8, none lost: half a surrogate pair, which UTF-8 cannot hold, becomes the
    //! three bytes that it would have, so that whoever checks for UTF-8 finds it.
    [[nodiscard]] std::optional<QByteArray> toBytes() const;
    [[nodiscard]] std::optional<qint64> toInteger() const;
    [[nodiscard]] std::optional<bool> toBool() const;
    //! The elements of an array; empty for anything else.
    [[nodiscard]] std::vector<JsonValue> elements() const;

private:
    friend class JsonAnswer;
    friend class JsonMembers;
    JsonValue(const JsonIndex &index, quint32 token);
    //! Calls visit(name with its quotes, value) for each member or element.
    template <typename Visit>
    void forEach(Visit visit) const;

    QByteArrayView m_raw;
    const JsonIndex *m_index = nullptr; //!< null: the children are found by scanning m_raw
    quint32 m_token = 0;
};

/*! The members of an object. The readers give an empty optional for a member that is absent or null; a member of
   another type is remembered in wrong(), so that a caller reads all it wants and asks once. */
class JsonMembers
{
public:
    explicit JsonMembers(const JsonValue &object);

    [[nodiscard]] const JsonValue *find(QByteArrayView key) const;
    [[nodiscard]] bool has(QByteArrayView key) const { return find(key) != nullptr; }
    //! A value of no kind when absent. This and count() leave wrong() alone.
    [[nodiscard]] JsonValue value(QByteArrayView key) const;
    //! A count is not negative, and anything other than an integer is unknown.
    [[nodiscard]] std::optional<qint64> count(QByteArrayView key) const;
    //! All of them, names unescaped, as they stand there; of several with one name each.
    [[nodiscard]] std::vector<std::pair<QString, JsonValue>> inOrder() const;
    //! Names of the members that are not in \a known. Allocates nothing when there are none.
    [[nodiscard]] QStringList namesNotIn(std::span<const QByteArrayView> known) const;
    [[nodiscard]] std::optional<QString> text(QByteArrayView key);
    [[nodiscard]] std::optional<qint64> integer(QByteArrayView key);
    [[nodiscard]] std::optional<bool> flag(QByteArrayView key);
    //! ISO 8601, as milliseconds; a text that is no time counts as absent.
    [[nodiscard]] std::optional<EpochMs> time(QByteArrayView key);
    //! An object; an empty set when absent.
    [[nodiscard]] JsonMembers object(QByteArrayView key);
    //! Name of the first member read whose type was not the one asked for; empty when all were right.
    [[nodiscard]] QString wrong() const { return m_wrong; }

private:
    //! The result of \a convert for a member that is present and not null; notes the member when there is none.
    template <typename Convert>
    auto read(QByteArrayView key, Convert convert);

    struct Member
    {
        QByteArrayView key;
        JsonValue value;
    };
    std::vector<Member> m_members;
    QString m_wrong;
};

/*! A whole answer that was checked to be one JSON text. Keeps the bytes as received. */
class JsonAnswer
{
public:
    //! Error Malformed: "html" for a web page, "empty-answer", "invalid-json" for the rest.
    [[nodiscard]] static Result<JsonAnswer> read(QByteArray body);

    [[nodiscard]] JsonValue root() const { return m_root; }
    //! The bytes of \a value, which is part of this answer, without a copy.
    [[nodiscard]] Slice slice(const JsonValue &value) const;

private:
    JsonAnswer() = default;
    Slice::Page m_page;
    std::shared_ptr<const JsonIndex> m_index;
    JsonValue m_root;
};

//! An answer that is an object with an array of rows.
struct JsonList
{
    //! The errors of JsonAnswer::read(), and wrongMember() unless \a key is an array.
    [[nodiscard]] static Result<JsonList> read(QByteArray body, QByteArrayView key);

    JsonAnswer answer;
    JsonMembers members;
    std::vector<JsonValue> rows;
};

//! A text, or nothing for null and for a member of another type.
[[nodiscard]] QString textIn(const JsonMembers &members, QByteArrayView key);

//! Names a row that cannot be read by its bytes; equal ones are numbered, so that each of them counts.
[[nodiscard]] LetterKey standIn(const JsonValue &row, QHash<QByteArray, int> &counts);

//! Milliseconds since the epoch of "2026-05-10T08:01:02.003Z", with up to nine digits of a second and Z, ±hh:mm or
//! nothing (UTC).
[[nodiscard]] std::optional<EpochMs> parseTime(QByteArrayView text);

//! True when \a body begins like a web page.
[[nodiscard]] bool isWebPage(QByteArrayView body);

//! An answer that is not what was asked for. \a code is one of ours, \a what names the place.
[[nodiscard]] Error malformed(const ErrorId &code, const QString &what = {});
//! The same for a member that is missing or of the wrong type.
[[nodiscard]] Error wrongMember(const QString &name);

} // namespace dlo::jsonread
