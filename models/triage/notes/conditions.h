// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QStringList>

#include <cstdint>
#include <vector>

class QJsonObject;

namespace dlo {

//! What a delete or a fix asks of one field. Its lists are sorted, and values are plain, or ConditionKey::hash().
struct Condition
{
    //! In the order of precedence among the values of one field.
    enum class Role : std::uint8_t
    {
        Unique, //!< an ID or a time
        Kind, //!< says what kind of message it is, so it is never generalised from one review to the next
        Incidental, //!< a quantity or a free text
        Overwritten, //!< the fix replaces it with a constant
    };
    static constexpr QLatin1StringView absent{"absent"}; //!< among \c forms
    static constexpr QChar plainMark{u'='}; //!< begins a value that is not hashed

    Role role = Role::Unique;
    QStringList forms = {absent}; //!< each value must have one of them
    QStringList values = {}; //!< each value must be one of them. None: any.
    QStringList required = {}; //!< each must be among the values, of which an array has several

    //! Otherwise it belongs to Conditions::structure.
    [[nodiscard]] bool standsAlone(const QString &field) const;
    bool operator==(const Condition &) const = default;
};

//! The messages that are like those of one review. They have no other fields than these.
struct Likeness
{
    QMap<QString, Condition> fields = {}; //!< named as in MessageValues, perhaps after Conditions::formPrefix
    qint64 messages = 0; //!< that it was learnt from

    [[nodiscard]] bool hasHashes() const;
    bool operator==(const Likeness &) const = default;
};

//! Which messages a delete or a fix covers: those that have one of the likenesses. A value; any thread.
struct Conditions
{
    //! Names the condition that a message has the same fields, with values of the same forms.
    static constexpr QLatin1StringView structure{"fields"};
    //! Before a field that a fix converts: its exact form is compared, so that 1999 is not taken for 19.99.
    static constexpr QLatin1StringView formPrefix{"form:"};

    std::vector<Likeness> likenesses = {}; //!< the newest first
    QStringList removed = {}; //!< the conditions that the user does not want, now or after a later review
    QString keyCheck = {}; //!< ConditionKey::check() of the hashes; empty without any
    QStringList takesOver = {}; //!< Decision::claim() of those whose uncovered messages were reviewed for it

    //! For sample data: messages that have one of \a texts in \a field.
    [[nodiscard]] static Conditions only(const QString &field, const QStringList &texts);
    [[nodiscard]] QStringList names() const; //!< of those that can be removed
    void remove(const QStringList &names);

    //! Lenient: compare the result's toJson() to find out whether all was understood.
    [[nodiscard]] static Conditions fromJson(const QJsonObject &object);
    [[nodiscard]] QJsonObject toJson() const;
    bool operator==(const Conditions &) const = default;
};

} // namespace dlo
