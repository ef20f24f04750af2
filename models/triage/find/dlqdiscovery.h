// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/dlqlisting.h"

namespace dlo {

//! Lists the DLQs of one connection for a search, as soon as it is connected. GUI thread.
class DlqDiscovery final : public QObject
{
    Q_OBJECT
public:
    void setSource(const FindSource &source);
    void cancel();
    void retry();

    [[nodiscard]] const FindSource &source() const { return m_source; }
    [[nodiscard]] bool isRunning() const;
    [[nodiscard]] bool hasListed() const { return m_state == State::Listed; }
    [[nodiscard]] std::vector<FindGap> gaps() const;

Q_SIGNALS:
    void found(const std::vector<dlo::DlqTarget> &targets); //!< may repeat earlier ones

private:
    enum class State : std::uint8_t
    {
        Waiting,
        Listing,
        Listed,
    };

    void restart();
    QCoro::Task<> list();

    FindSource m_source;
    State m_state = State::Waiting;
    bool m_isCancelled = false;
    quint64 m_generation = 0;
    std::vector<FindGap> m_gaps;
};

} // namespace dlo
