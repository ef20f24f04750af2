// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterstore.h"
#include "brokers/messageidentity.h"

#include <algorithm>
#include <utility>

namespace dlo {

qsizetype LetterStore::append(const std::vector<Entry> &letters)
{
    const auto before = m_letters.size();
    reserveForLongList(m_serials);
    for (const auto &letter : letters) {
        const bool mayBeHere = m_byKey.find(letter.keyHash(), [](quint64) { return true; }); // a key takes long to make
        if (mayBeHere && find(letter.key(), letter.keyHash()) >= 0) {
            continue;
        }
        if (m_nextSerial - m_firstIndexed >= SerialIndex::most) {
            numberAnew();
        }
        m_serials.push_back(m_nextSerial++);
        const quint32 position = letter.listPosition() > 0 ? letter.listPosition() : m_lastListPosition + 1;
        m_lastListPosition = std::max(m_lastListPosition, position);
        m_letters.push_back(letter.withListPosition(position));
        number(m_letters.size() - 1);
        ++m_counts[{letter.queue(), letter.group()}];
    }
    return qsizetype(m_letters.size() - before);
}

//! Into the indexes.
void LetterStore::number(size_t row)
{
    const auto serial = m_serials[row] - m_firstIndexed;
    m_byKey.insert(entry(qsizetype(row)).keyHash(), serial);
    m_byMessage.insert(entry(qsizetype(row)).messageHash(), serial);
}

void LetterStore::forget(size_t row)
{
    const auto serial = m_serials[row] - m_firstIndexed;
    m_byKey.remove(entry(qsizetype(row)).keyHash(), serial);
    m_byMessage.remove(entry(qsizetype(row)).messageHash(), serial);
}

//! The indexes hold four thousand million numbers: after so many letters they begin again at the oldest that is left.
void LetterStore::numberAnew()
{
    m_byKey.clear();
    m_byMessage.clear();
    m_firstIndexed = m_serials.empty() ? m_nextSerial : m_serials.front();
    for (size_t row = 0; row < m_letters.size(); ++row) {
        number(row);
    }
}

void LetterStore::removeRows(const std::vector<qsizetype> &gone)
{
    constexpr auto none = std::numeric_limits<quint64>::max();
    for (const auto row : gone) {
        forget(size_t(row));
        if (const auto count = m_counts.find({entry(row).queue(), entry(row).group()}); --*count == 0) {
            m_counts.erase(count);
        }
        m_serials[size_t(row)] = none;
    }
    std::erase(m_serials, none);
    m_letters.erase(gone);
}

void LetterStore::replaceAt(qsizetype row, const Entry &letter)
{
    m_letters.set(size_t(row), letter.withListPosition(entry(row).listPosition()));
}

void LetterStore::setListPosition(qsizetype row, quint32 position)
{
    m_lastListPosition = std::max(m_lastListPosition, position);
    m_letters.set(size_t(row), entry(row).withListPosition(position));
}

std::vector<qsizetype> LetterStore::rowsOf(const std::vector<quint64> &serials) const
{
    std::vector<qsizetype> rows;
    rows.reserve(serials.size());
    size_t row = 0;
    for (const auto serial : serials) {
        while (row < m_serials.size() && m_serials[row] < serial) {
            ++row;
        }
        const bool isHere = row < m_serials.size() && m_serials[row] == serial;
        rows.push_back(isHere ? qsizetype(row) : -1);
    }
    return rows;
}

void LetterStore::clear()
{
    m_letters = {};
    m_serials = {};
    m_counts.clear();
    m_lastListPosition = 0;
    m_byKey.clear();
    m_byMessage.clear();
    m_firstIndexed = m_nextSerial;
}

qsizetype LetterStore::find(const LetterKey &key) const
{
    return find(key, LetterBlock::hashOf(key));
}

qsizetype LetterStore::find(const LetterKey &key, quint32 hash) const
{
    qsizetype found = -1;
    m_byKey.find(hash, [&](quint64 serial) {
        found = rowOf(serial + m_firstIndexed);
        if (found >= 0 && entry(found).key() != key) {
            found = -1;
        }
        return found >= 0;
    });
    return found;
}

qsizetype LetterStore::rowOf(quint64 serial) const
{
    const auto found = std::ranges::lower_bound(m_serials, serial);
    return found != m_serials.end() && *found == serial ? found - m_serials.begin() : -1;
}

std::vector<LetterEntry> LetterStore::siblings(const LetterKey &letter) const
{
    std::vector<qsizetype> rows;
    m_byMessage.find(LetterBlock::messageHashOf(letter), [&](quint64 serial) {
        const auto row = rowOf(serial + m_firstIndexed);
        const auto other = row < 0 ? LetterKey() : entry(row).key();
        if (row >= 0 && shareAddress(other, letter) && other.group != letter.group) {
            rows.push_back(row);
        }
        return false;
    });
    std::ranges::sort(rows);
    std::vector<Entry> result;
    result.reserve(rows.size());
    for (const auto row : rows) {
        result.push_back(entry(row));
    }
    return result;
}

} // namespace dlo
