// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

class QFileDevice;
class QProcess;
class QSaveFile;

namespace dlo::platform {

/*! Keeps \a folder, its contents and all that this process creates there from other users: with the umask on Linux,
   and with an inherited access control list on Windows. Links are not followed. Call it before any thread is started.
 */
void keepFolderPrivate(const QString &folder);
//! Lets \a process start with the umask that the user had set: its files are not ours.
void restoreFileDefaults(QProcess &process);

//! Removes other users' access to the file or folder \a path, if it exists.
void restrictToOwner(const QString &path);
//! The same for an open file. False: the system refused.
bool restrictToOwner(QFileDevice &file);
//! The same for an open \a file, unless it takes the permissions of the file that it replaces, as it does on Linux.
void restrictReplacement(QSaveFile &file);
/*! Lets those who share the folder of an open \a file read it. On Linux, only a folder with the set-group-ID bit or a
    default ACL counts as shared, and a file that is replaced passes on its own permissions. */
void shareWithFolder(QSaveFile &file);

} // namespace dlo::platform
