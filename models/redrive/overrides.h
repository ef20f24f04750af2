// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSet>
#include <QString>

#include <optional>

namespace dlo {

//! The user's exceptions to the rule of PlanCheck, by the codes of findings. A value; any thread.
struct Overrides
{
    //! The one refusal that can be allowed: the message may have been sent already.
    static constexpr QLatin1StringView sentBefore{"sent-before"};

    QSet<QString> allowed = {}; //!< harms whose messages are sent anyway
    QSet<QString> skipped = {}; //!< findings whose messages are left out even if they are harmless or allowed

    //! Allows sentBefore, and the harms that a message causes because it was sent before.
    [[nodiscard]] static Overrides sendingAgain();
    //! "skip", "allow" or "force", as in `--side-effects`.
    [[nodiscard]] static std::optional<Overrides> ofSideEffects(QStringView word);

    [[nodiscard]] bool allows(const QString &code) const { return allowed.contains(code) && !skipped.contains(code); }
    [[nodiscard]] bool sendsAgain() const { return !allowed.isEmpty() && allows(sentBefore); }
    //! Where both name a code, \a later decides.
    void add(const Overrides &later);

    bool operator==(const Overrides &) const = default;
};

} // namespace dlo
