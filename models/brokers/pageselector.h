// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dlqscan.h"
#include "brokers/letterpages.h"

#include <atomic>

namespace dlo {

//! Picks the new, matching messages from the pages of one DlqScan. Any thread, one at a time.
class PageSelector
{
public:
    struct Selected
    {
        std::vector<DeadLetter> letters = {};
        std::vector<quint32> positions = {}; //!< one for each letter
        std::vector<LetterEntry> entries = {};
        qint64 bytes = 0;

        void add(DeadLetter letter, qint64 position);
        void pack(); //!< moves \c letters into \c entries
    };

    PageSelector(LetterQuery query, DlqScan::Filter filter);

    void setQueue(const QString &name) { m_query.queue = name; }
    //! The filter as a LetterQuery::prefilter, or null. It may outlive the selector.
    [[nodiscard]] const std::shared_ptr<const LetterPredicate> &prefilter() const { return m_filter; }
    [[nodiscard]] Selected select(LetterPage &page); //!< takes the messages out of \a page

    [[nodiscard]] bool hasSelected(const LetterKey &key) const { return m_selected.contains(key); }
    [[nodiscard]] qint64 read() const { return m_read; }
    [[nodiscard]] qint64 untested() const { return std::min(m_untested->load(), m_read); }
    [[nodiscard]] qint64 unreadable() const { return m_unreadable.size(); }
    [[nodiscard]] bool isEndless() const; //!< many consecutive pages had nothing new

private:
    [[nodiscard]] bool isNew(const LetterKey &key);
    void addMatches(Selected &selected, const std::vector<LetterEntry> &entries);

    LetterQuery m_query;
    std::shared_ptr<std::atomic<qint64>> m_untested = std::make_shared<std::atomic<qint64>>(0);
    std::shared_ptr<const LetterPredicate> m_filter;
    KeySet m_selected;
    //! With a filter, two bounded generations of keys keep overlapping pages from being counted twice.
    KeySet m_recent;
    KeySet m_older;
    KeySet m_pageEnds; //!< the last key of each page, which reveals a cycle of any length
    QSet<LetterKey> m_unreadable;
    qint64 m_read = 0;
    int m_stalePages = 0;
};

} // namespace dlo
