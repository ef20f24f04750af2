// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

/* Preloaded by tests/clients/power_cut.py. Each sync of a file copies it into $POWER_CUT_FOLDER, under its inode
 * number. Sync number $POWER_CUT_AT never completes: the process dies in it. */

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <mutex>
#include <string>

// NOLINTBEGIN(concurrency-mt-unsafe, readability-inconsistent-declaration-parameter-name)
extern "C" [[gnu::visibility("default")]] int fsync(int file)
{
    static std::mutex mutex;
    static int syncs = 0;
    const std::scoped_lock lock(mutex);
    const char *folder = std::getenv("POWER_CUT_FOLDER");
    const char *cutAt = std::getenv("POWER_CUT_AT");
    struct stat status = {};
    if (folder == nullptr || cutAt == nullptr || fstat(file, &status) != 0 || !S_ISREG(status.st_mode))
        return 0;
    if (++syncs == std::stoi(cutAt)) {
        usleep(100'000); // a slow disk: a thread that does not wait for it gets ahead
        kill(getpid(), SIGKILL);
    }
    const std::string source = "/proc/self/fd/" + std::to_string(file);
    const std::string copy = std::string(folder) + '/' + std::to_string(status.st_ino);
    // The link keeps the number from being reused.
    [[maybe_unused]] const int linked
        = linkat(AT_FDCWD, source.c_str(), AT_FDCWD, (copy + ".link").c_str(), AT_SYMLINK_FOLLOW);
    std::filesystem::copy_file(source, copy, std::filesystem::copy_options::overwrite_existing);
    return 0;
}

extern "C" [[gnu::visibility("default")]] int fdatasync(int file)
{
    return fsync(file);
}
// NOLINTEND(concurrency-mt-unsafe, readability-inconsistent-declaration-parameter-name)
