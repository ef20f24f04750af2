// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/valuetable.h"

#include "messages/names/namescore.h"
#include "messages/search/fieldproposal.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype sampledRows = 30;
constexpr qsizetype sampledCells = 300;
constexpr qsizetype maxTitleRows = 8;
constexpr qsizetype longRow = 5; //!< so many similar cells are a list and not the columns of a table
constexpr char noSeparator = '\x1f';

//! Removes a bullet, a label, a remark, quotes, and the marks with which spreadsheets keep leading zeros.
QString bareCell(QString cell)
{
    static const QRegularExpression bullet(uR"(\A(?:[•◦▪‣·]\s*|(?:[-*+–]|\d{1,6}[.)])\s+(?:\[[ xX]\]\s+)?))"_s);
    static const QRegularExpression quoted(uR"re(\A(?|=?"(.*)"|['‘‚`“„](.*)['’‘`”“]|'(.*))\z)re"_s);
    if (cell.isEmpty() || (cell.front().isLetterOrNumber() && !cell.contains(u' ')))
        return cell;
    static const QRegularExpression label(uR"(\A\p{L}+ #(?=\d{3}))"_s);
    static const QRegularExpression remark(uR"(\A[#\w-]*\d{3}[\w-]*\K +(?:\(\p{L}.*\)|[-–—] \p{L}.*)\z)"_s);
    cell.remove(bullet).remove(label).remove(remark);
    const auto inner = quoted.match(cell);
    return inner.hasMatch() ? inner.captured(1).trimmed() : cell;
}

//! A blank row, or a rule, comment or row count of a database client or of Markdown, has no cells.
std::optional<QStringList> readTableRow(CsvReader &reader)
{
    static const QRegularExpression decoration(
        uR"(\A(?:[-+=:|]{3,}|```\w*|\(\d+ rows?.*\)|\d+ rows? in set.*|sep=.?|# \p{L}.*)\z)"_s);
    const auto cells = reader.next();
    if (!cells)
        return std::nullopt;
    const auto first = std::ranges::find_if_not(*cells, &QByteArray::isEmpty);
    QStringList row;
    if (first == cells->end())
        return row;
    for (const QByteArray &cell : *cells)
        row.append(bareCell(QString::fromUtf8(cell).trimmed()));
    const bool isPlainWord
        = QChar::isLetterOrNumber(uchar(first->front())) && !first->contains(' ') && !first->contains('=');
    if (!isPlainWord && QString::fromUtf8(*first).contains(decoration)
        && std::ranges::none_of(row, ValueTable::looksLikeId))
        row.clear();
    return row;
}

qsizetype filledCells(const QStringList &row)
{
    return row.size() - row.count(QString());
}

bool isRowCounter(const QStringList &cells)
{
    qsizetype expected = cells.value(0) == u"0" ? 0 : 1;
    return std::ranges::all_of(cells,
                               [&expected](QString cell) { return cell.remove(u'.') == QString::number(expected++); });
}

bool isHeadingName(const QString &cell)
{
    static const QRegularExpression name(uR"(\A[\p{L}_ .#/$\[\]*:-]{1,60}\z)"_s);
    static const QRegularExpression noun(
        uR"(\A(?:(?:order|customer|user|account|invoice|payment|shipment|transaction|message|ticket|value|name|)"
        uR"(email(?:address|addresse|adresse)?)s?|bestellung(?:en)?|auftrag|aufträge|kunden?|rechnung(?:en)?|werte?)\z)"_s);
    return cell.contains(name) && (isIdentifierName(cell) || fieldKey(cell).contains(noun));
}

} // namespace

ValueTable::ValueTable(const QString &text, QString field)
    : m_text(text.toUtf8())
    , m_field(std::move(field))
    , m_reader(m_text, findSeparator())
{
    while (!m_reader.atEnd() && m_rows.size() < sampledRows) {
        const auto row = readTableRow(m_reader);
        if (!row) {
            m_error = SearchError{.code = SearchError::Code::UnclosedQuote};
            return;
        }
        if (filledCells(*row) > 0)
            m_rows.append(*row);
    }
    if (!m_rows.isEmpty())
        chooseLayout();
}

bool ValueTable::looksLikeId(const QString &value)
{
    static const QRegularExpression id(
        uR"(\A(?!\d{4}-\d\d-\d\d(?:T|\z)|\d\d?[./]\d\d?[./]\d{2,4}\z|\d\d:\d\d:|\d+[.,]\d\d?\z))"
        uR"((?=.*[\d@])[\p{L}\p{N}#+_][\p{L}\p{N}_@#+.:/|'-]*+=*\z)"_s);
    return value.contains(id);
}

bool ValueTable::haveOneShape(const QStringList &values)
{
    static const QRegularExpression number(uR"([0-9a-fA-F-]{16,}|\d+)"_s);
    const auto shapeOf = [](QString value) { return value.replace(number, u"0"_s); };
    return std::ranges::all_of(values, [&, shape = shapeOf(values.value(0))](const QString &value) {
        return looksLikeId(value) && shapeOf(value) == shape;
    });
}

char ValueTable::findSeparator() const
{
    static const QRegularExpression quoted(uR"("[^"]*")"_s);
    static const QRegularExpression numberWithComma(uR"((?m)^(?:\d,\d+E\+\d\d|\d\d?(?:,\d{3})+)$)"_s);
    constexpr qsizetype sampledBytes = 8000;
    QString start = QString::fromUtf8(m_text.left(sampledBytes));
    if (m_text.size() > sampledBytes)
        start = start.left(start.lastIndexOf(start.contains(u'\n') ? u'\n' : u' '));
    start.replace(quoted, u"_"_s).remove(numberWithComma);
    QStringList lines = start.split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines)
        line = line.trimmed();
    const QString inner = lines.join(u'\n');
    // The separator is in most lines. A tie goes to the character that is rarer in ordinary text.
    const bool mayUseBars = lines.size() > 1 && (inner.contains(u" |") || isHeadingName(inner.section(u'|', 0, 0)));
    const auto linesWith
        = [&](char c) { return c == '|' && !mayUseBars ? 0 : lines.filter(QString(QLatin1Char(c))).size(); };
    if (const char separator = std::ranges::max({'\t', '|', ';', ','}, {}, linesWith); linesWith(separator) > 0)
        return separator;
    const QStringList words = inner.simplified().split(u' ').mid(0, sampledCells);
    // Up to four short groups of digits may be one card or telephone number.
    const bool areSeveral = words.size() >= longRow
        || (words.size() > 2 && std::ranges::all_of(words, [](const QString &word) { return word.size() > 4; }));
    return lines.size() == 1 && areSeveral && words.front().size() > 3 && haveOneShape(words) ? ' ' : noSeparator;
}

QStringList ValueTable::cellsFrom(qsizetype row) const
{
    QStringList cells;
    for (; row < m_rows.size() && cells.size() < sampledCells; ++row)
        cells += m_rows[row].mid(0, sampledCells);
    cells.removeAll(QString());
    return cells;
}

QStringList ValueTable::columnFrom(qsizetype row, qsizetype column) const
{
    QStringList cells;
    for (; row < m_rows.size(); ++row)
        cells += m_rows[row].value(column);
    cells.removeAll(QString());
    return cells;
}

//! A doubtful cell is a value: it is then reported as not found, whereas a swallowed value would go unnoticed.
bool ValueTable::isHeader(const QString &cell, const QStringList &below) const
{
    static const QRegularExpression phrase(uR"(\A\p{L}+(?:(?: \p{L}+){1,3}:?|:)\z)"_s);
    if (const QString key = fieldKey(m_field); !key.isEmpty() && !looksLikeId(cell) && fieldKey(cell) == key)
        return true;
    if (std::ranges::count_if(below, looksLikeId) * 2 > below.size())
        return isHeadingName(cell) || cell.contains(phrase);
    const bool isCode = cell.size() <= 3 && cell.size() == below.value(0).size(); // "ID" and "NO" are also countries
    return isHeadingName(cell) && !isCode && !isHeadingName(below.value(0));
}

bool ValueTable::isHeaderRow(qsizetype row) const
{
    const QStringList &cells = m_rows[row];
    const qsizetype ids = std::ranges::count_if(cells, looksLikeId);
    for (qsizetype column = 0; column < std::min(cells.size(), sampledCells); ++column) {
        if (looksLikeId(cells[column]) && looksLikeId(m_rows[row + 1].value(column)))
            return false;
    }
    if (filledCells(cells) > 1 && ids == 0 && std::ranges::count_if(m_rows.value(row + 1), looksLikeId) > 1)
        return true;
    for (qsizetype column = 0; column < std::min(cells.size(), sampledCells); ++column) {
        const QStringList below = columnFrom(row + 1, column);
        if ((ids == 0 || looksLikeId(below.value(0))) && isHeader(cells[column], below))
            return true;
    }
    return false;
}

//! Whether the rows are one list with line breaks in it, and not a table.
bool ValueTable::isWrappedList() const
{
    const QStringList cells = cellsFrom(0);
    const qsizetype width = m_rows.front().size();
    if (m_rows.size() == 1)
        return true;
    if (std::ranges::any_of(m_rows, [width](const QStringList &row) { return row.size() != width; })) {
        return m_reader.separator() != '\t' && std::ranges::all_of(cells, [&cells](const QString &cell) {
                   return looksLikeId(cell) == looksLikeId(cells.front());
               });
    }
    // Two columns of numbers or UUIDs are probably different IDs, unlike two with the same prefix.
    static const QRegularExpression prefixed(uR"(\A\D+\d+\z)"_s);
    const auto hasSameLength = [&cells](const QString &cell) { return cell.size() == cells.front().size(); };
    return haveOneShape(cells)
        && (cells.front().contains(prefixed) || (width >= longRow && std::ranges::all_of(cells, hasSameLength)));
}

void ValueTable::chooseLayout()
{
    if (m_rows.size() == 1) {
        if (isHeader(m_rows.front().front(), cellsFrom(0).mid(1)))
            m_header = m_rows.front().takeFirst();
        const QStringList cells = cellsFrom(0);
        const auto namesIds
            = [](const QString &cell) { return isIdentifierName(cell) && !fieldSubject(cell).isEmpty(); };
        if (std::ranges::none_of(cells, looksLikeId) && std::ranges::any_of(cells + QStringList(m_header), namesIds)
            && m_text.endsWith('\n'))
            m_rows.clear(); // the header of an empty table
        return;
    }
    // Titles may stand above the header.
    const qsizetype width = filledCells(std::ranges::max(m_rows, {}, filledCells));
    qsizetype headerRow = -1;
    for (qsizetype row = 0; row <= maxTitleRows && row + 1 < m_rows.size(); ++row) {
        if (isHeaderRow(row))
            headerRow = row;
        const bool isAboveTable = filledCells(m_rows[row]) < width;
        const QString &first = m_rows[row].front();
        if (looksLikeId(first) || !(isAboveTable || (filledCells(m_rows[row]) == 1 && first.contains(u' '))))
            break;
    }
    const QStringList headers = m_rows.value(headerRow);
    m_rows.remove(0, headerRow + 1);
    const bool isOneColumn = std::ranges::all_of(m_rows, [](const QStringList &row) { return filledCells(row) == 1; });
    if (filledCells(headers) <= 1 && (isOneColumn || isWrappedList()))
        m_header = headers.join(QString());
    else
        chooseColumn(headers);
    if (m_header.endsWith(u':'))
        m_header.chop(1);
}

void ValueTable::chooseColumn(const QStringList &headers)
{
    const QString subject = fieldSubject(m_field);
    const auto agreement = [&](const QString &header) {
        if (!m_field.isEmpty() && fieldKey(header) == fieldKey(m_field))
            return 2;
        return !subject.isEmpty() && fieldSubject(header) == subject ? 1 : 0;
    };
    std::vector<std::tuple<int, bool, int, bool, bool>> scores;
    qsizetype identifiers = 0;
    for (qsizetype column = 0; column < std::min(std::max(headers.size(), m_rows.front().size()), sampledCells);
         ++column) {
        const QStringList cells = columnFrom(0, column);
        const QString header = headers.value(column);
        const bool isNamed = isHeadingName(header);
        const bool hasIds = std::ranges::count_if(cells, looksLikeId) * 2 > cells.size()
            && (!isRowCounter(cells) || (isNamed && !fieldSubject(header).isEmpty()));
        const bool isVaried = QSet<QString>(cells.begin(), cells.end()).size() * 2 > m_rows.size();
        identifiers += hasIds && isNamed ? 1 : 0;
        const int asName
            = hasIds && !header.isEmpty() ? nameScore({.names = {header}, .values = cells}, cells.size(), {}) : 0;
        scores.emplace_back(agreement(header), hasIds, asName, isNamed, isVaried);
    }
    m_column = std::ranges::max_element(scores) - scores.begin();
    m_header = headers.value(*m_column);
    if (!m_field.isEmpty() && agreement(m_header) == 0 && identifiers > 1)
        m_error = SearchError{.code = SearchError::Code::UnknownColumn, .reason = headers.join(u", ")};
}

std::expected<QStringList, SearchError> ValueTable::next()
{
    if (m_error)
        return std::unexpected(*m_error);
    const auto row = m_rows.isEmpty() ? readTableRow(m_reader) : std::optional(m_rows.takeFirst());
    if (!row)
        return std::unexpected(SearchError{.code = SearchError::Code::UnclosedQuote});
    return m_column ? row->mid(*m_column, 1) : *row;
}

} // namespace dlo
