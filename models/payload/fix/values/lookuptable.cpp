// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/lookuptable.h"

#include "payload/fix/values/csvreader.h"
#include "base/core/typedvalue.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype spreadsheetDigits = 15; //!< that a number keeps
constexpr qsizetype shownDigits = 11; //!< a longer number is saved as 1.2E+11

bool isAllDigits(const QByteArray &text)
{
    return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

//! A spreadsheet takes neither for a word.
bool needsApostrophe(const QString &text)
{
    static const QRegularExpression risky(
        uR"(\A(?![1-9]\d{0,10}\z)([^\p{L}\p{N}]|\d[\d.,:/ %Ee+-]*\z|(?i:true|false|(jan|feb|mar|apr|may|jun|jul|aug|sept?|oct|nov|dec)\W?\d+)\z))"_s);
    return text.contains(risky);
}

LookupTable::Cell cellOf(const QByteArray &text)
{
    if (text.startsWith('\'') && text.size() > 1
        && (isAllDigits(text.sliced(1)) || needsApostrophe(QString::fromUtf8(text.sliced(1)))))
        return {text.sliced(1), true};
    if (text.startsWith("=\"") && text.size() > 2 && text.indexOf('"', 2) == text.size() - 1)
        return {text.sliced(2).chopped(1), true};
    return {text};
}

//! Exact matches, or else those apart from case and punctuation.
QList<qsizetype> columnsNamed(const QByteArrayList &heading, const QString &name)
{
    const auto folded
        = [](QString text) { return text.removeIf([](QChar c) { return !c.isLetterOrNumber(); }).toCaseFolded(); };
    QList<qsizetype> exact;
    QList<qsizetype> similar;
    for (qsizetype i = 0; i < heading.size(); ++i) {
        const QString text = QString::fromUtf8(heading[i]);
        if (!text.isEmpty() && folded(text) == folded(name))
            (text == name ? exact : similar) += i;
    }
    return exact.isEmpty() ? similar : exact;
}

//! A separator without quotes shifts the cells, or leaves the decimals of a number in a column without a name.
bool isWiderThanHeading(const QByteArrayList &cells, const QByteArrayList &heading)
{
    qsizetype named = heading.size();
    while (named > 0 && heading[named - 1].isEmpty())
        --named;
    const QByteArray unnamed = cells.value(named);
    return (cells.size() > heading.size() && !cells.join().isEmpty()) || (!unnamed.isEmpty() && isAllDigits(unnamed));
}

struct CsvHeading
{
    CsvReader reader;
    QByteArrayList cells;
};

std::expected<CsvHeading, ChangeError> findHeading(const QByteArray &csv, const QStringList &columns)
{
    QStringList fewestMissing = columns;
    for (const char separator : {',', ';', '\t', '|'}) {
        CsvReader reader(csv, separator);
        for (int row = 0; row <= LookupTable::maxTitleRows && !reader.atEnd(); ++row) {
            const QByteArrayList cells = reader.next().value_or(QByteArrayList());
            QStringList missing = columns;
            missing.removeIf([&cells](const QString &name) { return !columnsNamed(cells, name).isEmpty(); });
            if (missing.isEmpty())
                return CsvHeading{reader, cells};
            if (missing.size() < fewestMissing.size())
                fewestMissing = missing;
        }
    }
    return std::unexpected(
        ChangeError{.code = ChangeError::Code::MissingColumn, .offset = -1, .detail = fewestMissing.first()});
}

} // namespace

QString LookupTable::protectedKey(const QString &key)
{
    return needsApostrophe(key) ? QString(u'\'' + key) : key;
}

std::expected<LookupTable, ChangeError> LookupTable::of(const QByteArray &csv, const QStringList &columns)
{
    using Code = ChangeError::Code;
    auto heading = findHeading(csv, columns);
    if (!heading)
        return std::unexpected(heading.error());
    QList<qsizetype> positions;
    for (const QString &name : columns) {
        const auto found = columnsNamed(heading->cells, name);
        if (found.size() > 1 || positions.contains(found.first()))
            return std::unexpected(ChangeError{.code = Code::DuplicateColumn, .offset = -1, .detail = name});
        positions += found;
    }
    const auto wanted = [&positions](const QByteArrayList &cells) {
        QByteArrayList some;
        for (const qsizetype position : std::as_const(positions))
            some += cells.value(position);
        return some;
    };
    LookupTable table;
    table.m_separator = heading->reader.separator();
    table.keep(wanted(heading->cells));
    for (CsvReader &reader = heading->reader; !reader.atEnd();) {
        const qsizetype offset = reader.offset();
        const auto cells = reader.next();
        if (!cells || isWiderThanHeading(*cells, heading->cells))
            return std::unexpected(ChangeError{.code = cells ? Code::TooManyCells : Code::BadQuotes, .offset = offset});
        if (const QByteArrayList some = wanted(*cells); !some.first().isEmpty()) {
            // A spreadsheet does not quote a key that ends in a space.
            const QByteArray spacedKey = reader.untrimmed().value(positions.constFirst());
            table.keep(some, spacedKey);
            std::ranges::transform(some, std::back_inserter(table.m_rows.emplace_back()), cellOf);
            table.m_rowsByKey.insert(table.m_rows.back().front().text, table.m_rows.size() - 1);
            if (!spacedKey.isEmpty() && spacedKey != some.first())
                table.m_rowsByKey.insert(cellOf(spacedKey).text, table.m_rows.size() - 1);
        }
    }
    if (table.m_rows.empty())
        return std::unexpected(ChangeError{.code = Code::NoRows, .offset = -1});
    for (std::size_t column = 0; column < std::size_t(columns.size()); ++column)
        table.markDamage(column);
    table.m_hasDamagedKeys = std::ranges::any_of(table.m_rows, [](const Row &row) { return row.front().isDamaged; });
    return table;
}

void LookupTable::keep(const QByteArrayList &cells, const QByteArray &unquotedKey)
{
    const bool isHeading = m_reduced.isEmpty();
    const auto isPlain = [this](uchar c) { return c > ' ' && c != '"' && c != uchar(m_separator); };
    for (qsizetype i = 0; i < cells.size(); ++i) {
        QByteArray cell = cells[i];
        const QString text = QString::fromUtf8(cell);
        if (i == 0 && !unquotedKey.isEmpty())
            m_reduced += unquotedKey;
        else if (!isHeading && typedvalue::trimmed(text) == text
                 && std::ranges::all_of(QByteArray(cell).replace(' ', 'x'), isPlain))
            m_reduced += cell;
        else
            m_reduced += '"' + cell.replace('"', R"("")") + '"';
        m_reduced += m_separator;
    }
    m_reduced.back() = '\n';
}

//! Scientific notation, error values, and long numbers in a column where every one ends in zeros.
void LookupTable::markDamage(std::size_t column)
{
    static const QRegularExpression damaged(
        uR"(\A(-?\d([.,]\d+)?[Ee]\+0?[1-9]\d|-?\d[.,]\d+E[1-9]\d|#\p{Lu}/\p{Lu}|#NV|#YOK|#HIÁNYZIK|#NENÍ_K_DISPOZICI|#[¡¿]?[\p{Lu}/0_.]+[!?]|#{4,}|Err:\d{3})\z)"_s);
    const auto isLong = [](const Cell &cell) {
        return !cell.isMarkedAsText && cell.text.size() > spreadsheetDigits && isAllDigits(cell.text);
    };
    const bool keepsDigits = std::ranges::any_of(m_rows, [&](const Row &row) {
        return isLong(row[column]) && !row[column].text.sliced(spreadsheetDigits).replace('0', "").isEmpty();
    });
    for (Row &row : m_rows) {
        Cell &cell = row[column];
        cell.isDamaged = (isLong(cell) && !keepsDigits)
            || (!cell.isMarkedAsText && QString::fromUtf8(cell.text).contains(damaged));
    }
}

std::expected<const LookupTable::Row *, Refusal::Code> LookupTable::rowOf(const QByteArray &key) const
{
    using enum Refusal::Code;
    const qsizetype count = m_rowsByKey.count(key);
    if (count == 0)
        return std::unexpected(m_hasDamagedKeys && key.size() > shownDigits && isAllDigits(key) ? DamagedNumber
                                                                                                : KeyNotInTable);
    const Row &row = m_rows[m_rowsByKey.value(key)];
    if (std::ranges::any_of(row, &Cell::isDamaged))
        return std::unexpected(DamagedNumber);
    if (count > 1)
        return std::unexpected(DuplicateKey);
    return &row;
}

} // namespace dlo
