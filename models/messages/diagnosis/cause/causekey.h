// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

/*! The text that identifies a failure cause: "TypeError: order is undefined [in printLabel] [from orders]". It is not
    translated. A value; any thread. */
struct CauseKey
{
    //! A change of how keys are made needs the next version, and the old keys among otherNamesOf().
    static constexpr QLatin1StringView versionPrefix{"v2|"};
    static constexpr QLatin1StringView noError{"(no message)"};

    QString statement = {}; //!< a broken rule, or the root exception's first line with placeholders
    QString function = {};
    QString eventType = {};
    QString source = {};

    [[nodiscard]] static CauseKey parse(const QString &key);
    [[nodiscard]] QString text() const;
    //! At most 160 characters, with the exception's message before its type. \a noErrorText replaces noError.
    [[nodiscard]] QString title(const QString &noErrorText = noError) const;

    //! As notes, fixes and links store it. A stored name without a version is a signature.
    [[nodiscard]] static QString versioned(const QString &key) { return versionPrefix + key; }
    [[nodiscard]] static bool isVersioned(const QString &stored) { return stored.startsWith(versionPrefix); }
    [[nodiscard]] static QString unversioned(const QString &stored);
    //! What decisions are kept under. A key has its event type only while no healthy message has that type.
    [[nodiscard]] static QString untyped(const QString &key);
    //! Empty if \a dlq is named after \a source, as "orders.dlq" is.
    [[nodiscard]] static QString sourceFor(const QString &dlq, const QString &source);
};

} // namespace dlo
