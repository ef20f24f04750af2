// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenlink.h"
#include "brokers/values.h"

#include <QHash>

#include <span>

namespace dlo::queen {

/*! Which queues are encrypted. Queen 2.x lists their dead letters in plain text without a flag, so only the queue's
   options tell (queen-http.md sections 2 and 9). Encryption can be switched on at any time: a setting therefore covers
   only the letters that had failed before it was read. GUI thread. */
class QueueEncryption
{
public:
    //! Queue name to the latest failure time among its letters.
    using Wanted = QHash<QString, EpochMs>;

    //! The queues whose setting has to be read before \a letters can be marked.
    [[nodiscard]] Wanted missingFor(std::span<const DeadLetter> letters) const;
    //! Records a setting that was read after letters failed up to \a coversUntil had been listed.
    void record(const QString &queue, bool encrypted, EpochMs coversUntil = 0);
    //! Marks a plain payload as DecryptedByBroker unless its queue is known not to be encrypted.
    void mark(DeadLetter &letter) const;

private:
    struct Setting
    {
        bool encrypted = false;
        EpochMs coversUntil = 0;
    };
    [[nodiscard]] std::optional<bool> settingFor(const DeadLetter &letter) const;

    QHash<QString, Setting> m_settings;
};

//! Reads "encryptionEnabled" of \a queues; those for which that fails are left out. \a link may be destroyed meanwhile.
QCoro::Task<QHash<QString, bool>> fetchEncryption(QueenLink *link, QStringList queues);

} // namespace dlo::queen
