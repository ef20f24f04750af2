// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/proxyrules.h"
#include "base/core/result.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QNetworkProxy>
#include <QObject>
#include <QUrl>

#include <vector>

namespace dlo {

/*! Chooses the proxy for each request of one HttpClient. The system's proxy is looked up on a worker and cached,
    because a PAC script or WPAD can take seconds. */
class ProxyResolver final : public QObject
{
public:
    using Receiver = std::function<void(const QNetworkProxy &)>;
    using Lookup = std::function<QList<QNetworkProxy>(const QNetworkProxyQuery &)>;

    //! \a lookup runs on a worker.
    explicit ProxyResolver(Lookup lookup = &QNetworkProxyFactory::systemProxyForQuery);

    //! Fails like ProxyRules::parse(), and then changes nothing.
    [[nodiscard]] Result<void> setOptions(const ProxyOptions &options);
    //! Calls \a receiver once, now or later, unless this object is destroyed first. NoProxy: connect directly.
    void resolve(const QUrl &url, Receiver receiver);

    [[nodiscard]] const AddressMap &addressMap() const { return m_rules.map; }

    void noteRejected(const QNetworkProxy &proxy) { m_rejected.note(proxy); }
    [[nodiscard]] bool isRejected(const QNetworkProxy &proxy) const { return m_rejected.matches(proxy); }

private:
    struct SystemProxy
    {
        QNetworkProxy proxy = {};
        QDeadlineTimer expiry = {};
        std::vector<Receiver> waiting = {};
    };

    void resolveSystem(const QUrl &origin, Receiver receiver);
    void deliver(const QUrl &origin, const QList<QNetworkProxy> &found);
    [[nodiscard]] Receiver addingPassword(Receiver receiver);

    Lookup m_lookup;
    ProxyRules m_rules;
    QHash<QUrl, SystemProxy> m_system;
    RejectedProxyLogin m_rejected;
};

} // namespace dlo
