// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/userfile.h"
#include "messages/search/searcherror.h"

#include <QStringList>

#include <expected>

namespace dlo {

//! Pasted values: lines, a comma-separated list or a spreadsheet column. Parse a long one on a worker.
struct ValueList
{
    static constexpr qsizetype maxValues = 100'000;
    static constexpr qsizetype maxText = 64'000'000; //!< characters, with the other columns of a table

    QStringList values = {}; //!< as written, in their order, each once
    QString header = {}; //!< the column's heading, if the text has one
    qsizetype repeats = 0;

    //! Whether \a text is a list rather than a filter. It reads only both ends, so the GUI thread may call it.
    [[nodiscard]] static bool isList(QStringView text);
    //! \a field, if known, identifies the header, and the column among several.
    [[nodiscard]] static std::expected<ValueList, SearchError> parse(const QString &text, const QString &field = {});
    //! The text of a values file in any encoding, for parse(). "-" is standard input. It blocks.
    [[nodiscard]] static std::expected<QString, FileFault> readText(const QString &file);
};

} // namespace dlo
