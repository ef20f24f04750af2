// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/jsonrecords.h"

#include "base/json/utf8.h"

#include <algorithm>
#include <string_view>

namespace dlo {

namespace {

bool isAnyOf(int byte, std::string_view set)
{
    return byte >= 0 && std::ranges::contains(set, char(byte));
}

bool isJsonSpace(int byte)
{
    return byte == ' ' || byte == '\n' || byte == '\t' || byte == '\r';
}

//! How many bytes continue a string, with whole escapes. A payload or a stack trace has hundreds of those.
qsizetype stringPartOf(QByteArrayView bytes)
{
    qsizetype size = 0;
    while (size + 1 < bytes.size() && bytes[size] != '"' && bytes[size] != '\n' && bytes[size + 1] != '\n')
        size += bytes[size] == '\\' ? 2 : 1;
    return size;
}

} // namespace

FileFault JsonRecords::Record::faultAt(qsizetype offset, const QString &sentence) const
{
    FileFault fault{.line = line, .column = column, .detail = sentence};
    utf8::movePast(fault.line, fault.column,
                   QByteArrayView(bytes).first(std::clamp<qsizetype>(offset, 0, bytes.size())));
    return fault;
}

JsonRecords::JsonRecords(QIODevice &device, qsizetype longest)
    : m_text(device)
    , m_longest(longest)
{ }

bool JsonRecords::fill()
{
    if (m_fault)
        return false;
    const QByteArray piece = m_text.next();
    if (piece.isEmpty()) {
        if (m_at == m_buffer.size()) // not while peeking: the text before the fault comes first
            m_fault = m_text.fault();
        return false;
    }
    m_buffer.remove(0, std::exchange(m_at, 0)).append(piece);
    m_bytesRead += piece.size();
    return true;
}

void JsonRecords::take(qsizetype size, Record *into)
{
    const auto bytes = QByteArrayView(m_buffer).sliced(m_at, size);
    utf8::movePast(m_line, m_column, bytes);
    m_at += size;
    if (!into)
        return;
    if (into->bytes.size() + size <= m_longest) {
        into->bytes += bytes;
        return;
    }
    m_fault = {.cause = FileFault::Cause::LineTooLong, .line = into->line, .limit = m_longest};
    m_at = m_buffer.size();
}

template <typename Stops>
void JsonRecords::takeUntil(Stops stops, Record *into)
{
    while (current() >= 0) {
        const auto rest = QByteArrayView(m_buffer).sliced(m_at);
        const auto size = std::ranges::find_if(rest, stops) - rest.begin();
        take(size, into);
        if (size < rest.size())
            return;
    }
}

void JsonRecords::skipSpace()
{
    takeUntil([](char c) { return !isJsonSpace(c); }, nullptr);
}

QByteArrayView JsonRecords::peek(qsizetype size)
{
    skipSpace();
    while (m_buffer.size() - m_at < size && fill()) { }
    return QByteArrayView(m_buffer).sliced(m_at);
}

bool JsonRecords::refuse(const QString &sentence)
{
    if (!m_fault)
        m_fault = {.line = m_line, .column = m_column, .detail = sentence};
    return false;
}

//! Moves over brackets and a comma to the next element.
bool JsonRecords::findElement()
{
    for (skipSpace(); !m_isInArray || current() == ']'; skipSpace()) {
        if (m_isInArray) {
            take(1);
            m_isInArray = false;
            continue;
        }
        if (current() != '[')
            return current() >= 0 && refuse(tr("Expected a JSON array."));
        take(1);
        m_isInArray = true;
        ++m_arrays;
        skipSpace();
        if (current() >= 0 && !isAnyOf(current(), ",]"))
            return true;
        if (current() == ',')
            return refuse(tr("Expected a value."));
    }
    if (current() == ',') {
        take(1);
        skipSpace();
        if (current() >= 0)
            return !isAnyOf(current(), ",]") || refuse(tr("Expected a value."));
    }
    return refuse(current() < 0 ? tr("The file ends inside the array.")
                                : tr("Expected a comma or the end of the array."));
}

//! To its closing quote, or to the end of the line if it has none.
void JsonRecords::takeString(Record &record)
{
    take(1, &record);
    for (;;) {
        take(stringPartOf(QByteArrayView(m_buffer).sliced(m_at)), &record);
        takeUntil([](char c) { return c == '"' || c == '\\' || c == '\n'; }, &record);
        const int byte = current();
        if (byte < 0 || byte == '\n')
            return;
        take(1, &record);
        if (byte == '"')
            return;
        if (current() >= 0 && current() != '\n')
            take(1, &record);
    }
}

//! To its closing bracket. Outside an array, also to a line that cannot continue it.
void JsonRecords::takeContainer(Record &record)
{
    for (qint64 depth = 0; current() >= 0;) {
        const int byte = current();
        if (byte == '"')
            takeString(record);
        else
            take(1, &record);
        depth += isAnyOf(byte, "{[") ? 1 : isAnyOf(byte, "}]") ? -1 : 0;
        if (depth == 0)
            return;
        if (byte == '\n' && !m_readsArrays && !isJsonSpace(current()) && !isAnyOf(current(), "}],:")) {
            const auto before = std::ranges::find_if_not(record.bytes.crbegin(), record.bytes.crend(), isJsonSpace);
            if (before == record.bytes.crend() || !isAnyOf(*before, "{[,:"))
                return;
            continue;
        }
        if (byte != '\n')
            takeUntil([](char c) { return c == '"' || c == '\n' || (c | 0x20) == '{' || (c | 0x20) == '}'; }, &record);
    }
}

std::optional<JsonRecords::Record> JsonRecords::next()
{
    skipSpace();
    if (m_fault || (m_readsArrays ? !findElement() : current() < 0))
        return std::nullopt;
    Record record{.line = m_line, .column = m_column, .array = m_arrays};
    const bool isContainer = isAnyOf(current(), "{[");
    if (isContainer)
        takeContainer(record);
    else if (m_readsArrays && current() == '"')
        takeString(record);
    else if (m_readsArrays)
        takeUntil([](char c) { return isJsonSpace(c) || c == ',' || c == ']'; }, &record);
    if (!m_readsArrays && !record.bytes.endsWith('\n')) {
        // Other text on the line belongs to this record, and makes it invalid.
        takeUntil([](char c) { return c != ' ' && c != '\t' && c != '\r'; }, &record);
        if (!isContainer || !isAnyOf(current(), "{["))
            takeUntil([](char c) { return c == '\n'; }, &record);
    }
    while (!record.bytes.isEmpty() && isJsonSpace(record.bytes.back()))
        record.bytes.chop(1);
    return m_fault ? std::nullopt : std::optional(std::move(record));
}

qint64 JsonRecords::skipIndentedLines()
{
    qint64 last = 0;
    while (current() >= 0 && (m_column > 1 || isJsonSpace(current()) || isAnyOf(current(), "}]"))) {
        last = current() == '\n' ? last : m_line;
        takeUntil([](char c) { return c == '\n'; }, nullptr);
        if (current() >= 0)
            take(1);
    }
    return last;
}

} // namespace dlo
