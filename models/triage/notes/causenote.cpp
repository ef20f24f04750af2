// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/causenote.h"

#include "payload/fields/maskmarker.h"
#include "messages/groups/maskedgroups.h"

#include <QJsonObject>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<QUrl> CauseNote::ticketUrl() const
{
    const QUrl url(ticket, QUrl::StrictMode);
    const bool isWeb = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    // In "https://jira.example.com@elsewhere.example", the part that looks like the host is a user name.
    return url.isValid() && isWeb && !url.host().isEmpty() && url.userInfo().isEmpty() ? std::optional(url)
                                                                                       : std::nullopt;
}

CauseNote CauseNote::mergedWith(CauseNote theirs) const
{
    for (const auto part : {&CauseNote::text, &CauseNote::owner, &CauseNote::ticket, &CauseNote::tag}) {
        const bool isOursMasked = (theirs.*part).contains(maskmarker::text)
            && (this->*part).contains(QRegularExpression(maskedCausePattern(theirs.*part)));
        if (isOursMasked)
            theirs.*part = this->*part;
    }
    const CauseNote given = theirs;
    if (text.contains(theirs.text))
        theirs.text = text;
    else if (!theirs.text.contains(text))
        theirs.text = QString(text + u" · "_s + theirs.text).left(longestText);
    for (const auto part : {&CauseNote::owner, &CauseNote::ticket, &CauseNote::tag}) {
        if ((theirs.*part).isEmpty())
            theirs.*part = this->*part;
    }
    const bool hasUntiedPart = std::exchange(theirs.isUntied, false) || isUntied;
    theirs.isUntied = hasUntiedPart && theirs != *this && theirs != given; // unless a tied note says it all
    return theirs;
}

CauseNote CauseNote::fromJson(const QJsonObject &object)
{
    return {.text = object["note"_L1].toString().left(longestText),
            .owner = object["owner"_L1].toString().left(longestOwner),
            .ticket = object["ticket"_L1].toString().left(longestTicket),
            .isUntied = object["untied"_L1].toBool(),
            .tag = object["tag"_L1].toString().left(longestOwner)};
}

QJsonObject CauseNote::toJson() const
{
    return {{"note"_L1, text.left(longestText)},
            {"owner"_L1, owner.left(longestOwner)},
            {"ticket"_L1, ticket.left(longestTicket)},
            {"untied"_L1, isUntied},
            {"tag"_L1, tag}};
}

} // namespace dlo
