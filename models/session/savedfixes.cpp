// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/savedfixes.h"

#include <QCoroFuture>
#include <QPointer>
#include <QtConcurrentRun>

#include <algorithm>

namespace dlo {

SavedFixes::SavedFixes(const QString &file, QObject *parent)
    : QObject(parent)
    , m_file(file)
{
    m_pool.setMaxThreadCount(1);
}

QCoro::Task<Result<void>> SavedFixes::load()
{
    return run([file = m_file] { return file.read(); });
}

QCoro::Task<Result<void>> SavedFixes::save(const SavedFix &fix, SaveFixOptions options)
{
    return run([file = m_file, fix, options] { return file.save(fix, options); });
}

QCoro::Task<Result<void>> SavedFixes::remove(const QString &name)
{
    return run([file = m_file, name] { return file.remove(name); });
}

QCoro::Task<Result<void>> SavedFixes::run(std::function<Result<SavedFixesFile::Fixes>()> work)
{
    const QPointer<SavedFixes> self(this);
    const quint64 request = ++m_requested;
    auto future = QtConcurrent::run(&m_pool, std::move(work));
    auto fixes = co_await qCoro(future).takeResult();
    if (!self)
        co_return fail(closedError());
    if (!fixes)
        co_return fail(fixes.error());
    // A request that finishes at once resumes before an earlier one whose result is still in the event queue.
    if (request > m_known) {
        m_known = request;
        if (*fixes != m_fixes) {
            m_fixes = *std::move(fixes);
            Q_EMIT changed();
        }
    }
    co_return Result<void>();
}

} // namespace dlo
