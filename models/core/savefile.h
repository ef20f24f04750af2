// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSaveFile>

namespace dlo {

//! A QSaveFile that creates files for their owner only, and calls platform::waitUntilReplaceable().
class SaveFile final : public QSaveFile
{
public:
    using QSaveFile::QSaveFile;

    bool open(OpenMode mode) override;
    bool commit();
};

} // namespace dlo
