// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/keysurvey.h"

#include "base/core/job.h"
#include "brokers/dlqscan.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journal.h"
#include "journal/journalworker.h"

#include <QSqlQuery>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

// GCC 16 crashes on a coroutine that uses these types if they are in the unnamed namespace.
struct EarlierFailures
{
    QMultiHash<QString, QString> originals = {}; //!< IdempotencyKeys::addCopies()
    std::vector<DeadLetter> letters = {};

    //! Of \a queue, with only those dead letters that have one of \a ids.
    static Result<EarlierFailures> read(JournalFile &file, const QString &broker, const QString &queue,
                                        const QSet<QString> &ids)
    {
        const QString name = LetterKey{.queue = queue}.toString().section(u'/', 1, 1);
        auto rows = file.query(u"SELECT new_transaction_id, letter_key, letter FROM entries INDEXED BY by_message "
                               "WHERE broker=? AND %1>=? AND %1<?"_s.arg(journalrow::messageKey),
                               {broker, QString(name + u'/'), QString(name + u'0')}); // '0' follows '/'
        EarlierFailures found;
        while (rows.next()) {
            const QString id = QUrl::fromPercentEncoding(rows.value(1).toString().section(u'/', 3, 3).toLatin1());
            if (const QString copy = rows.value(0).toString(); !copy.isEmpty())
                found.originals.insert(copy, id);
            if (!ids.contains(id))
                continue;
            if (auto letter = readLetterRecord(rows.value(2).toByteArray()))
                found.letters.push_back(*std::move(letter));
        }
        return rows.result(std::move(found));
    }
};

class KeySurvey
{
public:
    KeySurvey(QPointer<Broker> broker, RedriveHistory history, PlannedLetters letters)
        : m_broker(std::move(broker))
        , m_history(std::move(history))
        , m_letters(std::move(letters))
        , m_keys(IdempotencyKeys::of(m_broker))
    { }

    QCoro::Task<IdempotencyKeys> run()
    {
        if (!m_keys.applies() || m_letters.empty())
            co_return std::as_const(m_keys);
        co_await onWorker([this] { collectIds(); });
        for (const auto queues = m_ids.keys(); const QString &queue : queues)
            co_await addJournal(queue, queue);
        const auto hasNoChosenId = [this](const QSet<QString> &ids) {
            return std::ranges::none_of(ids, [this](const QString &id) { return m_keys.hasChosenId(id); });
        };
        if (!m_ids.isEmpty())
            co_await onWorker([&] { m_ids.removeIf([&](const auto &each) { return hasNoChosenId(each.value()); }); });
        if (!m_ids.isEmpty()) {
            co_await addOtherReaders();
            co_await addWindows();
        }
        co_return std::as_const(m_keys);
    }

private:
    void collectIds()
    {
        for (size_t row = 0; row < m_letters.size(); ++row) {
            const LetterKey key = m_letters.key(row);
            if (!m_keys.hasChosenId(key.transactionId) && !isCopyId(key.transactionId))
                continue;
            m_ids[key.queue].insert(key.transactionId);
            m_groups[key.queue].insert(key.group);
        }
    }

    //! Counts \a failures for the selected messages of \a queue that have their IDs.
    void addFailures(std::vector<DeadLetter> failures, const QString &queue)
    {
        const QSet<QString> ids = m_ids.value(queue);
        std::erase_if(failures, [&ids](const DeadLetter &each) { return !ids.contains(each.transactionId); });
        for (DeadLetter &each : failures)
            each.address.queue = queue;
        m_keys.addFailures(failures);
    }

    QCoro::Task<> addJournal(QString failedIn, QString queue)
    {
        if (!m_history.journal)
            co_return;
        auto earlier = co_await callJournal(m_history.journal, &EarlierFailures::read, m_history.broker, failedIn,
                                            m_ids.value(queue));
        if (!earlier || (earlier->originals.isEmpty() && earlier->letters.empty()))
            co_return;
        co_await onWorker([&] {
            m_keys.addCopies(earlier->originals);
            addFailures(std::move(earlier->letters), queue);
        });
    }

    QCoro::Task<> addDlq(QString failedIn, QString queue)
    {
        DlqScan scan(m_broker, {.query = {.queue = failedIn}, .ahead = ReadAhead::Allowed});
        for (;;) {
            auto page = co_await scan.next();
            if (!page)
                break;
            co_await onWorker([&] { addFailures(*std::move(page), queue); });
        }
    }

    QCoro::Task<> readSources()
    {
        for (QStringList names = m_groups.keys(); !names.isEmpty() && m_broker;) {
            const auto found = co_await m_broker->cachedQueues(std::exchange(names, {}), 0);
            for (const auto queues = found.value_or(std::vector<Queue>()); const Queue &queue : queues) {
                if (!m_sources.contains(queue.name))
                    names += *m_sources.insert(queue.name, queue.readsFrom.keys());
            }
        }
    }

    //! \a queue, and all that it reads, directly or not.
    [[nodiscard]] QSet<QString> upstreamOf(const QString &queue) const
    {
        QSet<QString> found;
        for (QStringList open{queue}; !open.isEmpty();) {
            if (const QString next = open.takeLast(); !found.contains(next)) {
                found.insert(next);
                open += m_sources.value(next);
            }
        }
        return found;
    }

    //! Every reader of a source gets the copy, so its timeout counts for the dead letters of the others.
    QCoro::Task<> addOtherReaders()
    {
        if (!m_broker)
            co_return;
        const bool hasReadingQueues = m_broker->info().capabilities.hasReadingQueues;
        const auto listed = co_await m_broker->groups();
        for (const auto groups = listed.value_or(std::vector<ConsumerGroup>()); const ConsumerGroup &group : groups)
            m_groups[group.queue].insert(group.name);
        if (hasReadingQueues)
            co_await readSources();
        for (const auto queues = m_ids.keys(); const QString &queue : queues) {
            const QSet<QString> upstream = upstreamOf(queue);
            QStringList related = m_groups.keys();
            related.removeIf([&](const QString &other) { return !upstreamOf(other).intersects(upstream); });
            if (listed && related.size() == 1 && m_groups.value(queue).size() == 1)
                continue;
            for (const QString &other : std::as_const(related)) {
                if (other != queue)
                    co_await addJournal(other, queue);
                co_await addDlq(other, queue);
            }
        }
    }

    QCoro::Task<> addWindows()
    {
        QSet<QString> homes;
        co_await onWorker([&] {
            for (size_t row = 0; row < m_letters.size(); ++row) {
                if (!m_keys.hasChosenId(m_letters.key(row).transactionId))
                    continue;
                if (const DeadLetter letter = m_letters[row];
                    !homes.contains(letter.home().queue) && m_keys.isKey(letter))
                    homes.insert(letter.home().queue);
            }
        });
        for (const QString &queue : std::as_const(homes)) {
            if (!m_broker)
                break;
            if (const auto window = co_await m_broker->dedupWindow(queue))
                m_keys.setWindow(queue, *window);
        }
    }

    QPointer<Broker> m_broker;
    RedriveHistory m_history;
    PlannedLetters m_letters;
    IdempotencyKeys m_keys;
    // By queue:
    QHash<QString, QSet<QString>> m_ids; //!< the selected transaction IDs that may be keys
    QHash<QString, QSet<QString>> m_groups;
    QHash<QString, QStringList> m_sources;
};

QCoro::Task<IdempotencyKeys> surveyKeys(QPointer<Broker> broker, RedriveHistory history, PlannedLetters letters)
{
    KeySurvey survey(std::move(broker), std::move(history), std::move(letters));
    co_return co_await survey.run();
}

} // namespace dlo
