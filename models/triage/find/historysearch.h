// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "triage/find/findhit.h"
#include "payload/masking/maskrules.h"

#include <QCoroTask>
#include <QSet>

#include <functional>
#include <stop_token>

namespace dlo {

class Change;
class Journal;

//! How many journal entries were searched, and how many of those without a match could not be tested completely.
struct HistoryCoverage
{
    qint64 searched = 0;
    qint64 emptied = 0; //!< from the trash
    qint64 encrypted = 0; //!< the payload was never stored
    qint64 undecodable = 0;
    // These actions keep no messages, so they are counted as actions.
    qint64 purges = 0;
    qint64 serverSideRedrives = 0;

    qint64 locked = 0; //!< messages that are stored encrypted, without their key; not part of untested()
    qint64 ofColleagues = 0; //!< searched by name and ID only; not part of the others

    [[nodiscard]] qint64 untested() const { return emptied + encrypted + undecodable; }
    bool operator==(const HistoryCoverage &) const = default;
};

struct HistoryMatches
{
    /*! One for each entry, without FindHit::letter. It replaces an earlier hit with the same FindAction::entry.
        FindState::NotFound means that the journal cannot say where the message is now: see FindAction::fate. */
    std::vector<FindHit> hits = {};
    QList<qint64> withdrawn = {}; //!< entries of earlier hits that no longer apply, such as a send that has failed
    HistoryCoverage coverage = {}; //!< of all pages so far
    QSet<QString> headerFields = {}; //!< MatchOutcome::headerField of all pages so far
};

/*! Searches the journal and the trash, newest first, for the original messages and for what was sent in their place.
    The journal's thread only reads short pages; workers match them. Only matches stay in memory. GUI thread. */
class HistorySearch
{
public:
    //! The functions are optional, and are called on the GUI thread.
    struct Options
    {
        std::optional<QSet<QString>> brokers = std::nullopt; //!< JournalEntry::broker; nothing: all
        //! See session/historydecoder.h.
        std::function<MessageDecoder(const QString &broker, const QString &connection)> decoderFor = {};
        std::function<MaskRules(const QString &connection)> masksFor = {};
        std::function<QString(const Change &)> describeFix = {};
    };
    using Receiver = std::function<void(HistoryMatches)>;

    HistorySearch(Journal *journal, FindQuery query, Options options);
    ~HistorySearch(); //!< cancels a read, whose receiver is not called again
    Q_DISABLE_COPY_MOVE(HistorySearch)

    /*! The first call searches all entries. A later one continues a cancelled search, searches the entries that were
        added since, and reports the hits whose fate or verification has changed. One call at a time. */
    QCoro::Task<Result<void>> read(Receiver receive, std::stop_token stop = {});
    //! Entries that are read from now on also match if they have the broker and key of one of \a hits.
    void follow(std::vector<FindHit> hits);
    //! For a receiver that does not keep a new hit. The search then stops following it.
    void drop(qint64 entry);

private:
    class Reader;
    std::shared_ptr<Reader> m_reader;
};

} // namespace dlo
