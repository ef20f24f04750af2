// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/send/action.h"

namespace dlo {

//! What the way in which a broker settles a dead letter (delete, acknowledge or mark) requires of the sender.
class SettlementProtocol
{
public:
    enum class Check : std::uint8_t
    {
        None,
        BeforeIntent, //!< it may take long, and a crash during it must leave no unknown outcome
        AfterIntent,
    };

    [[nodiscard]] static const SettlementProtocol &of(const Action &action);

    SettlementProtocol() = default;
    Q_DISABLE_COPY_MOVE(SettlementProtocol)
    virtual ~SettlementProtocol() = default;

    [[nodiscard]] virtual Check checkOf(const Action &action) const = 0;
    //! Concludes a claimed action whose dead letter is gone, or must not be settled.
    virtual QCoro::Task<> check(Action *action) const = 0;
    //! check() is repeated right before the request.
    [[nodiscard]] virtual bool checkExpires() const { return false; }
    //! Settling destroys the original, so it waits until the journal has recorded the accepted copy.
    [[nodiscard]] virtual bool isDestructive() const { return true; }
};

} // namespace dlo
