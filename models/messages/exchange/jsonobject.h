// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/exchange/lettersfile.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <expected>
#include <limits>
#include <optional>
#include <span>
#include <vector>

namespace dlo {

/*! The members of one JSON object as the bytes they are written in; views into its text, which must live longer. No
   number is converted before it is asked for and no text is changed. The typed getters read what jsonmember:: wrote,
   and give nothing for a missing, null or invalid member. The first problem is kept, so that the caller can read all
   members and check once. Any thread. */
class JsonObject
{
public:
    //! More members than that are no object of ours; so that memory stays bounded.
    static constexpr size_t mostMembers = 200;

    //! Checks all of \a text. Problems: NotJson, NotALetter (no object), DuplicateMember.
    [[nodiscard]] static std::expected<JsonObject, LineProblem> read(QByteArrayView text);

    //! The value as it is written; nothing when there is no such member.
    [[nodiscard]] std::optional<QByteArrayView> find(QByteArrayView name) const;
    //! The first member that is neither one of \a names nor its "Utf16Base64" form (FORMAT.md), if there is one.
    [[nodiscard]] std::optional<QByteArray> firstBut(std::span<const QByteArrayView> names) const;

    [[nodiscard]] const std::optional<LineProblem> &problem() const { return m_problem; }
    void note(LineProblem::Code code, QByteArrayView name);

    //! There and not null.
    [[nodiscard]] std::optional<QByteArrayView> given(QByteArrayView name) const;
    std::optional<QString> optionalText(QByteArrayView name);
    QString text(QByteArrayView name) { return optionalText(name).value_or(QString()); }
    std::optional<QByteArray> bytes(QByteArrayView name);
    std::optional<qint64> integer(QByteArrayView name, qint64 least = std::numeric_limits<qint64>::min(),
                                  qint64 most = std::numeric_limits<qint64>::max());
    std::optional<double> real(QByteArrayView name, double least, double most);
    std::optional<bool> flag(QByteArrayView name);
    //! Notes a problem when neither is there.
    void require(QByteArrayView name, QByteArrayView other = {});

private:
    struct Member
    {
        QByteArray name;
        QByteArrayView value;
    };
    std::vector<Member> m_members;
    std::optional<LineProblem> m_problem;
};

//! Values of a JSON text that was checked, as written. Each gives nothing for a value of another type.
namespace jsonvalue {

//! A string as UTF-8; nothing when it holds half a surrogate pair.
[[nodiscard]] std::optional<QByteArray> bytes(QByteArrayView value);
//! The elements of an array; nothing when they are more than \a most.
[[nodiscard]] std::optional<std::vector<QByteArrayView>> elements(QByteArrayView value, size_t most);

} // namespace jsonvalue

} // namespace dlo
