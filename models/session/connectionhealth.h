// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QObject>

namespace dlo {

class Session;

/*! The current error of a connection, and whether its broker answers. It retries failed readings once
    the broker is back. GUI thread. */
class ConnectionHealth final : public QObject
{
    Q_OBJECT
public:
    explicit ConnectionHealth(Session &session);

    [[nodiscard]] const std::optional<Error> &error() const { return m_error; } //!< of connecting or refreshing
    [[nodiscard]] bool isUnreachable() const { return m_unreachable; }
    //! When isUnreachable() last changed, by the depth sampler's clock; 0: not since the connection was opened.
    [[nodiscard]] EpochMs reachChangedAt() const { return m_reachChangedAt; }

    void reset(); //!< the broker is released
    void setError(std::optional<Error> error) { m_error = std::move(error); } //!< of connecting; emits nothing

    void noteError(const Error &error); //!< of any call
    void noteSuccess();

Q_SIGNALS:
    void changed();
    void credentialNeeded();

private:
    void onCatalogue(const std::optional<Error> &failure);
    void onSampled();

    Session &m_session;
    std::optional<Error> m_error;
    EpochMs m_reachChangedAt = 0;
    bool m_unreachable = false;
    bool m_credentialAsked = false;
    bool m_errorOfCall = false; //!< m_error is the 401 of a single call, until a later one succeeds
};

} // namespace dlo
