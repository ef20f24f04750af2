// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QString>

namespace dlo {

/*! The key of the hashes that conditions have in place of decrypted and personal values. It is kept in a file of its
    own, where an unattended command can read it, and is never shared with the decisions. Any thread. */
class ConditionKey
{
public:
    //! There is one for the process. Without a folder, the key lasts until the next call.
    static void setDataFolder(const QString &folder);
    [[nodiscard]] static ConditionKey load(); //!< empty if there is none. For a worker, like the next.
    [[nodiscard]] static ConditionKey loadOrCreate();

    [[nodiscard]] QString check() const; //!< tells keys apart; empty for an empty key
    [[nodiscard]] QString hash(const QString &field, const QString &value) const;

private:
    Secret m_key;
};

} // namespace dlo
