// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/verdictcontroller.h"

#include "messages/names/namecache.h"
#include "payload/masking/displaymask.h"
#include "triage/history/redrivesummary.h"
#include "session/brokerkey.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/restoretexts.h"
#include "views/common/text/visibletext.h"
#include "views/messages/message/currentletter.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/message/verdictbanner.h"
#include "views/common/text/entrytexts.h"
#include "views/review/redrivecontroller.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
bool isSentRedrive(const Verdict &verdict)
{
    return verdict.outcome == Outcome::Done && verdict.action != RedriveAction::Remove && !isOfAll(verdict.action);
}

} // namespace

Banner::Kind bannerKindOf(const Verdict &verdict)
{
    // These need attention whatever the outcome.
    for (const auto warns : {VerdictCode::GoneMeanwhile, VerdictCode::GoneUnproven, VerdictCode::SentBefore}) {
        if (verdict.code == warns)
            return Banner::Kind::Warning;
    }
    switch (verdict.outcome) {
    case Outcome::Done:
        if (verdict.code == VerdictCode::Journal)
            return Banner::Kind::Warning;
        return isSentRedrive(verdict) ? Banner::Kind::Info : Banner::Kind::Success; // it may still fail again
    case Outcome::Gone:
    case Outcome::Duplicate:
        return Banner::Kind::Info;
    case Outcome::SentNotRemoved:
    case Outcome::Unknown:
        return Banner::Kind::Warning;
    case Outcome::Refused:
        return Banner::Kind::Error;
    case Outcome::Failed: // a resolved outcome is not an error
        return verdict.code == VerdictCode::SettledByHand || verdict.code == VerdictCode::StillThere
                || (verdict.code == VerdictCode::NotStored && !verdict.error)
            ? Banner::Kind::Info
            : Banner::Kind::Error;
    }
    return Banner::Kind::Error;
}

VerdictController::VerdictController(const CurrentLetter &current, const LetterActions &actions,
                                     RedriveController &flow, VerdictBanner &banner)
    : m_current(current)
    , m_actions(actions)
    , m_banner(banner)
    , m_showLetter(namedAction("actionShowThatLetter", tr("Sho&w message"), &banner))
    , m_undo(namedAction("actionUndoDelete", {}, &banner))
{
    setUpDelay(m_later, std::chrono::milliseconds(100), this, &VerdictController::readVerification);
    connect(m_showLetter, &QAction::triggered, this, [this] { Q_EMIT letterRequested(LetterKey(m_subject)); });
    connect(m_undo, &QAction::triggered, this, [this] { Q_EMIT undoRequested(LetterKey(m_subject)); });
    connect(&flow, &RedriveController::begun, this, [this] {
        m_lingering.reset();
        m_banner.dismiss();
    });
}

void VerdictController::add(const Verdict &verdict, const QString &connection)
{
    const bool sameConnection = connection == m_current.connection();
    const bool isCurrent = sameConnection && m_current.key() == verdict.letter;
    if (sameConnection && verdict.outcome == Outcome::Done) {
        m_handled.insert(verdict.letter);
        m_failures.remove(verdict.letter);
    } else if (sameConnection) {
        m_failures.insert(verdict.letter, verdict);
    }
    show(verdict, isCurrent ? Subject::Current : Subject::Other);
    m_lingering.reset();
    if (isCurrent && (verdict.outcome == Outcome::Done || verdict.letterGone))
        m_lingering = verdict;
}

void VerdictController::showForCurrent()
{
    const auto &key = m_current.key();
    if (key && m_failures.contains(*key))
        show(m_failures.value(*key), Subject::Current);
    else if (const auto previous = std::exchange(m_lingering, std::nullopt); !previous)
        m_banner.dismiss();
    else if (key && key != previous->letter && !m_banner.isHidden())
        show(*previous, Subject::Previous);
}

void VerdictController::clear()
{
    m_failures.clear();
    m_lingering.reset();
    m_banner.dismiss();
}

void VerdictController::show(const Verdict &verdict, Subject subject)
{
    m_subject = verdict.letter;
    const QString name = nameOf(verdict.letter);
    Verdict named = verdict;
    m_named.reset();
    if (!name.isEmpty()) {
        named.name = name;
        m_named.emplace(verdict, subject);
        connect(&m_current.session()->names(), &NameCache::invalidated, this, &VerdictController::updateName,
                Qt::UniqueConnection);
    }
    auto message = sentences::ofVerdict(verdict);
    if (subject == Subject::Previous)
        message.what
            = tr("Previous message (%1): %2", "which dead letter, and what happened to it")
                  .arg(name.isEmpty() ? entrytexts::letterInShort(verdict.letter) : visible(name), message.what);
    else if (subject == Subject::Other)
        message.what = tr("Another message (%1): %2", "which dead letter, and what happened to it")
                           .arg(entrytexts::letterName(verdict.letter, verdict.name, name), message.what);
    if (const auto summary = sentences::summaryOf(named); summary.isEmpty())
        m_banner.showFull(bannerKindOf(verdict), message, actionFor(verdict, subject));
    else
        m_banner.showSummary(summary, message, actionFor(verdict, subject));
    m_showsRedrive = isSentRedrive(verdict) && m_handled.contains(verdict.letter) && m_current.session();
    if (!m_showsRedrive)
        return;
    connect(&m_current.session()->journal(), &Journal::changed, this, &VerdictController::readVerificationSoon,
            Qt::UniqueConnection);
    readVerification();
}

QString VerdictController::nameOf(const LetterKey &letter) const
{
    return m_current.session() ? m_current.session()->names().recentLabel(letter) : QString();
}

//! The value in the banner may be masked now.
void VerdictController::updateName()
{
    if (!m_named || m_banner.isHidden() || DisplayMask::active().isEmpty())
        return;
    const auto shown = std::exchange(m_named, std::nullopt);
    show(shown->first, shown->second);
}

void VerdictController::readVerificationSoon()
{
    if (!m_later.isActive())
        m_later.start();
}

QCoro::Task<> VerdictController::readVerification()
{
    Session *session = m_current.session();
    if (!m_showsRedrive || !session || m_banner.isHidden())
        co_return;
    const QPointer self(this);
    const LetterKey subject = m_subject;
    const auto summary = co_await redrivesummary::latestOfLetter(&session->journal(), session->broker(), subject);
    const auto verdict = summary.value_or(std::nullopt).and_then(&RedriveSummary::verdict);
    if (self && verdict && m_showsRedrive && subject == m_subject)
        m_banner.showVerification(*verdict);
}

QAction *VerdictController::actionFor(const Verdict &verdict, Subject subject) const
{
    if (verdict.outcome == Outcome::Unknown || verdict.outcome == Outcome::SentNotRemoved)
        return subject == Subject::Current ? m_actions.resolve() : m_actions.unfinished();
    auto *session = m_current.session();
    if (verdict.outcome == Outcome::Done && verdict.action == RedriveAction::Remove && session
        && wasHandled(verdict.letter)) {
        m_undo->setText(
            restoretexts::undoButton(restoreMethodOf(session->broker(), verdict.letter) != RestoreMethod::None));
        return m_undo;
    }
    const bool isListed = session && session->letters().rowOf(verdict.letter) >= 0;
    return subject != Subject::Current && isListed ? m_showLetter : nullptr;
}

} // namespace dlo
