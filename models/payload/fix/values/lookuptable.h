// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "payload/fields/refusal.h"

#include <QHash>

namespace dlo {

//! The wanted columns of a CSV file, by the first of them.
class LookupTable
{
public:
    static constexpr int maxTitleRows = 20;

    struct Cell
    {
        QByteArray text = {};
        bool isMarkedAsText = false; //!< by a leading apostrophe, so no spreadsheet has taken it for a number
        bool isDamaged = false;
    };
    using Row = std::vector<Cell>;

    //! The heading is the first row that has all \a columns with any of the usual separators.
    [[nodiscard]] static std::expected<LookupTable, ChangeError> of(const QByteArray &csv, const QStringList &columns);
    //! \a key with an apostrophe, if a spreadsheet would turn it into a formula, a date or another number.
    [[nodiscard]] static QString protectedKey(const QString &key);

    [[nodiscard]] std::expected<const Row *, Refusal::Code> rowOf(const QByteArray &key) const;
    //! Where the comma is not the separator, it may be the decimal sign.
    [[nodiscard]] bool mayGroupWithDots() const { return m_separator != ','; }
    //! The file without title and unused columns.
    [[nodiscard]] const QByteArray &reducedCsv() const { return m_reduced; }

private:
    void keep(const QByteArrayList &cells, const QByteArray &unquotedKey = {});
    void markDamage(std::size_t column);

    std::vector<Row> m_rows;
    QMultiHash<QByteArray, std::size_t> m_rowsByKey;
    QByteArray m_reduced;
    char m_separator = ',';
    bool m_hasDamagedKeys = false;
};

} // namespace dlo
