// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/pointerpath.h"
#include "messages/groups/lettergroups.h"

#include <QString>

#include <optional>

/*! Lines of the search language that find what is at hand. Pure functions, any thread. */
namespace dlo::searchline {

//! In the quotes and with the escapes of the search language.
[[nodiscard]] QString quoted(const QString &text);
//! A regular expression for \a text, without anchors and quotes.
[[nodiscard]] QString literally(const QString &text);
//! A regular expression in quotes, behind "~", that matches \a text as a whole and nothing else, in this case alone.
[[nodiscard]] QString exactly(const QString &text);
//! A place in a payload as it is written in a line: a pointer where that can be, else a path.
[[nodiscard]] QString placeOf(const pointerpath::Segments &segments);
//! "what:name" for the fields whose values are names ("queue", "group", "partition").
[[nodiscard]] QString nameIs(const QString &field, const QString &name);
//! "place = value", or with "===" if \a isStrict; nothing where a line cannot say it.
[[nodiscard]] std::optional<QString> valueIs(const QString &place, const GroupValue &value, bool isStrict = false);

struct Clause
{
    QString line = {};
    bool isExact = true; //!< false: it may find letters of other groups, which have this value among others
};
//! Finds the letters of the group with \a value in \a groups; nothing where a line cannot say it.
[[nodiscard]] std::optional<Clause> ofGroup(const LetterGroups &groups, const GroupValue &value);

//! Finds the messages whose causeOf() is \a cause.
[[nodiscard]] QString ofCause(const QString &cause);

//! \a line and besides \a clause, in place of \a previous where that was added so before. A line that cannot be read
//! gives way.
[[nodiscard]] QString narrowed(const QString &line, const QString &previous, const QString &clause);

//! \a line without \a clause. Nothing unless the clause is one of the terms that must all hold: not negated, quoted,
//! in brackets or one side of an "or".
[[nodiscard]] std::optional<QString> without(const QString &line, const QString &clause);

//! The group whose clause is such a term of \a line; null if there is none.
[[nodiscard]] const LetterGroup *groupIn(const QString &line, const LetterGroups &groups);

} // namespace dlo::searchline
