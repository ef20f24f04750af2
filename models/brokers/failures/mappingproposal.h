// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"

#include <QCoreApplication>

namespace dlo {

//! A failure mapping for messages that look as if a team's own code had dead-lettered them. A value; any thread.
struct MappingProposal
{
    Q_DECLARE_TR_FUNCTIONS(MappingProposal)

public:
    static constexpr std::size_t sampleSize = 200; //!< enough messages for of()

    QStringList lines = {}; //!< to add to the connection's mapping; empty: there is nothing to propose
    bool changesCopy = false; //!< without it, a copy has the wrong payload, key, partition or no destination
    //! One message as it is sent now and with the mapping. Payload values are left out, so nothing needs masking.
    QString before = {};
    QString after = {};

    //! For what \a rules do not read in \a letter. Parses the payload. Has no sample.
    [[nodiscard]] static MappingProposal of(const DeadLetter &letter, const FailureRules &rules);
    //! The one that fits most of \a letters, preferring those that change the copy.
    [[nodiscard]] static MappingProposal of(const std::vector<DeadLetter> &letters, const FailureRules &rules);

    [[nodiscard]] QString addedTo(const QString &mapping) const;
    [[nodiscard]] QString sample() const; //!< \c before and \c after, as sentences
};

} // namespace dlo
