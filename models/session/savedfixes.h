// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/savedfixesfile.h"

#include <QCoroTask>
#include <QObject>
#include <QThreadPool>

#include <functional>

namespace dlo {

/*! The saved fixes of a window. GUI thread; the file is read and written on a worker, in the order of the calls. Only
   the destructor waits, for writes that were already requested. Errors are those of SavedFixesFile, and Cancelled
   "closed" when this object is destroyed first; changesentences::ofSavedFixesError() has their text. */
class SavedFixes final : public QObject
{
    Q_OBJECT
public:
    explicit SavedFixes(const QString &file, QObject *parent = nullptr);

    //! As last read or written, oldest first. Empty before load().
    [[nodiscard]] const std::vector<SavedFix> &fixes() const { return m_fixes; }

    QCoro::Task<Result<void>> load();
    QCoro::Task<Result<void>> save(const SavedFix &fix, SaveFixOptions options = {});
    QCoro::Task<Result<void>> remove(const QString &name);

Q_SIGNALS:
    void changed(); //!< fixes() is different

private:
    QCoro::Task<Result<void>> run(std::function<Result<SavedFixesFile::Fixes>()> work);

    SavedFixesFile m_file;
    std::vector<SavedFix> m_fixes;
    quint64 m_requested = 0;
    quint64 m_known = 0; //!< the request that m_fixes is from
    QThreadPool m_pool;
};

} // namespace dlo
