// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QNetworkAccessManager>

#include <memory>

class QObject;

namespace dlo {

//! A manager that keeps no cookies, no cache and no credentials.
[[nodiscard]] std::unique_ptr<QNetworkAccessManager> makeAccessManager(const QNetworkProxy &proxy, QObject *parent);

//! Scheme, host and port.
[[nodiscard]] QUrl originOf(const QUrl &url);

//! True for localhost, its subdomains (RFC 6761, section 6.3) and the loopback addresses.
[[nodiscard]] bool isLoopback(const QString &host);

} // namespace dlo
