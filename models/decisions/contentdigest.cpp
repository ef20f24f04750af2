// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "decisions/contentdigest.h"

#include "brokers/failures/failurerules.h"
#include "diagnosis/cause/eventtype.h"
#include "diagnosis/cause/payloadstrings.h"
#include "diagnosis/fieldrole.h"
#include "diagnosis/readablepayload.h"
#include "repair/fixtrial.h"

#include <QCryptographicHash>

#include <algorithm>
#include <array>
#include <set>

namespace dlo {

namespace {

QString shortDigestOf(const QByteArray &text)
{
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex().first(8));
}

//! Without an event type, the names of the members and the name of a job have to tell messages apart.
std::set<QByteArray> kindMarkersIn(QByteArrayView json, bool hasEventType)
{
    static constexpr std::array<QByteArrayView, 6> jobNames{"name", "displayName", "topic", "job", "task", "class"};
    std::set<QByteArray> markers;
    forEachPayloadString(json, [&](const PayloadString &each) {
        const bool isUntypedRoot = !hasEventType && each.depth == 1;
        if (each.isName && isUntypedRoot)
            markers.insert(each.text.toByteArray());
        const bool namesKind = fieldrole::isEventTypeName(each.member)
            || (isUntypedRoot && std::ranges::contains(jobNames, each.member));
        if (!each.isName && each.depth <= 2 && namesKind && looksLikeEventType(each.text))
            markers.insert(each.member.toByteArray() + '=' + each.text.toByteArray());
    });
    return markers;
}

QByteArray kindMarkersOf(const LetterEntry &entry, const MessageDecoder &decoder)
{
    const QString type = eventTypeOf(entry, decoder);
    QByteArrayList markers{type.toUtf8(), entry.failedGroup().toUtf8()};
    const Failure failure
        = decoder.settings()
              .failures.value_or(FailureRules())
              .read(entry.headers(), entry.payload() ? QByteArrayView(*entry.payload()) : QByteArrayView());
    QStringList routingKeys = failure.history.empty() ? QStringList() : failure.history.back().routingKeys;
    if (failure.route)
        routingKeys += failure.route->routingKey;
    for (const QString &key : std::as_const(routingKeys)) {
        if (looksLikeEventType(key.toUtf8()))
            markers += key.toUtf8();
    }
    if (const auto payload = entry.payload() ? readPayload(entry.letter(), decoder) : std::nullopt)
        std::ranges::copy(kindMarkersIn(payload->text, !type.isEmpty()), std::back_inserter(markers));
    return markers.join('\n');
}

//! Empty if the new value is computed from the old one.
QByteArray overwrittenValueOf(const LetterEntry &letter, const Change &fix, const RepublishRules &rules)
{
    const FixExample example = exampleOf(fix, letter.letter(), rules).value_or(FixExample());
    const QString written
        = example.after.startsWith(u'"') ? example.after.mid(1, example.after.size() - 2) : example.after;
    return fix.constants().contains(written.toUtf8()) ? example.before.toUtf8() : QByteArray();
}

} // namespace

QString contentDigest(const LetterEntry &letter, const PlanHead &head, const RepublishRules &rules)
{
    if (head.action == RedriveAction::Remove)
        return shortDigestOf(kindMarkersOf(letter, rules.decoder()));
    return head.change.constants().isEmpty() ? QString()
                                             : shortDigestOf(overwrittenValueOf(letter, head.change, rules));
}

} // namespace dlo
