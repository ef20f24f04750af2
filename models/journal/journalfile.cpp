// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalfile.h"

#include "journal/errormigration.h"
#include "journal/journalaside.h"
#include "journal/journalkey.h"
#include "journal/journalschema.h"
#include "base/core/errorcode.h"
#include "base/platform/files.h"
#include "journal/entries/journalrow.h"

#include <QDir>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace dlo {

JournalFile::JournalFile(QString path)
    : m_path(std::move(path))
    , m_database(journalschema::format())
{ }

Result<void> JournalFile::open()
{
    if (m_isDamaged && m_trouble)
        return fail(*m_trouble);
    m_trouble.reset();
    if (!m_database.isOpen()) {
        if (const auto connected = connect(); !connected) {
            close();
            m_trouble = connected.error();
        }
    } else if (platform::fileIdentity(m_path) != m_identity) {
        // SQLite would go on writing to a file that the next start cannot find.
        m_trouble = journalError(u"the file was removed or replaced while it was in use"_s);
        m_trouble->code = codeName(ErrorCode::JournalGone);
    }
    return m_trouble ? fail(*m_trouble) : Result<void>();
}

Result<void> JournalFile::connect()
{
    if (journalaside::isHalfMoved(m_path))
        return fail(journalError(u"the file is missing, but its write-ahead log exists: "_s + m_path + "-wal"_L1,
                                 StorageFault::Corrupt));
    if (auto prepared = m_database.prepare(m_path); !prepared)
        return prepared;
    m_lock = std::make_unique<InstanceLock>(m_path);
    if (auto locked = m_lock->acquire(); !locked)
        return locked;
    // Each side takes its own lock before it looks for the other's, so that one of the two sees the other.
    if (InstanceLock(journalaside::markerFile(m_path)).hasOthers())
        return fail(journalError(u"another instance is renaming the file"_s));
    if (auto opened = m_database.open(m_path, std::nullopt, m_lock->hasOthers()); !opened)
        return opened;
    auto key = journalkey::load(*this);
    if (!key)
        return fail(key.error());
    m_idKey = *std::move(key);
    std::ignore = errormigration::finish(*this); // the journal works without it, and the next start tries again
    m_lock->removeStale();
    m_identity = platform::fileIdentity(m_path);
    const qint64 size = QFileInfo(m_path).size();
    m_isCheckDue = size > m_database.format().alwaysCheckedBytes && size <= DatabaseFormat().alwaysCheckedBytes;
    return {};
}

Result<void> JournalFile::checkIntegrity()
{
    return m_isCheckDue ? m_database.checkIntegrity().transform([this] { m_isCheckDue = false; }) : Result<void>();
}

void JournalFile::close()
{
    m_database.close();
    m_lock.reset();
}

//! A file that could not be opened is tried again: somebody may repair it.
void JournalFile::noteFailure(const Error &error)
{
    if (!m_database.isOpen() || m_database.format().faultOf(error) != StorageFault::Corrupt)
        return;
    m_isDamaged = true;
    m_trouble = error;
}

Result<QString> JournalFile::keepAside()
{
    const auto opened = open();
    if (opened)
        return fail(journalConflict(ErrorCode::JournalWorks));
    if (opened.error().code == ErrorCode::Journal) // the file may be whole: this passes, or the user must fix it
        return fail(opened.error());
    close();
    QDir().mkpath(QFileInfo(m_path).absolutePath()); // it may have gone with the file
    auto name = journalaside::move(m_path);
    if (!name)
        return name;
    if (m_idKey.isEmpty())
        m_idKey = journalkey::salvage(*name);
    m_isDamaged = false;
    m_lostEntries.clear();
    return open().transform([&name] { return *name; });
}

QString JournalFile::who() const
{
    return m_teamRole.isEmpty() ? journalrow::userName() : m_teamRole;
}

bool JournalFile::isWorkedOn(const QString &owner, qint64 entry) const
{
    if (owner.isEmpty())
        return false;
    return owner == m_lock->id() ? !m_lostEntries.contains(entry) : m_lock->isAlive(owner);
}

} // namespace dlo
