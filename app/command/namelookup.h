// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"
#include "messages/names/messagenamer.h"

namespace dlo {

class Broker;

/*! Finds dead letters by the names that commands print for them, such as an order number. Naming decodes, so it is put
    off for as long as the messages can be kept: usually an ID has matched by then. */
class NameLookup
{
public:
    NameLookup(const Broker *broker, const QStringList &names);

    QCoro::Task<> add(std::vector<LetterEntry> page);
    //! After the last add(), in their order.
    QCoro::Task<std::vector<LetterEntry>> all(QString name);
    //! The same if they are dead letters of one message. Otherwise the error has been reported.
    QCoro::Task<std::expected<std::vector<LetterEntry>, ExitCode>> unique(CommandOutput *out, QString name);

private:
    QCoro::Task<> nameWaiting();

    MessageNamer m_namer;
    QHash<QString, std::vector<LetterEntry>> m_found; //!< has every wanted name
    std::vector<std::vector<LetterEntry>> m_waiting;
    qsizetype m_waitingBytes = 0;
};

} // namespace dlo
