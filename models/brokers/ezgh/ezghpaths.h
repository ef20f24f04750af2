// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghroutes.h"

#include <QUrl>

#include <optional>
#include <utility>
#include <vector>

namespace dlo::ezgh {

//! Parameters of a query string, not encoded.
using Query = std::vector<std::pair<QByteArray, QString>>;

//! Ids that a path may need.
struct Ids
{
    QString queue = {};
    QString redrive = {};
    QString receipt = {};
};

/*! Builds addresses behind a base that a person entered: the API's page calls it $BASE and shows neither host nor
   prefix (brokers-http.md 1.1). Ids are percent-encoded, and what QUrl or a proxy would make something else of gives
   none. */
class Paths
{
public:
    Paths() = default;
    explicit Paths(QUrl base);

    //! Empty: with these ids the address would mean something else.
    [[nodiscard]] std::optional<QUrl> to(const Route &route, const Ids &ids = {}, const Query &query = {}) const;
    //! The id in a queue's URL, BASE/queues/ID. Nothing: \a url is not of that form under this base.
    [[nodiscard]] std::optional<QString> queueIdOf(const QUrl &url) const;

private:
    QUrl m_base;
};

} // namespace dlo::ezgh
