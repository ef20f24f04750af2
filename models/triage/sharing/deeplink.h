// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

#include <QCoreApplication>

#include <expected>
#include <vector>

namespace dlo {

/*! A dlo:// link (docs/reference/file-formats.md). It names a broker and what to show there. It has no credential, and
   is only ever matched against saved connections. All members are untrusted plain text. A value; any thread. */
struct DeepLink
{
    Q_DECLARE_TR_FUNCTIONS(DeepLink)
public:
    static constexpr qsizetype longest = 16'000; //!< characters

    QString kind = {}; //!< BrokerDescriptor::id()
    QString address = {}; //!< BrokerDescriptor::addressKey()
    QString scope = {}; //!< BrokerDescriptor::scopeKey()
    QString account = {}; //!< or the ID of a cluster
    QString name = {}; //!< of the sender's connection
    QString queue = {};
    QString group = {};
    QString message = {}; //!< DeadLetter::rowId
    QString cause = {}; //!< a versioned key, or a signature
    QString filter = {};

    [[nodiscard]] static DeepLink to(const ConnectionProfile &profile);
    //! Whether \a text has a link, also in brackets or a sentence. One in quotes does not count.
    [[nodiscard]] static bool isIn(const QString &text);
    //! The first link in \a text. The error is a sentence.
    [[nodiscard]] static std::expected<DeepLink, QString> parse(const QString &text);

    [[nodiscard]] QString toString() const;
    //! The cause and the filter, in the filter syntax. Empty: it has neither.
    [[nodiscard]] QString filterLine() const;
    //! The connections that match best. With more than one, the user has to choose.
    [[nodiscard]] std::vector<ConnectionProfile> connections(const std::vector<ConnectionProfile> &saved) const;

    bool operator==(const DeepLink &) const = default;
};

} // namespace dlo
