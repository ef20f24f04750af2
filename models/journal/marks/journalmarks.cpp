// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/marks/journalmarks.h"

#include "journal/marks/journallogmarks.h"
#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"

#include <QDateTime>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Result<bool> addMark(JournalFile &file, const QString &broker, const LetterKey &letter)
{
    return file
        .query(u"INSERT OR IGNORE INTO handled_marks (broker, queue, letter_key, at, who) VALUES (?,?,?,?,?)"_s,
               {broker, letter.queue, letter.toString(), QDateTime::currentMSecsSinceEpoch(), journalrow::userName()})
        .changedRows();
}

class JournalMarks : public HandledMarks
{
public:
    JournalMarks(Journal &journal, QString broker)
        : m_journal(&journal)
        , m_broker(std::move(broker))
    { }

    QCoro::Task<Result<bool>> mark(LetterKey letter) override
    {
        return callJournal<JournalAccess::Write>(m_journal, addMark, m_broker, std::move(letter));
    }

    // NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
    QCoro::Task<Result<QSet<LetterKey>>> markedAmong(std::vector<LetterKey> letters) override
    {
        constexpr std::size_t atOnce = 1000; // writes get their turn in between
        const auto journal = m_journal; // this object may be destroyed meanwhile
        const QString broker = m_broker;
        QSet<LetterKey> marked;
        for (std::size_t from = 0; from < letters.size(); from += atOnce) {
            const auto some = std::span(letters).subspan(from, std::min(atOnce, letters.size() - from));
            const auto among = [&broker, some](JournalFile &file) { return readMarked(file.database(), broker, some); };
            const auto read = co_await callJournal(journal, among);
            if (!read)
                co_return fail(read.error());
            marked += *read;
        }
        co_return marked;
    }

    QCoro::Task<Result<qint64>> count(QString queue) override
    {
        return callJournal(m_journal, [broker = m_broker, queue = std::move(queue)](JournalFile &file) {
            return countMarks(file.database(), broker, queue);
        });
    }

    [[nodiscard]] std::shared_ptr<LogMarks> logMarks(const QString &cluster) const override
    {
        return journalLogMarks(m_journal, cluster);
    }

private:
    QPointer<Journal> m_journal;
    QString m_broker;
};

} // namespace

Result<QSet<LetterKey>> readMarked(Database &database, const QString &broker, std::span<const LetterKey> letters)
{
    QSet<LetterKey> marked;
    for (const LetterKey &letter : letters) {
        const auto found
            = JournalQuery(database, u"SELECT 1 FROM handled_marks WHERE broker=? AND queue=? AND letter_key=?"_s,
                           {broker, letter.queue, letter.toString()})
                  .hasRow();
        if (!found)
            return fail(found.error());
        if (*found)
            marked.insert(letter);
    }
    return marked;
}

Result<qint64> countMarks(Database &database, const QString &broker, const QString &queue)
{
    return JournalQuery(database, u"SELECT count(*) FROM handled_marks WHERE broker=? AND queue=?"_s, {broker, queue})
        .number();
}

std::shared_ptr<HandledMarks> handledMarks(Journal &journal, QString brokerKey)
{
    return std::make_shared<JournalMarks>(journal, std::move(brokerKey));
}

} // namespace dlo
