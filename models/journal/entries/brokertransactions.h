// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

namespace dlo {

//! A transaction of a TransactionalSender, as the journal has it before it is sent. The numbers are entry IDs.
struct BrokerTransaction
{
    //! Stored by number.
    enum class State : std::uint8_t
    {
        Open = 0,
        Committed = 1,
        RolledBack = 2,
        Unprovable = 3,
    };

    qint64 id = 0;
    EpochMs at = 0;
    QList<qint64> copies = {}; //!< it publishes their copies
    QList<qint64> witnesses = {}; //!< it settles their originals
    qint64 control = 0; //!< its original is ahead of the witnesses, and stays
    qint64 previousWitness = 0; //!< of the transaction before it; 0: none
    QString routes = {}; //!< TransactionalSender::Draft::routes
    State state = State::Open;
};

//! Errors are those of Journal. GUI thread.
namespace brokertransactions {

//! Returns its ID, and forgets the transactions that have no copy in doubt.
QCoro::Task<Result<qint64>> add(Journal *journal, const BrokerTransaction &transaction);
//! The latest one with a copy in doubt that has \a entry as a copy, a witness, its previous witness or its control.
QCoro::Task<Result<std::optional<BrokerTransaction>>> involving(Journal *journal, qint64 entry);
//! The first decision stays, and is returned.
QCoro::Task<Result<BrokerTransaction::State>> decide(Journal *journal, qint64 id, BrokerTransaction::State state);

} // namespace brokertransactions

} // namespace dlo
