// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/causenote.h"

#include <QJsonObject>
#include <QJsonArray>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QLatin1StringView storedName(CauseStatus status)
{
    switch (status) {
    case CauseStatus::Investigating:
        return "investigating"_L1;
    case CauseStatus::FixReady:
        return "fix-ready"_L1;
    case CauseStatus::Resolved:
        return "resolved"_L1;
    case CauseStatus::WontFix:
        return "wont-fix"_L1;
    case CauseStatus::None:
        break;
    }
    return "none"_L1;
}

std::optional<CauseStatus> causeStatusNamed(QStringView name)
{
    const auto found
        = std::ranges::find_if(causeStatuses, [name](CauseStatus each) { return name == storedName(each); });
    return found == causeStatuses.end() ? std::nullopt : std::optional(*found);
}

std::optional<QUrl> CauseNote::ticketUrl() const
{
    const QUrl url(ticket, QUrl::StrictMode);
    const bool isWeb = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    // In "https://jira.example.com@elsewhere.example", the part that looks like the host is a user name.
    return url.isValid() && isWeb && !url.host().isEmpty() && url.userInfo().isEmpty() ? std::optional(url)
                                                                                       : std::nullopt;
}

CauseNote CauseNote::withoutDecisions() const
{
    CauseNote note = *this;
    note.decisions.clear();
    return note;
}

CauseNote CauseNote::fromJson(const QJsonObject &object)
{
    CauseNote note{.text = object["note"_L1].toString().left(longestText),
                   .status = causeStatusNamed(object["status"_L1].toString()).value_or(CauseStatus::None),
                   .owner = object["owner"_L1].toString().left(longestOwner),
                   .ticket = object["ticket"_L1].toString().left(longestTicket),
                   .isUntied = object["untied"_L1].toBool()};
    if (const qint64 time = object["resolvedAtMs"_L1].toInteger(); time > 0 && note.status == CauseStatus::Resolved)
        note.resolvedAt = time;
    for (const auto &decision : object["decisions"_L1].toArray())
        note.decisions.push_back(Decision::fromJson(decision.toObject()));
    return note;
}

void CauseNote::writeTo(QJsonObject &object) const
{
    const auto put = [&object](QLatin1StringView name, const QString &value) {
        if (value.isEmpty())
            object.remove(name);
        else
            object.insert(name, value);
    };
    put("note"_L1, text.left(longestText));
    put("owner"_L1, owner.left(longestOwner));
    put("ticket"_L1, ticket.left(longestTicket));
    if (isUntied)
        object.insert("untied"_L1, true);
    else
        object.remove("untied"_L1);
    if (resolvedAt)
        object.insert("resolvedAtMs"_L1, *resolvedAt);
    else
        object.remove("resolvedAtMs"_L1);
    QJsonArray decided;
    std::ranges::transform(decisions, std::back_inserter(decided), &Decision::toJson);
    if (decided.isEmpty())
        object.remove("decisions"_L1);
    else
        object.insert("decisions"_L1, decided);
    if (status != CauseStatus::None)
        object.insert("status"_L1, storedName(status));
    else if (causeStatusNamed(object.value("status"_L1).toString()))
        object.remove("status"_L1);
}

QJsonObject CauseNote::toJson() const
{
    QJsonObject object;
    writeTo(object);
    return object;
}

} // namespace dlo
