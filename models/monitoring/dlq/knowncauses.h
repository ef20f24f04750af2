// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/failurehistory.h"
#include "messages/diagnosis/migration/signatureneed.h"

#include <QHash>

namespace dlo {

class LockedFile;

//! What tells a new cause from an old one that was overlooked or renamed.
struct CauseTrait
{
    std::optional<EpochMs> lastBrokerTime = std::nullopt; //!< a wrong stated time could make a new cause look old
    bool dependsOnSamples = false;
    QStringList signatures = {}; //!< under which release 0.3.0 knew its messages
};
using CauseTraits = QHash<QString, CauseTrait>; //!< by CauseHistory::text

/*! The failure causes that have occurred on one broker, by queue and consumer group. Nothing in the first read of a
    queue is new. The file has only hashes and times, and a damaged one counts as empty. For a worker. */
class KnownCauses
{
public:
    [[nodiscard]] static QString fileFor(const QString &journalFile, const QString &broker);

    explicit KnownCauses(QString file = {}); //!< without a file, nothing is stored

    //! Remembers the causes, and sets CauseHistory::isJustDiscovered. Call it for a queue's groups before the queue.
    void learn(const DepthKey &key, FailureHistory &history, const CauseTraits &traits);
    //! Sets CauseHistory::firstFailure and CauseHistory::discoveredAt.
    void annotate(const DepthKey &key, FailureHistory &history) const;
    void save(); //!< keeps what other processes have added; after a failure, the next call tries again

private:
    struct Cause
    {
        std::optional<EpochMs> firstFailure = std::nullopt;
        std::optional<EpochMs> discoveredAt = std::nullopt;
        bool mayBeSignature = false; //!< an earlier release stored the hash, and no cause has had it since
        bool operator==(const Cause &) const = default;
    };
    struct Scope
    {
        EpochMs baseline = 0; //!< the last failure of the first read
        EpochMs lastFailure = 0; //!< of all reads
        QHash<QString, Cause> causes = {};
        bool operator==(const Scope &) const = default;

        [[nodiscard]] std::optional<Cause> earlierCause(const DepthKey &key, const CauseHistory &cause,
                                                        const CauseTrait &trait) const;
    };
    using Scopes = QHash<QString, Scope>;

    [[nodiscard]] static std::optional<Scopes> read(const LockedFile &file); //!< empty: of a newer version
    [[nodiscard]] static QByteArray toJson(const Scopes &scopes);
    void updateSignatureNeed();

    QString m_file;
    Scopes m_scopes;
    SignatureNeed m_need;
    bool m_isModified = false;
};

} // namespace dlo
