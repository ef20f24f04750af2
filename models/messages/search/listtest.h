// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"
#include "messages/search/valueset.h"

namespace dlo {

//! Where the values of a list are looked for.
struct ListScope
{
    enum class Kind : std::uint8_t
    {
        Any, //!< every MessageField
        Path,
        Part, //!< the fields with this MessageField::name(), or all of "payload:" or "header:"
        //! The fields with this fieldKey(). In a message without one, distinctive values match any field.
        Name,
    };
    Kind kind = Kind::Any;
    QString name = {};
    FieldPath path = {};

    [[nodiscard]] static ListScope ofPath(const FieldPath &path);
    [[nodiscard]] static ListScope ofHeader(const QString &header); //!< Any if it is empty
    [[nodiscard]] static ListScope ofField(const QString &name); //!< a MessageField::name(); Any if it is empty
    [[nodiscard]] QString text() const; //!< as a filter writes it before "in"
};

/*! Looks up the whole strings and numbers of a message in a list, as they are spelled: 007 is not 7. The time does not
    depend on the length of the list. Immutable and cheap to copy; any thread. */
class ListTest
{
public:
    struct Hit
    {
        qsizetype value = 0; //!< index into ValueSet::values()
        QString field = {};

        auto operator<=>(const Hit &) const = default;
    };
    struct Outcome
    {
        std::vector<Hit> hits = {}; //!< sorted, each once
        bool isComplete = true; //!< false if a part that could hold a value is unreadable
    };

    ListTest(ListScope scope, ValueSet::Pointer values);

    [[nodiscard]] const ListScope &scope() const { return m_scope; }
    [[nodiscard]] const ValueSet &values() const { return *m_values; }
    [[nodiscard]] ListTest withScope(ListScope scope) const { return {std::move(scope), m_values}; }
    [[nodiscard]] QString term() const; //!< "/orderId in (a, b)"
    [[nodiscard]] Outcome find(FieldReader &message) const;

private:
    [[nodiscard]] Outcome findAtPath(FieldReader &message) const;
    [[nodiscard]] Outcome findInFields(FieldReader &message) const;
    //! False if it has dropped a hit in a field that the name may mean.
    [[nodiscard]] bool keepNamed(std::vector<Hit> &hits, FieldReader &message) const;

    ListScope m_scope;
    ValueSet::Pointer m_values;
    QString m_key;
    QString m_subject;
};

} // namespace dlo
