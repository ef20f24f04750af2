// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSaveFile>

#include <cstdint>

namespace dlo {

//! Who may read a saved file.
enum class FileAccess : std::uint8_t
{
    OwnerIfNew, //!< the program's own files, see platform::restrictReplacement()
    Owner,
    Folder //!< see platform::shareWithFolder()
};

//! For a file that the user saves, perhaps for colleagues.
[[nodiscard]] constexpr FileAccess exportAccess(bool mayHaveDecryptedValues)
{
    return mayHaveDecryptedValues ? FileAccess::Owner : FileAccess::Folder;
}

//! A QSaveFile that sets who may read the file, and retries a rename that another program blocks.
class SaveFile final : public QSaveFile
{
public:
    explicit SaveFile(const QString &path, FileAccess access = FileAccess::OwnerIfNew);

    [[nodiscard]] QString fileName() const override { return m_path; }
    bool open(OpenMode mode) override;
    bool commit();

private:
    bool leaveStaging();

    QString m_path;
    FileAccess m_access;
};

} // namespace dlo
