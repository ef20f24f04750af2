// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/console.h"

#include "base/platform/interruption.h"
#include "base/platform/windows/win32.h"

#include <QStringDecoder>

#include <algorithm>
#include <array>
#include <cerrno>
#include <condition_variable>
#include <mutex>
#include <system_error>
#include <thread>
#include <tuple>

#include <fcntl.h>
#include <io.h>

namespace dlo::platform {

namespace {

constexpr qint64 largestTransfer = qint64(1) << 20;

int lastErrno()
{
    switch (GetLastError()) {
    case ERROR_BROKEN_PIPE:
    case ERROR_NO_DATA:
    case ERROR_PIPE_NOT_CONNECTED:
        return EPIPE;
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL:
        return ENOSPC;
    case ERROR_INVALID_HANDLE:
    case ERROR_ACCESS_DENIED:
        return EBADF;
    case ERROR_OPERATION_ABORTED:
        return EINTR;
    default:
        return EIO;
    }
}

//! Calls ReadFile() or WriteFile() and waits, also on a pipe that the parent process opened for overlapped I/O.
template <typename Call, typename Byte>
bool transfer(Call call, HANDLE stream, Byte *data, qint64 size, DWORD &count)
{
    const auto most = DWORD(std::min(size, largestTransfer));
    if (GetFileType(stream) != FILE_TYPE_PIPE)
        return call(stream, data, most, &count, nullptr);
    const auto finished = owned(CreateEventW(nullptr, TRUE, FALSE, nullptr));
    OVERLAPPED state{};
    state.hEvent = finished.get();
    return call(stream, data, most, &count, &state)
        || (GetLastError() == ERROR_IO_PENDING && GetOverlappedResult(stream, &state, &count, TRUE));
}

//! UTF-16 is shown correctly in every code page.
int writeConsole(HANDLE console, QByteArrayView bytes)
{
    static std::mutex mutex;
    static QStringDecoder decoder(QStringDecoder::Utf8); // a character may span two calls
    const std::scoped_lock lock(mutex);
    const QString text = decoder(bytes);
    DWORD written = 0;
    for (QStringView rest = text; !rest.isEmpty(); rest = rest.sliced(written)) {
        if (!WriteConsoleW(console, rest.data(), DWORD(std::min(rest.size(), largestTransfer)), &written, nullptr))
            return lastErrno();
    }
    return 0;
}

//! Typed text as UTF-8. Ctrl+Z at the start of a line ends it.
qint64 readConsole(HANDLE console, char *data, qint64 most)
{
    static QByteArray pending;
    if (pending.isEmpty()) {
        std::array<wchar_t, 8192> line{};
        DWORD count = 0;
        if (!ReadConsoleW(console, line.data(), DWORD(line.size()), &count, nullptr) || count == 0)
            return -1; // Ctrl+C succeeds without a character
        if (line[0] == L'\x1a')
            return 0;
        pending = QString::fromWCharArray(line.data(), count).toUtf8();
    }
    const qint64 size = std::min(most, pending.size());
    std::copy_n(pending.constData(), size, data);
    pending.remove(0, size);
    return size;
}

qint64 readPipe(HANDLE pipe, char *data, qint64 most)
{
    while (Interruption::signal() == 0) {
        DWORD count = 0;
        if (transfer(ReadFile, pipe, data, most, count)) {
            // An empty write is not the end of a pipe that is still connected.
            if (count > 0 || !GetNamedPipeInfo(pipe, nullptr, nullptr, nullptr, nullptr))
                return count;
        } else if (GetLastError() == ERROR_NO_DATA) { // somebody else made the pipe non-blocking
            Sleep(1);
        } else {
            return lastErrno() == EPIPE || GetLastError() == ERROR_HANDLE_EOF ? 0 : -1;
        }
    }
    return 0;
}

//! A pipe cannot be read with a timeout, so another thread cancels the read.
void cancelOnInterruption(const std::stop_token &finished, HANDLE input)
{
    std::mutex mutex;
    std::condition_variable_any timer;
    std::unique_lock lock(mutex);
    while (!finished.stop_requested()) {
        timer.wait_for(lock, finished, std::chrono::milliseconds(100), [] { return false; });
        if (Interruption::signal() != 0)
            CancelIoEx(input, nullptr);
    }
}

} // namespace

void prepareStandardStreams()
{
    for (const int descriptor : {0, standardOutput, standardError}) {
        if (HANDLE handle = handleOf(descriptor); handle != INVALID_HANDLE_VALUE) {
            _setmode(descriptor, _O_BINARY);
            SetHandleInformation(handle, HANDLE_FLAG_INHERIT, 0); // a child process would keep a pipe open
        }
    }
}

//! _isatty() is also true for NUL.
bool isTerminal(int descriptor)
{
    DWORD mode = 0;
    return GetConsoleMode(handleOf(descriptor), &mode) != FALSE;
}

void discardTypedInput()
{
    FlushConsoleInputBuffer(handleOf(standardInput));
}

int terminalColumns(int descriptor)
{
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    return GetConsoleScreenBufferInfo(handleOf(descriptor), &screen) ? screen.srWindow.Right - screen.srWindow.Left + 1
                                                                     : 80;
}

OutputPlace placeOfStandardOutput()
{
    if (isTerminal(standardOutput) && isTerminal(standardError)) // a process has only one console
        return OutputPlace::WithErrors;
    return GetFileType(handleOf(standardOutput)) == FILE_TYPE_PIPE ? OutputPlace::Pipe : OutputPlace::Elsewhere;
}

int writeAll(int descriptor, QByteArrayView bytes)
{
    HANDLE output = handleOf(descriptor);
    if (isTerminal(descriptor))
        return writeConsole(output, bytes);
    for (DWORD written = 0; !bytes.isEmpty(); bytes = bytes.sliced(written)) {
        if (!transfer(WriteFile, output, bytes.data(), bytes.size(), written))
            return lastErrno();
        if (written == 0) // a full, non-blocking pipe
            Sleep(1);
    }
    return 0;
}

qint64 readAll(int descriptor, char *data, qint64 most)
{
    HANDLE input = handleOf(descriptor);
    const auto read = isTerminal(descriptor) ? readConsole : readPipe;
    const std::jthread canceller(cancelOnInterruption, input);
    qint64 done = 0;
    while (done < most) {
        const qint64 size = read(input, data + done, most - done);
        if (size < 0 || Interruption::signal() != 0) {
            errno = size < 0 ? lastErrno() : EINTR;
            return -1;
        }
        if (size == 0)
            break;
        done += size;
    }
    return done;
}

QString errnoText(int number)
{
    return QString::fromStdString(std::generic_category().message(number));
}

void reportStartFailure(const QString &text)
{
    if (handleOf(standardError) == INVALID_HANDLE_VALUE)
        MessageBoxW(nullptr, wide(text), L"Dead Letter Office", MB_ICONERROR);
    else
        std::ignore = writeAll(standardError, text.toUtf8() + '\n');
}

} // namespace dlo::platform
