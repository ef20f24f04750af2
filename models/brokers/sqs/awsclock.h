// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QDateTime>

#include <functional>
#include <utility>

namespace dlo::sqs {

/*! The time that requests are signed with: this machine's, corrected by what the broker's answers showed. The broker
   refuses a signature that is more than some minutes off (brokers-http.md section 2.7). GUI thread. */
class AwsClock
{
public:
    using Source = std::function<EpochMs()>;
    explicit AwsClock(Source source = {})
        : m_source(std::move(source))
    { }

    //! This machine's clock.
    [[nodiscard]] EpochMs here() const { return m_source ? m_source() : QDateTime::currentMSecsSinceEpoch(); }
    [[nodiscard]] EpochMs now() const { return here() + m_offset; }
    //! Milliseconds to add to this machine's clock.
    void correct(EpochMs offset) { m_offset = offset; }
    [[nodiscard]] EpochMs offset() const { return m_offset; }

private:
    Source m_source;
    EpochMs m_offset = 0;
};

} // namespace dlo::sqs
