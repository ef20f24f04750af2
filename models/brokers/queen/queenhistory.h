// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sourcehistory.h"

namespace dlo::queen {

class QueenLink;

//! Lists the newest messages of each partition that has a dead letter, or of the queue if there are many. Version 1
//! lists only its deduplication window, and 0.15 lists no payloads.
class QueenHistory final : public SourceHistory
{
public:
    explicit QueenHistory(QueenLink *link)
        : m_link(link)
    { }

    QCoro::Task<SourceEvents> read(QString queue, Failed failed) override;

private:
    QueenLink *m_link;
};

} // namespace dlo::queen
