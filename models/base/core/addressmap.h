// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QUrl>

#include <expected>
#include <map>

namespace dlo {

//! The entry of a connection's options that holds its AddressMap.
inline constexpr QLatin1StringView addressMapOption("addressMap");

struct HostPort
{
    QString host = {}; //!< ASCII in lower case, without brackets
    quint16 port = 0;

    [[nodiscard]] static HostPort of(const QString &host, quint16 port);
    //! Of an http or https URL.
    [[nodiscard]] static HostPort of(const QUrl &url);
    [[nodiscard]] QString toString() const;
    bool operator==(const HostPort &) const = default;
};

//! Where to connect in place of a server's real address, such as a forwarded port. A value; any thread.
class AddressMap
{
public:
    //! "host:port=host:port" entries, separated by commas or white space. The error is a sentence.
    [[nodiscard]] static std::expected<AddressMap, QString> parse(const QString &text);
    //! The error of parse(). Empty: none.
    [[nodiscard]] static QString problem(const QString &text);

    [[nodiscard]] bool contains(const HostPort &server) const { return m_targets.contains(server.toString()); }
    [[nodiscard]] bool hasTarget(const HostPort &target) const;
    //! \a server itself if it has no entry. A target is not mapped again.
    [[nodiscard]] HostPort target(const HostPort &server) const;
    [[nodiscard]] QUrl target(QUrl url) const;
    //! \a server is mapped to a port of this computer, or to itself.
    [[nodiscard]] bool bypassesProxy(const HostPort &server) const;
    //! For error texts: \a server, with its target if that differs.
    [[nodiscard]] QString describe(const HostPort &server) const;

private:
    std::map<QString, HostPort> m_targets;
};

//! Adds the \a entries that may cure \a error as the last line of its serverText, in the form that --option takes.
void suggestMapping(Error &error, const QStringList &entries);
//! Removes that line again, and returns its entries. Empty: there is none.
[[nodiscard]] QString takeSuggestedMapping(Error &error);

} // namespace dlo
