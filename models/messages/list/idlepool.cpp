// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/idlepool.h"

#include <QCoreApplication>
#include <QPointer>
#include <QThreadPool>

namespace dlo {

QThreadPool &idlePool()
{
    static QPointer<QThreadPool> pool;
    if (!pool) {
        pool = new QThreadPool(QCoreApplication::instance());
        pool->setThreadPriority(QThread::IdlePriority);
    }
    return *pool;
}

} // namespace dlo
