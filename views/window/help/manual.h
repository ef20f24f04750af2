// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QColor>
#include <QList>
#include <QString>

#include <cstdint>
#include <memory>

class QTextDocument;

/*! The user pages of the documentation, compiled in as resources under their paths in the source tree. Everything here
    may run on any thread; what reads whole pages belongs on a worker. */
namespace dlo::manual {

struct Location
{
    QString page = {};
    QString anchor = {}; //!< empty: the top

    bool operator==(const Location &) const = default;
};

struct Entry
{
    Location location = {};
    QString title = {};
};

struct Link
{
    enum class Kind : std::uint8_t
    {
        Page,
        SourceFile, //!< in the source tree, but not in the manual
        External
    };
    Kind kind = Kind::Page;
    Location location = {}; //!< for External, the page is the URL
};

//! In reading order.
[[nodiscard]] QStringList pages();
//! The resource for a path in the source tree.
[[nodiscard]] QString resource(const QString &path);
[[nodiscard]] Link resolve(const QString &fromPage, const QString &href);
//! The sections that contain every word of \a query, those with the words in their heading first. For an empty
//! query, the pages.
[[nodiscard]] QList<Entry> search(const QString &query);
//! Every heading has the anchor that GitHub would give it. Empty for a page that does not exist.
[[nodiscard]] std::unique_ptr<QTextDocument> render(const QString &page, const QColor &rule);

} // namespace dlo::manual
