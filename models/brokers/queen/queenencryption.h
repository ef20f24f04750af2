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
   only the letters that had failed before it was read. Lives as long as its link. GUI thread. */
class QueueEncryption
{
public:
    explicit QueueEncryption(QueenLink *link)
        : m_link(link)
    { }

    //! Records a setting that was read after letters failed up to \a coversUntil had been listed.
    void record(const QString &queue, bool encrypted, EpochMs coversUntil = 0);
    /*! On 2.x, marks each plain payload as DecryptedByBroker unless its queue is known not to be encrypted, and first
        reads the settings that are missing. The only error is Cancelled, after which this object may be gone. */
    QCoro::Task<Result<void>> mark(std::span<DeadLetter> letters);

private:
    struct Setting
    {
        bool encrypted = false;
        EpochMs coversUntil = 0;
    };
    [[nodiscard]] std::optional<bool> settingFor(const DeadLetter &letter) const;

    QueenLink *m_link;
    QHash<QString, Setting> m_settings;
};

} // namespace dlo::queen
