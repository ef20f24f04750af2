// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/platform/console.h"

#include <QIODevice>

namespace dlo {

//! Standard output as an open, unbuffered device. Writes block, and fail with platform::errnoText().
class StandardOutput final : public QIODevice
{
public:
    StandardOutput() { setOpenMode(WriteOnly | Unbuffered); }

    [[nodiscard]] bool isSequential() const override { return true; }

protected:
    qint64 readData(char *, qint64) override { return -1; }
    qint64 writeData(const char *data, qint64 size) override
    {
        const int error = platform::writeAll(platform::standardOutput, {data, size});
        if (error == 0)
            return size;
        setErrorString(platform::errnoText(error));
        return -1;
    }
};

} // namespace dlo
