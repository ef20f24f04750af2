// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/findtexts.h"

#include "views/common/text/fatetexts.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QLocale>

#include <ranges>
#include <span>

using namespace Qt::StringLiterals;

namespace dlo::findtexts {

//! The translation context of this namespace.
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

namespace {

using plantexts::number;

QString oneLine(const QString &text)
{
    constexpr qsizetype maxLength = 500;
    return visible(text.left(maxLength).simplified());
}

QString place(const QString &connection, const QString &queue)
{
    return visible(connection.isEmpty() || queue.isEmpty() ? QString(connection + queue)
                                                           : u"%1 › %2"_s.arg(connection, queue));
}

//! "in 30 DLQs" or "in 27 of 30 DLQs".
QString extent(const FindCoverage &coverage)
{
    const bool isTotalUnknown = std::ranges::any_of(coverage.gaps, [](const FindGap &gap) {
        return !gap.connection.isEmpty() && gap.queue.isEmpty() && !gap.isNote();
    });
    if (coverage.searchedDlqs == coverage.dlqs || isTotalUnknown)
        return Tr::tr("in %Ln DLQ(s)", nullptr, int(coverage.searchedDlqs));
    return Tr::tr("in %1 of %Ln DLQ(s)", nullptr, int(coverage.dlqs)).arg(number(coverage.searchedDlqs));
}

QString redrivenState(const FindRow &row)
{
    const auto verification = row.hit()->action ? row.hit()->action->verification : std::nullopt;
    if (verification == Verification::State::Held)
        return Tr::tr("Redriven, held");
    return row.hasFailedAgain() ? Tr::tr("Redriven, failed again") : Tr::tr("Redriven");
}

QString messageState(const FindRow &row)
{
    if (row.isOutcomeUnknown())
        return row.isInProgress() ? Tr::tr("In progress") : Tr::tr("Outcome unknown");
    switch (row.state()) {
    case FindState::Open:
        return row.hasFailedAgain() ? Tr::tr("Open, failed again") : Tr::tr("Open");
    case FindState::Redriven:
        return redrivenState(row);
    case FindState::Deleted:
        return Tr::tr("Deleted");
    case FindState::NotFound:
        break;
    }
    return Tr::tr("Not found");
}

QStringList actionParts(const FindHit &hit)
{
    const FindAction &action = *hit.action;
    const QString fix = oneLine(action.fix);
    QStringList parts;
    if (action.isUndone)
        parts += action.fate == LetterFate::Deleted ? Tr::tr("Deleted, but in the DLQ again")
                                                    : Tr::tr("Redriven, but in the DLQ again");
    else if (action.fate && !action.isOutcomeUnknown)
        parts += fatetexts::note(*action.fate);
    if (!action.reason.isEmpty())
        parts += Tr::tr("“%1”").arg(oneLine(action.reason));
    if (action.run == 0)
        parts += fix;
    else if (!fix.isEmpty())
        parts += Tr::tr("Run %1: %2").arg(QString::number(action.run), fix);
    else if (action.reason.isEmpty())
        parts += Tr::tr("Run %1").arg(action.run);
    parts.removeAll(QString());
    if (!action.who.isEmpty() && (action.entry == 0 || parts.isEmpty() || !action.computer.isEmpty()))
        parts += Tr::tr("By %1").arg(oneLine(action.who));
    if (action.verification == Verification::State::CannotTell)
        parts += Tr::tr("cannot tell whether it held");
    if (hit.state == FindState::Deleted && !action.isOutcomeUnknown) {
        if (!action.computer.isEmpty())
            parts += Tr::tr("in the trash on %1", "a computer").arg(oneLine(action.computer));
        else if (action.isInTrash)
            parts += Tr::tr("in the trash");
    }
    return parts;
}

QString connectionNames(std::span<const FindGap> gaps)
{
    constexpr qsizetype maxNames = 3;
    QStringList names;
    for (const FindGap &gap : gaps)
        names += gap.connection.isEmpty() ? Tr::tr("The history") : visible(gap.connectionName);
    names.removeDuplicates();
    if (names.size() > maxNames)
        return Tr::tr("%1 and %2 more").arg(names.first(maxNames).join(u", "), number(names.size() - maxNames));
    return names.join(u", ");
}

QString because(FindGap::Reason reason)
{
    using enum FindGap::Reason;
    switch (reason) {
    case CountsAsDelivery:
        return Tr::tr("because reading counts as a delivery");
    case Audited:
        return Tr::tr("because each read is audited");
    case NotConnected:
        return Tr::tr("because there is no connection");
    case NeedsSignIn:
        return Tr::tr("because a sign-in is needed");
    case Denied:
        return Tr::tr("because access was denied");
    case Cancelled:
        return Tr::tr("because the search was cancelled");
    case ReadRisk:
        return Tr::tr("because reading could lose or move messages");
    default:
        return Tr::tr("because a request failed");
    }
}

//! \a gaps have one reason, and are either all DLQs or all whole connections.
QString sentenceOf(std::span<const FindGap> gaps)
{
    using enum FindGap::Reason;
    const QString names = connectionNames(gaps);
    const int count = int(gaps.size());
    qint64 sum = 0;
    for (const FindGap &gap : gaps)
        sum += gap.messages;
    const int messages = int(std::min<qint64>(sum, std::numeric_limits<int>::max()));
    switch (const FindGap::Reason reason = gaps.front().reason) {
    case PossibleDlq:
        return Tr::tr("%Ln possible DLQ(s) on %1 were not searched. Mark each as a DLQ or as a live queue.", nullptr,
                      count)
            .arg(names);
    case Unseen:
        return Tr::tr("About %Ln message(s) on %1 could not be seen.", nullptr, messages).arg(names);
    case Unreadable:
        return Tr::tr("%Ln message(s) on %1 could not be read.", nullptr, messages).arg(names);
    case Undecodable:
        return Tr::tr("%Ln message(s) on %1 could not be decoded, decrypted or tested.", nullptr, messages).arg(names);
    case TooManyMatches:
        return Tr::tr("Too many messages match, so some are left out. Use a more specific search.");
    case HistoryFailed:
        return Tr::tr("The history could not be searched.");
    case HistoryLocked:
        return Tr::tr("%Ln encrypted message(s) in the history were not searched, because the keychain is locked or "
                      "lacks their key.",
                      nullptr, messages);
    case RetryQueue:
        return Tr::tr("%Ln message(s) in retry queues on %1 were not searched.", nullptr, messages).arg(names);
    case QueuesNotListed:
        return Tr::tr("Queues cannot be listed on %1, so only the DLQs that you have entered were searched.")
            .arg(names);
    case BulkActions:
        return Tr::tr("Messages that left through a server-side redrive or the broker's own purge are not in the "
                      "history, and were not searched.");
    case HistoryWithoutPayloads:
        return Tr::tr("The history has no readable payload for %Ln message(s).", nullptr, messages);
    default:
        if (gaps.front().queue.isEmpty())
            return (count == 1 ? Tr::tr("%1 was not searched, %2.") : Tr::tr("%1 were not searched, %2."))
                .arg(names, because(reason));
        return Tr::tr("%Ln DLQ(s) on %1 were not searched, %2.", nullptr, count).arg(names, because(reason));
    }
}

QString detailOf(const FindGap &gap)
{
    QStringList parts{place(gap.connectionName, gap.queue)};
    if (gap.error) {
        const sentences::Message message = sentences::ofError(*gap.error);
        const bool needsRemedy = gap.error->deliveriesLeft && !gap.needsRenewal();
        parts += oneLine(message.what) + (needsRemedy ? u' ' + message.next : QString());
    } else if (gap.reason == FindGap::Reason::Unseen) {
        parts += sentences::ofUnseen(gap.unseenReason);
    }
    parts.removeAll(QString());
    return parts.join(u": ");
}

} // namespace

QString fieldName(const QString &path)
{
    if (path.endsWith(u':'))
        return visible(path.chopped(1));
    return visible(path.startsWith(u'/') ? path.mid(1).replace(u'/', u'.') : path);
}

QString title(const FindQuery &query, const FindResults &results)
{
    const int count = int(query.values().size());
    if (!query.isList())
        return oneLine(query.values().value(0));
    if (results.field.isEmpty())
        return Tr::tr("%Ln value(s)", nullptr, count);
    return Tr::tr("%Ln value(s) of %1", nullptr, count).arg(fieldName(results.field));
}

QString summary(const FindResults &results, const FindCoverage &coverage)
{
    if (results.rows.empty())
        return results.isPending ? Tr::tr("Searching…") : Tr::tr("Not found %1").arg(extent(coverage));
    QStringList parts;
    const auto add = [&parts](const QString &text, qsizetype count) {
        if (count > 0)
            parts += text.arg(number(count));
    };
    add(Tr::tr("%1 open"), results.count(FindState::Open));
    add(Tr::tr("%1 redriven"), results.count(FindState::Redriven));
    add(Tr::tr("%1 deleted"), results.count(FindState::Deleted));
    add(Tr::tr("%1 in progress"), results.inProgress);
    add(Tr::tr("%1 with unknown outcome"), results.unknownOutcomes);
    add(Tr::tr("%1 with only a near match"), results.nearRows);
    if (const qsizetype missing = results.count(FindState::NotFound) - results.nearRows; results.isPending)
        add(Tr::tr("%1 not found yet"), missing);
    else if (missing > 0)
        parts += Tr::tr("%1 not found %2").arg(number(missing), extent(coverage));
    if (const int partial = int(std::ssize(results.rows) - results.bestRows); !results.isList && partial > 0)
        parts += Tr::tr("including %Ln incidental match(es)", nullptr, partial);
    return parts.join(u" · ");
}

QString searchedHistory()
{
    return Tr::tr("this computer's history", "the object of “Searched … and %1”");
}

QString progress(const FindCoverage &coverage)
{
    const int messages = int(coverage.messages);
    if (coverage.isRunning && coverage.busyConnections.isEmpty())
        return Tr::tr("Searching…");
    if (coverage.isRunning)
        return Tr::tr("Searching %1… %Ln message(s) so far", nullptr, messages)
            .arg(visible(coverage.busyConnections.join(u", ")));
    if (!coverage.isHistorySearched)
        return Tr::tr("Searched %Ln message(s)", nullptr, messages);
    const QString searched = Tr::tr("Searched %Ln message(s) and %1", nullptr, messages).arg(searchedHistory());
    return coverage.colleagueActions > 0 ? Tr::tr("%1, and colleagues' actions by name and ID only").arg(searched)
                                         : searched;
}

QString state(const FindRow &row, bool isPending)
{
    if (row.isNear)
        return Tr::tr("Near match");
    const bool mayBeFound = isPending && row.state() == FindState::NotFound && !row.isOutcomeUnknown();
    return mayBeFound ? Tr::tr("Searching…") : messageState(row);
}

QString where(const FindRow &row)
{
    if (!row.hit())
        return {};
    const QString first = place(row.hit()->connectionName, row.hit()->key.queue);
    const auto alike = row.isNear
        ? std::ssize(row.nearMatches)
        : std::ranges::count(row.hits, row.state(), [](const auto &hit) { return hit->state; });
    return alike <= 1 ? first : Tr::tr("%1 and %2 more").arg(first, number(alike - 1));
}

QString why(const FindRow &row)
{
    const FindHit *hit = row.hit();
    if (!hit)
        return row.nearMatches.empty() ? QString() : Tr::tr("Near match in %1").arg(where(row.shown()));
    if (hit->state == FindState::Open && hit->isRepeatFailure && !hit->letter && !hit->action)
        return Tr::tr("Search again to see the new error");
    QStringList parts = hit->action ? actionParts(*hit) : QStringList();
    if (hit->state == FindState::Open && !hit->cause.isEmpty())
        parts.prepend(oneLine(hit->cause));
    if (row.isNear)
        parts.prepend(messageState(row));
    if (row.isNear || row.isInOtherField)
        parts.prepend(match(row));
    const auto open
        = std::ranges::find(row.nearMatches, FindState::Open, [](const NearMatch &each) { return each.hit->state; });
    if (!row.isNear && hit->state != FindState::Open && open != row.nearMatches.end())
        parts.prepend(Tr::tr("A near match is open in %1").arg(place(open->hit->connectionName, open->hit->key.queue)));
    return parts.join(u"; ");
}

QString match(const FindRow &row)
{
    QStringList parts{fieldName(row.match.field), oneLine(row.match.excerpt)};
    parts.removeAll(QString());
    return parts.join(u": ");
}

std::vector<GapText> gaps(const FindCoverage &coverage)
{
    const auto kindOf = [](const FindGap &gap) { return std::pair(gap.reason, gap.queue.isEmpty()); };
    const auto isSameKind = [&kindOf](const FindGap &a, const FindGap &b) { return kindOf(a) == kindOf(b); };
    std::vector<FindGap> sorted = coverage.gaps;
    std::ranges::stable_sort(sorted, {}, kindOf);
    std::vector<GapText> texts;
    for (const auto &group : sorted | std::views::chunk_by(isSameKind)) {
        GapText text{.gap = group.front(), .sentence = sentenceOf(group)};
        if (std::ranges::any_of(group, &FindGap::needsRenewal))
            text.sentence
                += u' ' + Tr::tr("Renewal prevents that: it replaces a message near its delivery limit with a copy.");
        std::ranges::transform(group, std::back_inserter(text.details), detailOf);
        text.details.removeAll(QString());
        texts.push_back(std::move(text));
    }
    return texts;
}

QString notSearched(const FindCoverage &coverage)
{
    QStringList all;
    if (coverage.isRunning)
        all += Tr::tr("The search has not finished.");
    for (const GapText &text : gaps(coverage))
        all += text.sentence;
    return all.join(u' ');
}

QStringList sideEffects(const FindCoverage &coverage)
{
    QStringList warnings;
    for (const FindCoverage::SideEffect &effect : coverage.sideEffects) {
        const RenewalReport &renewals = effect.report.renewals;
        QStringList parts;
        if (renewals.renewed > 0)
            parts += Tr::tr("Replaced %Ln message(s) near the delivery limit with a fresh copy.", nullptr,
                            int(renewals.renewed));
        if (renewals.error)
            parts += Tr::tr("Could not renew a message near the delivery limit. %1")
                         .arg(oneLine(sentences::ofError(*renewals.error).what));
        if (renewals.dropped > 0)
            parts += Tr::tr("The broker may have dropped %Ln message(s) at the delivery limit.", nullptr,
                            int(renewals.dropped));
        if (effect.report.moved > 0)
            parts += Tr::tr("%Ln message(s) left the queue during the read. Its redrive policy may have moved them.",
                            nullptr, int(effect.report.moved));
        if (renewals.saved > 0)
            parts += Tr::tr("Saved %Ln message(s) in the trash.", nullptr, int(renewals.saved));
        if (const Unreleased &hidden = effect.report.unreleased; hidden.count > 0)
            parts += Tr::tr("Could not release %Ln message(s), which others cannot see for up to %1 s.", nullptr,
                            int(hidden.count))
                         .arg(number(hidden.hiddenFor.count()));
        warnings += u"%1: %2"_s.arg(place(effect.connectionName, effect.queue), parts.join(u' '));
    }
    return warnings;
}

} // namespace dlo::findtexts
