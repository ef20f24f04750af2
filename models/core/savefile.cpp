// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/savefile.h"

#include "platform/files.h"
#include "platform/privatefiles.h"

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

bool SaveFile::open(OpenMode mode)
{
    if (!QSaveFile::open(mode)) {
        setErrorString(saveErrorText(*this));
        return false;
    }
    platform::restrictReplacement(*this);
    return true;
}

bool SaveFile::commit()
{
    platform::waitUntilReplaceable(fileName());
    if (QSaveFile::commit())
        return true;
    setErrorString(saveErrorText(*this));
    return false;
}

} // namespace dlo
