// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "brokers/credential.h"
#include "base/core/httpclient.h"

#include <QMap>
#include <QUrl>

#include <memory>

namespace dlo {

class Broker;
class BrokerDescriptor;
class HandledMarks;
class RescueLog;

//! What is needed to reach a broker. A value.
struct BrokerEndpoint
{
    QString kind = {}; //!< BrokerDescriptor::id()
    QUrl url = {}; //!< scheme, host, port, and a path prefix when behind one
    TlsOptions tls = {};
    Credential credential = {};
    QMap<QString, QString> options = {}; //!< see BrokerDescriptor::options()
    std::shared_ptr<HandledMarks> marks = {}; //!< for Settlement::MarkHandled
    std::shared_ptr<RescueLog> rescues = {}; //!< for brokers whose reads can destroy a message
};

using BrokerDescriptors = QList<const BrokerDescriptor *>;

//! In the order in which they are offered.
[[nodiscard]] const BrokerDescriptors &brokerDescriptors();
//! The general ones, then those of each broker.
[[nodiscard]] std::vector<const FindingType *> findingTypes();
//! \a group, or translated words if it is empty or a broker's reserved name.
[[nodiscard]] QString groupDisplayName(const QString &group);
//! The broker of a connection that names none.
[[nodiscard]] const BrokerDescriptor &defaultDescriptor();
[[nodiscard]] QString defaultBrokerKind();
//! defaultDescriptor() for an unknown kind, such as a newer version's. makeBroker() refuses those.
[[nodiscard]] const BrokerDescriptor &descriptorFor(const QString &kind);
//! The broker that a typed address points to by its scheme or, without one, its form or port. Else the default.
[[nodiscard]] const BrokerDescriptor &descriptorForAddress(const QString &typed);
//! Error Rejected ("unknown-kind", "bad-url", "bad-option", "bad-proxy") or Tls ("tls-file") when it cannot be made.
[[nodiscard]] Result<std::unique_ptr<Broker>> makeBroker(const BrokerEndpoint &endpoint);

} // namespace dlo
