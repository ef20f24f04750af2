// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterreader.h"

#include <QHash>

#include <functional>

namespace dlo {

class Broker;

//! The queue of that name with its role, or nothing if that is unknown.
using QueueLookup = std::function<QCoro::Task<std::optional<Queue>>(QString name)>;

//! Asks Broker::queuesNamed().
[[nodiscard]] QueueLookup queueLookupOf(Broker *broker);

/*! A message may name a DLQ or a retry queue as its source, because it passed through one. This replaces such a source
    with the queue that the application reads, or clears it where there are several. GUI thread. */
class LiveSources
{
public:
    //! Without \a lookUp, every source counts as live.
    explicit LiveSources(QueueLookup lookUp)
        : m_lookUp(std::move(lookUp))
    { }

    //! One call at a time. A packed page stays packed, and keeps its list positions.
    QCoro::Task<> resolve(LetterPage *page);

private:
    QCoro::Task<> lookUp(QString source);
    [[nodiscard]] bool needsLookup(const QString &source) const;
    [[nodiscard]] bool isIndirect(const QString &source) const;
    void replaceIn(std::vector<DeadLetter> &letters) const;

    QueueLookup m_lookUp;
    QHash<QString, QStringList> m_live; //!< by stated source
};

//! Applies LiveSources to each page.
[[nodiscard]] std::shared_ptr<LetterReader> withLiveSources(std::shared_ptr<LetterReader> reader, QueueLookup lookUp);

} // namespace dlo
