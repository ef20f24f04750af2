// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/console.h"

#include "base/platform/interruption.h"

#include <cerrno>
#include <tuple>

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

namespace dlo::platform {

void prepareStandardStreams() { }

bool isTerminal(int descriptor)
{
    return ::isatty(descriptor) == 1;
}

void discardTypedInput()
{
    ::tcflush(standardInput, TCIFLUSH);
}

int terminalColumns(int descriptor)
{
    winsize size{};
    return ::ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

OutputPlace placeOfStandardOutput()
{
    struct stat output = {};
    struct stat errors = {};
    if (::fstat(standardOutput, &output) != 0 || ::fstat(standardError, &errors) != 0)
        return OutputPlace::Elsewhere;
    if (output.st_dev == errors.st_dev && output.st_ino == errors.st_ino)
        return OutputPlace::WithErrors;
    return S_ISFIFO(output.st_mode) || S_ISSOCK(output.st_mode) ? OutputPlace::Pipe : OutputPlace::Elsewhere;
}

int writeAll(int descriptor, QByteArrayView bytes)
{
    while (!bytes.isEmpty()) {
        const auto written = ::write(descriptor, bytes.data(), std::size_t(bytes.size()));
        if (written >= 0) {
            bytes = bytes.sliced(written);
        } else if (errno == EAGAIN) { // somebody else made the descriptor non-blocking
            pollfd writable{.fd = descriptor, .events = POLLOUT, .revents = 0};
            ::poll(&writable, 1, 1000);
        } else if (errno != EINTR) {
            return errno;
        }
    }
    return 0;
}

qint64 readAll(int descriptor, char *data, qint64 most)
{
    qint64 done = 0;
    while (done < most) {
        if (Interruption::signal() != 0) {
            errno = EINTR;
            return -1;
        }
        pollfd readable{.fd = descriptor, .events = POLLIN, .revents = 0};
        if (::poll(&readable, 1, 100) <= 0) // another thread may get the signal
            continue;
        const auto size = ::read(descriptor, data + done, std::size_t(most - done));
        if (size == 0)
            break;
        if (size > 0)
            done += size;
        else if (errno != EINTR && errno != EAGAIN)
            return -1;
    }
    return done;
}

QString errnoText(int number)
{
    return qt_error_string(number);
}

void reportStartFailure(const QString &text)
{
    std::ignore = writeAll(standardError, text.toUtf8() + '\n');
}

} // namespace dlo::platform
