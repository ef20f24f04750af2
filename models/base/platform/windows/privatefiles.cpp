// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/privatefiles.h"

#include "base/platform/files.h"
#include "base/platform/windows/win32.h"

#include <QDir>
#include <QSaveFile>

#include <array>

#include <aclapi.h>

namespace dlo::platform {

namespace {

using AccessList = std::unique_ptr<ACL, decltype(&LocalFree)>;

//! Full access for the user of this process and nobody else. Null after a failure.
AccessList ownerOnlyList(DWORD inheritance)
{
    alignas(TOKEN_USER) std::array<std::byte, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> user{};
    DWORD size = 0;
    HANDLE token = nullptr;
    ACL *list = nullptr;
    if (OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token)
        && GetTokenInformation(owned(token).get(), TokenUser, user.data(), DWORD(user.size()), &size)) {
        EXPLICIT_ACCESS_W entry{FILE_ALL_ACCESS, SET_ACCESS, inheritance, {}};
        BuildTrusteeWithSidW(&entry.Trustee, reinterpret_cast<TOKEN_USER *>(user.data())->User.Sid);
        SetEntriesInAclW(1, &entry, nullptr, &list);
    }
    return {list, LocalFree};
}

//! \a file must be open with WRITE_DAC. It no longer inherits access from its folder.
bool setOwnerOnlyList(const OwnedHandle &file, DWORD inheritance)
{
    const auto list = ownerOnlyList(inheritance);
    SECURITY_DESCRIPTOR descriptor{};
    return file && list && InitializeSecurityDescriptor(&descriptor, SECURITY_DESCRIPTOR_REVISION)
        && SetSecurityDescriptorDacl(&descriptor, TRUE, list.get(), FALSE)
        && SetSecurityDescriptorControl(&descriptor, SE_DACL_PROTECTED, SE_DACL_PROTECTED)
        && SetKernelObjectSecurity(file.get(), DACL_SECURITY_INFORMATION, &descriptor);
}

} // namespace

void keepFolderPrivate(const QString &folder)
{
    if (folder.isEmpty() || !QDir().mkpath(folder))
        return;
    restrictToOwner(folder);
    // A file that was moved here keeps the access list of its former folder.
    const auto entries
        = QDir(folder).entryInfoList(QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks);
    for (const QFileInfo &entry : entries) {
        if (entry.isFile())
            restrictToOwner(entry.filePath());
        else if (!entry.isJunction())
            keepFolderPrivate(entry.filePath());
    }
}

void restoreFileDefaults(QProcess &) { }

void restrictToOwner(const QString &path)
{
    setOwnerOnlyList(openShared(path, READ_CONTROL | WRITE_DAC),
                     QFileInfo(path).isDir() ? SUB_CONTAINERS_AND_OBJECTS_INHERIT : NO_INHERITANCE);
}

bool restrictToOwner(QFileDevice &file)
{
    const auto handle = owned(ReOpenFile(handleOf(file.handle()), READ_CONTROL | WRITE_DAC, shareAll, 0));
    if (setOwnerOnlyList(handle, NO_INHERITANCE))
        return true;
    return fileSystemType(file.fileName()) != "NTFS"; // FAT has no permissions, and a file server may insist on its own
}

void restrictReplacement(QSaveFile &file)
{
    restrictToOwner(file);
}

//! It has inherited the folder's access list.
void shareWithFolder(QSaveFile &) { }

} // namespace dlo::platform
