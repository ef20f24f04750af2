// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamsync.h"

#include "journal/entries/entrywriter.h"
#include "journal/journalworker.h"
#include "triage/notes/decisionstore.h"
#include "triage/team/teamimport.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QSysInfo>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A copy of the data folder is another member, or neither would respect the other's claims.
QString memberIdOf(const JournalFile &file, const QString &journal, const QString &role)
{
    const QByteArray computer
        = QSysInfo::machineUniqueId().isEmpty() ? QSysInfo::machineHostName().toUtf8() : QSysInfo::machineUniqueId();
    const QString place = QStringList{journal, role, QFileInfo(file.path()).canonicalFilePath()}.join(u'\n');
    return QString::fromLatin1(
        QCryptographicHash::hash(computer + place.toUtf8(), QCryptographicHash::Sha256).toHex().first(24));
}

} // namespace

struct TeamSync::Outgoing
{
    teamoutbox::Page page = {};
    QJsonArray events = {};
    QStringList releases = {};
};

TeamSync::TeamSync(Journal &journal, DecisionStore &decisions, std::shared_ptr<TeamRecords> records, QString role,
                   ReadingSource readingFor)
    : m_journal(&journal)
    , m_decisions(&decisions)
    , m_records(std::move(records))
    , m_role(std::move(role))
    , m_readingFor(std::move(readingFor))
{ }

QCoro::Task<Result<void>> TeamSync::load()
{
    const auto self = shared_from_this();
    teamjournal::State state;
    std::vector<teamjournal::Record> records;
    QString member;
    QString process;
    const auto read = [&, epoch = m_state.epoch, latest = m_records->latestSeq()](JournalFile &file) -> Result<void> {
        // The state comes first: records that are newer than its cursor only make the team refuse our proposals once.
        const auto found = teamjournal::join(file, m_role).and_then([&file] { return teamjournal::state(file); });
        if (!found)
            return fail(found.error());
        state = *found;
        member = memberIdOf(file, state.journal, m_role);
        process = file.owner();
        return teamjournal::recordsAfter(file, state.epoch == epoch ? latest : 0).transform([&records](auto all) {
            records = std::move(all);
        });
    };
    if (const auto loaded = co_await callJournal(m_journal, read); !loaded)
        co_return loaded;
    if (!m_journal)
        co_return fail(closedError());
    m_mayPropose = m_mayPropose || !records.empty() || state.epoch != m_state.epoch;
    const bool hasNews = std::exchange(m_state, state).cursor < state.cursor;
    m_member = member;
    m_process = process;
    m_records->setMember({member, m_role, state.epoch});
    m_records->add(records);

    bool hasMoved = false;
    if (std::exchange(m_mayAssign, false)) {
        const auto known = co_await knownBrokers(m_journal.data());
        if (!m_journal)
            co_return fail(closedError());
        m_records->attachSaved(known.value_or(std::vector<KnownBroker>()));
        const auto assigned = co_await callJournal(m_journal, teamimport::assignBrokers, m_records->attachments());
        m_mayAssign = m_mayAssign || !assigned;
        hasMoved = assigned.value_or(false);
    }
    if (m_journal && m_mayPropose && !state.team.isEmpty()) {
        // Rows that could not be read would look like removed ones.
        const auto synced = co_await m_decisions->sync();
        if (m_journal) {
            m_proposals = synced ? m_records->reconcile() : QJsonArray();
            m_mayPropose = !synced || !m_proposals.isEmpty();
        }
    }
    if (m_journal && (hasNews || hasMoved))
        Q_EMIT m_journal->changed(); // also if another process has stored them
    co_return m_journal ? Result<void>() : fail(closedError());
}

//! A claim is released only with the last of the outbox, after the actions of dead processes have got into it.
QCoro::Task<Result<TeamSync::Outgoing>> TeamSync::collect()
{
    Outgoing outgoing{.releases = m_releases.values()};
    if (m_signsOff)
        outgoing.releases += m_process;
    const auto read
        = [&, others = m_ownProcesses, journal = m_state.journal](JournalFile &file) -> Result<teamoutbox::Page> {
        std::ranges::copy_if(others, std::back_inserter(outgoing.releases),
                             [&file](const QString &each) { return !file.isWorkedOn(each); });
        const auto settle = [&file] { return entrywriter::settleAbandoned(file); };
        const auto settled = outgoing.releases.isEmpty() ? Result<void>() : file.transact(settle);
        return settled.and_then([&] { return teamoutbox::read(file, journal); });
    };
    auto page = co_await callJournal(m_journal, read);
    if (!page || !m_journal)
        co_return fail(page.error_or(closedError()));
    outgoing.page = *std::move(page);
    if (outgoing.page.hasMore)
        outgoing.releases.clear();
    teamoutbox::Readings readings;
    for (const teamoutbox::Item &item : outgoing.page.items) {
        if (const std::pair source(item.message.broker, item.message.connection); !readings.contains(source))
            readings.insert(source,
                            source.first.isEmpty() ? teamoutbox::Reading() : m_readingFor(source.first, source.second));
    }
    if (!readings.isEmpty())
        outgoing.events = co_await onWorker([&] { return teamoutbox::eventsOf(outgoing.page, readings); });
    co_return outgoing;
}

QCoro::Task<Result<void>> TeamSync::store(QJsonObject answer, qint64 sent)
{
    constexpr EpochMs ageToNote = 60'000;
    if (answer["startsOver"_L1].toBool())
        co_return co_await callJournal<JournalAccess::Write>(m_journal, teamjournal::startOver,
                                                             answer["team"_L1].toString());
    const bool isIdle = sent == 0 && answer["cursor"_L1].toInteger() == m_state.cursor;
    if (isIdle && m_hasStored && QDateTime::currentMSecsSinceEpoch() - m_state.syncedAt < ageToNote)
        co_return {};
    m_hasStored = true;
    const auto write = [&, attachments = m_records->attachments()](JournalFile &file) {
        return file.transact([&] { return teamimport::store(file, answer, sent, attachments); });
    };
    co_return co_await callJournal(m_journal, write); // load() announces it
}

QCoro::Task<Result<TeamSync::Outcome>> TeamSync::exchange(std::shared_ptr<TeamDatabase> database, QJsonObject claim,
                                                          QString runs)
{
    const auto self = shared_from_this();
    Outcome outcome;
    for (bool isDone = false;;) {
        if (const auto loaded = co_await load(); !loaded)
            co_return fail(loaded.error());
        if (isDone && m_proposals.isEmpty())
            co_return outcome;
        const auto outgoing = co_await collect();
        if (!outgoing || !m_journal)
            co_return fail(outgoing.error_or(closedError()));

        QJsonObject request{
            {"member"_L1, m_member},   {"process"_L1, m_process},     {"computer"_L1, QSysInfo::machineHostName()},
            {"team"_L1, m_state.team}, {"cursor"_L1, m_state.cursor}, {"runs"_L1, runs}};
        for (const auto &[name, list] :
             {std::pair("events"_L1, outgoing->events), std::pair("records"_L1, std::exchange(m_proposals, {})),
              std::pair("release"_L1, QJsonArray::fromStringList(outgoing->releases))}) {
            if (!list.isEmpty())
                request[name] = list;
        }
        if (!claim.isEmpty())
            request["claim"_L1] = claim;
        const auto answer = co_await database->exchange(request);
        if (!answer || !m_journal)
            co_return fail(answer.error_or(closedError()));
        if (const auto stored = co_await store(*answer, outgoing->page.last); !stored)
            co_return fail(stored.error());
        isDone = false;
        if ((*answer)["startsOver"_L1].toBool())
            continue;

        if (!std::exchange(claim, {}).isEmpty())
            outcome.conflicts = (*answer)["conflicts"_L1].toArray();
        outcome.colleagues = (*answer)["colleagues"_L1].toArray();
        outcome.hasClaims = (*answer)["hasClaims"_L1].toBool();
        for (const QString &released : outgoing->releases)
            m_releases.remove(released);
        const QStringList before
            = std::exchange(m_ownProcesses, (*answer)["ownProcesses"_L1].toVariant().toStringList());
        const bool mayHaveDead = !m_ownProcesses.isEmpty() && before.isEmpty();
        isDone = !(*answer)["hasMore"_L1].toBool() && !outgoing->page.hasMore && !mayHaveDead;
    }
}

} // namespace dlo
