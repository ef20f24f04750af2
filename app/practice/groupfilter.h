// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <optional>

namespace dlo::practice {

//! Stands between the queue and the group in the name of a filtered group's hidden queue.
inline constexpr char hiddenQueueSeparator = '\x01';

//! The "where" of a filtered consumer group or a reading queue. Of Queen's conditions, only data.MEMBER = 'TEXT' is
//! simulated.
struct GroupFilter
{
    QByteArray member; //!< empty: every message passes
    QByteArray value;

    [[nodiscard]] static std::optional<GroupFilter> parse(const QByteArray &where);
    [[nodiscard]] QByteArray text() const;
    [[nodiscard]] bool accepts(const QByteArray &payload) const;
    bool operator==(const GroupFilter &) const = default;
};

} // namespace dlo::practice
