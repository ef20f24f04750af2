// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/journalrescues.h"

#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"

#include <QUuid>

#include <tuple>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr QLatin1StringView rescueRowPrefix("rescue-");

Result<qint64> insertRescue(JournalFile &file, const JournalEntry &entry, const DeadLetter &letter)
{
    return journalrow::insert(file, std::array{EntryClaim{&entry, &letter}}, {letter.key().toString()});
}

Result<void> finishRescue(JournalFile &file, qint64 id, RescueLog::Outcome outcome)
{
    if (outcome == RescueLog::Outcome::Renewed)
        return file.query(u"DELETE FROM entries WHERE id=? AND owner=?"_s, {id, file.owner()}).result();
    VerdictCode code = VerdictCode::RescueUnknown;
    if (outcome != RescueLog::Outcome::Unknown)
        code = outcome == RescueLog::Outcome::Doubled ? VerdictCode::RescueDoubled : VerdictCode::RescueFailed;
    return file
        .query(u"UPDATE entries SET step='unknown', note=?, owner=NULL WHERE id=? AND owner=?"_s,
               {codeName(code), id, file.owner()})
        .result();
}

class JournalRescues final : public RescueLog
{
public:
    JournalRescues(Journal &journal, std::function<JournalEntry()> origin, std::function<bool()> mayRenew)
        : m_journal(&journal)
        , m_origin(std::move(origin))
        , m_mayRenew(std::move(mayRenew))
    { }

    [[nodiscard]] bool mayRenew() const override { return m_journal && m_mayRenew(); }

    QCoro::Task<Result<qint64>> save(DeadLetter letter) override
    {
        if (journalrow::payloadKept(letter) != journalrow::Kept)
            co_return fail({.kind = ErrorKind::Rejected,
                            .code = codeName(VerdictCode::PayloadNotKept),
                            .component = Component::Journal});
        // With a key of its own, the entry blocks no action on the message or on an identical one.
        letter.rowId = rescueRowPrefix + QUuid::createUuid().toString(QUuid::Id128);
        JournalEntry entry = m_origin();
        entry.action = RedriveAction::Remove;
        entry.step = Step::Removing;
        entry.note = codeName(VerdictCode::RescueUnknown);
        auto saved = callJournal<JournalAccess::Write>(m_journal, insertRescue, std::move(entry), std::move(letter));
        co_return co_await saved;
    }

    QCoro::Task<> finish(qint64 id, Outcome outcome) override
    {
        // If this write fails, the entry stays open with an unknown outcome.
        auto written
            = JournalWorker::ask(m_journal, JournalAccess::Write,
                                 [id, outcome](JournalFile &file) { return finishRescue(file, id, outcome); }, {id});
        std::ignore = co_await written;
    }

private:
    QPointer<Journal> m_journal;
    std::function<JournalEntry()> m_origin;
    std::function<bool()> m_mayRenew;
};

} // namespace

std::shared_ptr<RescueLog> journalRescues(Journal &journal, std::function<JournalEntry()> origin,
                                          std::function<bool()> mayRenew)
{
    return std::make_shared<JournalRescues>(journal, std::move(origin), std::move(mayRenew));
}

VerdictCode rescueCodeOf(const JournalEntry &entry)
{
    if (entry.action != RedriveAction::Remove || !entry.letter.rowId.startsWith(rescueRowPrefix))
        return VerdictCode::None;
    const VerdictCode code = verdictCodeOf(entry.note);
    return isRescue(code) ? code : VerdictCode::None;
}

QMap<QString, int> countDropped(std::span<const JournalEntry> entries, const QString &broker)
{
    QMap<QString, int> counts;
    for (const JournalEntry &entry : entries) {
        if (entry.broker == broker && rescueCodeOf(entry) == VerdictCode::RescueFailed)
            ++counts[entry.letter.queue];
    }
    return counts;
}

} // namespace dlo
