// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "payload/fix/jsonedit.h"
#include "payload/fields/pointerpath.h"

namespace dlo {

//! The steps Set, Add, Remove and Move. Immutable; any thread.
class FieldEdit
{
public:
    using Parsed = std::expected<FieldEdit, ChangeError>;

    [[nodiscard]] static Parsed of(const step::Set &set);
    [[nodiscard]] static Parsed of(const step::Add &add);
    [[nodiscard]] static Parsed of(const step::Remove &remove);
    [[nodiscard]] static Parsed of(const step::Move &move);

    //! The number of places that changed. After a refusal \a document is of no use.
    [[nodiscard]] std::expected<int, Refusal> apply(JsonEdit &document) const;

private:
    enum class Kind : std::uint8_t
    {
        Set,
        Add,
        Remove,
        Move
    };
    class Runner;
    [[nodiscard]] static Parsed parse(Kind kind, const QString &place, const std::optional<QByteArray> &value,
                                      const std::optional<QByteArray> &only);

    Kind m_kind = Kind::Set;
    QString m_place;
    QString m_destination; //!< of Move
    //! Selects the values of Set and Remove, the objects of Add, and what the two places of a Move have in common.
    pointerpath::Segments m_pattern;
    pointerpath::Segments m_from; //!< of Move, below m_pattern
    pointerpath::Segments m_to; //!< of Add and Move, below m_pattern
    std::optional<JsonIndex> m_value; //!< of Move: an empty object
    std::optional<JsonIndex> m_only;
    std::optional<QByteArray> m_before;
};

} // namespace dlo
