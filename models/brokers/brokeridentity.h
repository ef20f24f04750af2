// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QStringList>

#include <cstdint>

namespace dlo {

/*! What a broker reports about itself that tells it from other brokers, at any address. A broker without an ID is
    recognised by its name and its members. Parts that the user may not read are empty. A value; any thread. */
struct BrokerIdentity
{
    enum class Match : std::uint8_t
    {
        Same,
        Different,
        Unknown, //!< the two have no part in common that could be compared
    };

    QString id = {}; //!< of a cluster or an account. If both sides have one, it alone decides.
    QString name = {}; //!< given by an operator
    //! Nodes or queue IDs, the most lasting first. One in common is enough. A single empty string says that the broker
    //! has none: it differs from every broker that has some, but toString() has nothing to store.
    QStringList members = {};
    //! The node that answered, as "name@host", where the members cannot be read. Only contradicts() uses it.
    QString node = {};

    //! Any text is valid. One that toString() did not compose is an ID.
    [[nodiscard]] static BrokerIdentity fromString(const QString &stored);
    //! As connections, plans and the journal store it, with only the first few members.
    [[nodiscard]] QString toString() const;
    //! Short, for display.
    [[nodiscard]] QString label() const;
    [[nodiscard]] bool isEmpty() const { return id.isEmpty() && name.isEmpty() && members.isEmpty(); }
    //! Host names may include more or less of their domain.
    [[nodiscard]] bool hasNode(const QString &nodeName) const;
    [[nodiscard]] Match compare(const BrokerIdentity &other) const;
    //! What was planned or recorded for the broker \a stored must not be applied to this one.
    [[nodiscard]] bool contradicts(const QString &stored) const;

    bool operator==(const BrokerIdentity &) const = default;
};

//! Rejected "other-cluster"; serverText has the two labels, one per line.
[[nodiscard]] Error otherClusterError(const BrokerIdentity &expected, const BrokerIdentity &actual);

} // namespace dlo
