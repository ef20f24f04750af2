// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/queueexpectations.h"

namespace dlo {

quint64 QueueExpectations::nextRevision()
{
    static std::atomic<quint64> last = 0;
    return ++last;
}

} // namespace dlo
