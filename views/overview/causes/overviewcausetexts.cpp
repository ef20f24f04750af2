// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/overviewcausetexts.h"

#include "messages/diagnosis/cause/causekey.h"
#include "payload/masking/displaymask.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo::overviewcausetexts {

namespace {
struct OverviewCauseTexts
{
    Q_DECLARE_TR_FUNCTIONS(OverviewCauseTexts)
};
} // namespace

QString title(const OverviewCause &cause)
{
    if (cause.parts.empty())
        return visible(causetexts::title(CauseKey::unversioned(cause.knownFix.value_or(SavedFix()).cause)));
    const auto isMasked = [](const CausePart &part) { return !DisplayMask::activeFor(part.profileId).isEmpty(); };
    const auto masked = std::ranges::find_if(cause.parts, isMasked);
    const CausePart &part = masked == cause.parts.end() ? cause.parts.front() : *masked;
    CauseKey key = CauseKey::parse(
        isMasked(part) ? DisplayMask::instance().maskedCause(part.profileId, part.queue, part.cause.text)
                       : part.cause.text);
    key.source.clear();
    if (part.share.reason == CauseShare::Reason::OtherType && !isMasked(part))
        key.eventType = part.share.eventTypes.value(0);
    return visible(causetexts::title(key.text()));
}

QString where(const std::vector<CausePart> &parts)
{
    QSet<std::pair<QString, QString>> queues;
    for (const CausePart &part : parts) {
        const QString source = CauseKey::parse(part.cause.text).source;
        queues.insert({part.profileId, source.isEmpty() ? part.queue : source});
    }
    return queues.size() == 1 ? visible(queues.begin()->second)
                              : OverviewCauseTexts::tr("%Ln queue(s)", nullptr, int(queues.size()));
}

QString place(const CausePart &part)
{
    const QString source = CauseKey::parse(part.cause.text).source;
    return visible(part.connectionName + u" › "_s + part.queue
                   + (source.isEmpty() ? QString() : u" (%1)"_s.arg(source)));
}

} // namespace dlo::overviewcausetexts
