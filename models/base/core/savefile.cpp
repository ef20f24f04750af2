// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/savefile.h"

#include "base/platform/files.h"
#include "base/platform/privatefiles.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace dlo {

namespace {

//! Windows' own texts hide these two causes, and end in a full stop, which callers add themselves.
QString saveErrorText(const SaveFile &file)
{
    const QString name = QFileInfo(file.fileName()).fileName();
    for (const QChar reserved : platform::reservedNameCharacters()) {
        if (name.contains(reserved))
            return QCoreApplication::translate("SaveFile", "A file name cannot contain \"%1\"").arg(reserved);
    }
    if (platform::isInUse(file.fileName()))
        return QCoreApplication::translate("SaveFile", "The file is open in another program");
    const QString text = file.errorString();
    return text.endsWith(u'.') ? text.chopped(1) : text;
}

} // namespace

SaveFile::SaveFile(const QString &path, FileAccess access)
    : QSaveFile(platform::stagingPath(path))
    , m_path(path)
    , m_access(access)
{ }

bool SaveFile::open(OpenMode mode)
{
    if (!QSaveFile::open(mode)) {
        setErrorString(saveErrorText(*this));
        return false;
    }
    switch (m_access) {
    case FileAccess::OwnerIfNew:
        platform::restrictReplacement(*this);
        break;
    case FileAccess::Owner:
        platform::restrictToOwner(*this);
        break;
    case FileAccess::Folder:
        platform::shareWithFolder(*this);
        break;
    }
    return true;
}

bool SaveFile::commit()
{
    if (QSaveFile::commit() && leaveStaging())
        return true;
    setErrorString(saveErrorText(*this));
    return false;
}

//! QSaveFile discards the content when its own rename fails, so that one cannot be retried.
bool SaveFile::leaveStaging()
{
    const QString staged = QSaveFile::fileName();
    if (staged == m_path)
        return true;
    const auto replaced = platform::replaceFile(staged, m_path);
    if (!replaced) {
        QFile::remove(staged);
        setErrorString(replaced.error());
    }
    return replaced.has_value();
}

} // namespace dlo
