// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSet>
#include <QString>

namespace dlo {

//! Counts dead letters that are sent together with a failed copy of the same message, which an earlier redrive has
//! left.
class CopyPairs
{
public:
    //! \a carriedId: the redrive ID that the dead letter has, if any. \a newId: the one that it is sent with.
    void add(const QString &destination, QStringView carriedId, QStringView newId, bool hasRowPerGroup)
    {
        // Up to its last hyphen, an ID names the dead letter that was sent: see transactionIdPrefix().
        const auto sourceOf
            = [&destination](QStringView id) { return qHashMulti(0, destination, id.left(id.lastIndexOf(u'-'))); };
        const bool isCopy = carriedId.startsWith(u"fix-");
        const bool isSecondCopy
            = isCopy && !hasRowPerGroup && m_copied.contains(sourceOf(carriedId)) && !m_sent.contains(sourceOf(newId));
        if (isSecondCopy || m_copied.contains(sourceOf(newId)) || (isCopy && m_sent.contains(sourceOf(carriedId))))
            ++m_count;
        m_sent.insert(sourceOf(newId));
        if (isCopy)
            m_copied.insert(sourceOf(carriedId));
    }
    [[nodiscard]] int count() const { return m_count; }

private:
    QSet<size_t> m_sent;
    QSet<size_t> m_copied;
    int m_count = 0;
};

} // namespace dlo
