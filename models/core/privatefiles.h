// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

class QProcess;

//! Keeps what the program stores from other users: files are 0600, folders 0700.
namespace dlo::privatefiles {

/*! From now on this process creates everything for its owner only. It sets the umask, because QSettings, QLockFile and
   QSaveFile take no mode for the files they create. Call it before any thread is started. */
void restrictNewFiles();

//! Lets \a process start with the umask that the user had set: its files are not ours.
void restoreUmaskFor(QProcess &process);

//! Removes the access of group and others from \a path, if it exists. Never adds a permission.
void tighten(const QString &path);
//! The same for \a folder and everything in it. Symbolic links in it are not followed.
void tightenAll(const QString &folder);

} // namespace dlo::privatefiles
