// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QLineEdit>

namespace dlo {

struct SearchError;

//! The line in which the search language is typed. What is wrong in it is underlined.
class SearchLine final : public QLineEdit
{
    Q_OBJECT
public:
    using QLineEdit::QLineEdit;

    void mark(const SearchError &error); //!< in the text as it is now
    void unmark();
    [[nodiscard]] bool isMarked() const { return m_marked; }

private:
    void underline(qsizetype from, qsizetype size);

    bool m_marked = false;
};

} // namespace dlo
