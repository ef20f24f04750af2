// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/privatefiles.h"

#include <QDirIterator>
#include <QFile>
#include <QProcess>

#include <optional>

#ifdef Q_OS_UNIX
#include <sys/stat.h>
#endif

namespace dlo::privatefiles {

#ifdef Q_OS_UNIX

namespace {

constexpr mode_t groupAndOthers = S_IRWXG | S_IRWXO;
std::optional<mode_t> userUmask;

} // namespace

void restrictNewFiles()
{
    const mode_t before = ::umask(groupAndOthers);
    userUmask = userUmask.value_or(before);
}

void restoreUmaskFor(QProcess &process)
{
    if (userUmask)
        process.setChildProcessModifier([mask = *userUmask] { ::umask(mask); });
}

void tighten(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    struct stat status = {};
    if (::stat(name.constData(), &status) == 0 && (status.st_mode & groupAndOthers) != 0)
        ::chmod(name.constData(), status.st_mode & S_IRWXU);
}

#else

void restrictNewFiles() { }
void restoreUmaskFor(QProcess & /*process*/) { }
void tighten(const QString & /*path*/) { }

#endif

void tightenAll(const QString &folder)
{
    if (folder.isEmpty()) // QDirIterator would take the working directory
        return;
    tighten(folder);
    QDirIterator entries(folder, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks,
                         QDirIterator::Subdirectories);
    while (entries.hasNext())
        tighten(entries.next());
}

} // namespace dlo::privatefiles
