// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/savedstate.h"

#include <QCryptographicHash>

namespace dlo {

QByteArray withChecksum(const QByteArray &state)
{
    return state + QCryptographicHash::hash(state, QCryptographicHash::Sha256);
}

QByteArray checkedState(const QByteArray &saved)
{
    const QByteArray state = saved.left(saved.size() - QCryptographicHash::hashLength(QCryptographicHash::Sha256));
    return withChecksum(state) == saved ? state : QByteArray();
}

} // namespace dlo
