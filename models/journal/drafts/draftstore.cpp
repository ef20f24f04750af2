// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/drafts/draftstore.h"

#include "base/core/job.h"
#include "base/storage/serialworker.h"
#include "base/core/errorcode.h"

#include <QElapsedTimer>
#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

template <typename Function>
auto DraftStore::run(Function function)
{
    return m_thread->run([file = m_file, todo = std::move(function)]() mutable {
        QElapsedTimer time;
        time.start();
        auto result = todo(*file);
        const qint64 took = time.elapsed();
        if (!result && result.error().code == ErrorCode::DraftsCorrupt)
            file->close(); // the next call opens it again, finds that out and puts it aside
        return Answer<typename decltype(result)::value_type>{std::move(result), file->takeAside(), took};
    });
}

DraftStore::DraftStore(const QString &file, const DraftFile::Limits &limits, QObject *parent)
    : QObject(parent)
    , m_thread(std::make_unique<SerialWorker>(u"drafts"_s))
    , m_file(std::make_shared<DraftFile>(file, limits))
{
    refresh();
}

DraftStore::~DraftStore()
{
    for (const auto &make : std::as_const(m_waiting))
        run([make](DraftFile &file) { return file.save(make()); });
    m_thread->post([file = m_file] { file->close(); });
    // A disk that does not answer is not waited for: the thread ends with the process.
    if (!m_thread->drain(exitWait))
        (void)m_thread.release(); // NOLINT(bugprone-unused-return-value): deleting it would wait
}

void DraftStore::save(const Id &id, const std::function<DraftRecord()> &make)
{
    m_waiting.insert(id, make);
    writeNext();
}

void DraftStore::writeNext()
{
    if (m_writing || m_waiting.isEmpty())
        return;
    m_writing = m_waiting.constBegin().key();
    const auto make = m_waiting.take(*m_writing);
    auto future = run([make](DraftFile &file) { return file.save(make()); });
    future.then(this, [this, id = *m_writing](const Answer<DraftFile::Saved> &done) {
        lookAside(done.aside);
        m_lastWrite = done.took;
        written(id, done.result);
    });
}

void DraftStore::written(const Id &id, const Result<DraftFile::Saved> &result)
{
    m_writing.reset();
    ++m_changes;
    if (!result) {
        m_troubles.insert(id, result.error());
        const bool ofTheFile = result.error().kind == ErrorKind::Unavailable;
        note(ofTheFile ? std::optional(result.error()) : std::nullopt);
    } else {
        m_troubles.remove(id);
        m_entries.insert(id, result->entry);
        for (const auto &entry : result->dropped)
            m_entries.remove({entry.connection, entry.letter});
        note(std::nullopt);
    }
    const QPointer self(this);
    Q_EMIT changed();
    if (self && result)
        Q_EMIT saved(id);
    if (self && result && !result->dropped.empty())
        Q_EMIT dropped(result->dropped);
    if (self)
        writeNext();
}

void DraftStore::forget(const Id &id)
{
    const bool known = m_entries.contains(id) || m_writing == id;
    const bool waited = m_waiting.remove(id) > 0;
    m_troubles.remove(id);
    if (!known) {
        if (waited)
            Q_EMIT changed();
        return;
    }
    ++m_changes;
    const auto stamp = m_entries.take(id).stamp;
    auto future = run([id, stamp](DraftFile &file) { return file.remove(id.first, id.second, stamp); });
    future.then(this, [this, id](const Answer<void> &done) {
        lookAside(done.aside);
        if (m_writing != id && m_entries.contains(id) && done.result && !m_waiting.contains(id)) {
            m_entries.remove(id); // was being written when it was to be forgotten
            ++m_changes;
            Q_EMIT changed();
        }
        refresh();
    });
    Q_EMIT changed();
}

QCoro::Task<Result<DraftRecord>> DraftStore::read(Id id)
{
    const QPointer self(this);
    auto future = run([id](DraftFile &file) { return file.read(id.first, id.second); });
    const auto answer = co_await future;
    if (self)
        lookAside(answer.aside);
    co_return answer.result;
}

void DraftStore::refresh()
{
    run([](DraftFile &file) {
        return file.entries();
    }).then(this, [this, changes = m_changes](const Answer<std::vector<DraftEntry>> &done) {
        lookAside(done.aside);
        if (changes == m_changes)
            listed(done.result);
    });
}

void DraftStore::listed(const Result<std::vector<DraftEntry>> &entries)
{
    if (!entries)
        return note(entries.error());
    note(std::nullopt);
    bool same = m_listed && entries->size() == std::size_t(m_entries.size());
    QHash<Id, DraftEntry> found;
    for (const auto &entry : *entries) {
        const Id id{entry.connection, entry.letter};
        same = same && m_entries.value(id).stamp == entry.stamp;
        found.insert(id, entry);
    }
    m_listed = true;
    if (same)
        return;
    m_entries = found;
    Q_EMIT changed();
}

std::vector<DraftEntry> DraftStore::entries() const
{
    std::vector<DraftEntry> all(m_entries.cbegin(), m_entries.cend());
    std::ranges::sort(all, std::ranges::greater(), &DraftEntry::savedAt);
    return all;
}

std::optional<DraftEntry> DraftStore::find(const Id &id) const
{
    const auto found = m_entries.constFind(id);
    return found == m_entries.cend() ? std::nullopt : std::optional(*found);
}

bool DraftStore::isKept(const Id &id) const
{
    if (m_troubles.contains(id))
        return false; // an earlier one may be on disk, the latest is not
    return m_entries.contains(id) || m_waiting.contains(id) || m_writing == id;
}

std::optional<Error> DraftStore::trouble(const Id &id) const
{
    const auto found = m_troubles.constFind(id);
    return found == m_troubles.cend() ? std::nullopt : std::optional(*found);
}

void DraftStore::note(const std::optional<Error> &error)
{
    if (std::exchange(m_unusable, error.has_value()) || !error)
        return;
    Q_EMIT unusable(*error);
}

void DraftStore::lookAside(const std::optional<DraftFile::Aside> &aside)
{
    if (!aside)
        return;
    m_entries.clear();
    ++m_changes;
    m_listed = false;
    Q_EMIT putAside(aside->name, aside->code);
    refresh();
}

} // namespace dlo
