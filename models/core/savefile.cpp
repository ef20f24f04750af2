// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/savefile.h"

#include "platform/files.h"
#include "platform/privatefiles.h"

namespace dlo {

bool SaveFile::open(OpenMode mode)
{
    if (!QSaveFile::open(mode))
        return false;
    platform::restrictReplacement(*this);
    return true;
}

bool SaveFile::commit()
{
    platform::waitUntilReplaceable(fileName());
    return QSaveFile::commit();
}

} // namespace dlo
