// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/fixes/fixcontroller.h"

#include "base/core/job.h"
#include "messages/exchange/letterline.h"
#include "payload/masking/displaymask.h"
#include "session/fileconnection.h"
#include "session/healthysamples.h"
#include "session/heldfixes.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/filebroker.h"
#include "views/common/dialogparts.h"
#include "views/common/windowactions.h"
#include "views/redrive/fixes/fixcard.h"
#include "views/messages/message/fixapplier.h"
#include "views/messages/message/letterpane.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/review/send/reviewdialog.h"
#include "views/review/send/unlockdialog.h"
#include "views/common/text/sentences.h"
#include "triage/notes/decisionstore.h"
#include "views/messages/message/draftcontroller.h"

#include <QAction>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isSameEdit(const std::optional<MessageEdit> &one, const std::optional<MessageEdit> &other)
{
    if (!one || !other)
        return !one && !other;
    return one->letter.key() == other->letter.key() && one->payload == other->payload && one->headers == other->headers;
}

//! Also if the editor's text is invalid or still being typed. False while \a pane shows another message.
bool hasChangedSince(const MessageEdit &earlier, const LetterPane &pane)
{
    const auto shown = pane.letter();
    if (!shown || shown->key() != earlier.letter.key())
        return false;
    const auto now = pane.edit();
    return !now || now->payload.edited != earlier.payload.edited || now->headers != earlier.headers;
}

//! Also while a complete list is being refreshed.
bool isListComplete(const LetterLoader &loader)
{
    const bool isRefreshing
        = loader.state() == LetterLoader::State::Loading && loader.readAt() > 0 && loader.query().range.isDefault();
    return loader.tellsAll() || (isRefreshing && loader.unreadable() == 0 && loader.unseen().value_or(0) == 0);
}

} // namespace

FixController::FixController(const FixActions &actions, Workspace &workspace, LetterPane &pane,
                             BulkRedriveController &many, DecisionStore &saved, QWidget *window)
    : SessionController(window)
    , m_pane(&pane)
    , m_many(many)
    , m_window(window)
    , m_actions(actions)
    , m_card(new FixCard(m_actions, &pane))
    , m_saved(saved)
{
    connectActions();
    pane.setOffer(m_card);
    setUpDelay(m_searchSoon, std::chrono::milliseconds(250), this, [this] {
        if (m_search.isRunning()) // a growing list must not keep cancelling it
            m_searchSoon.start();
        else
            search();
    });
    connect(m_card, &FixCard::answered, this, &FixController::answer);
    connect(m_card, &FixCard::leftoverRequested, this, [this] {
        if (m_offer && m_offer->leftovers.first)
            Q_EMIT messageRequested(m_offer->leftovers.first.key());
    });
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &FixController::showOffer);
    connect(&pane, &LetterPane::editChanged, this, &FixController::onEditChanged);
    connect(&pane, &LetterPane::editSent, this, &FixController::onEditSent);
    connect(&many, &BulkRedriveController::runStarted, this,
            [this] { m_editInRun.reset(); }); // a later run sends something else
    connect(&m_saved, &DecisionStore::changed, this, &FixController::search);
    follow(workspace);
    showOffer();
}

void FixController::connectActions()
{
    connect(m_actions.review, &QAction::triggered, this, &FixController::apply);
    connect(m_actions.lookUp, &QAction::triggered, this, &FixController::apply);
    connect(m_actions.applyHere, &QAction::triggered, this, &FixController::applyHere);
    connect(m_actions.choose, &QAction::triggered, this, &FixController::choose);
    connect(m_actions.dismiss, &QAction::triggered, this, [this] {
        if (m_offer)
            dismiss(*m_offer, m_offerSources);
    });
}

void FixController::sessionChanged()
{
    m_editInRun.reset();
    m_latestEdit.reset();
    m_editOfFix.reset();
    forgetOffers();
    if (!m_session)
        return;
    connect(m_session, &Session::permissionsChanged, this, &FixController::showOffer);
    connect(&m_session->healthySamples(), &HealthySamples::changed, this, &FixController::search, Qt::UniqueConnection);
    connect(&m_session->heldFixes(), &HeldFixes::changed, this, &FixController::search, Qt::UniqueConnection);
    connect(m_session, &Session::acted, this, &FixController::onActed);
    connect(&m_session->loader(), &LetterLoader::changed, this, &FixController::onListChanged);
    connect(&m_session->letters(), &LetterTableModel::totalChanged, this, &FixController::onListChanged);
    onListChanged();
}

void FixController::forgetOffers()
{
    m_search.cancel();
    m_sent.reset();
    m_dismissedEdit.reset();
    m_dismissedNames.clear();
    m_dismissedFixes.clear();
    m_answer.reset();
    m_count.cancel();
    m_offer.reset();
    m_offerSources = {};
    m_reviewWanted.reset();
    showOffer();
}

void FixController::onListChanged()
{
    if (!m_session)
        return;
    if (const auto &queue = m_session->loader().query().queue; std::exchange(m_queue, queue) != queue)
        forgetOffers();
    if (!m_searchSoon.isActive())
        m_searchSoon.start();
}

void FixController::onEditChanged()
{
    if (const auto edit = m_pane->edit())
        m_latestEdit = marked(*edit);
    else if (m_latestEdit && hasChangedSince(*m_latestEdit, *m_pane))
        m_latestEdit.reset();
    if (m_editInRun && hasChangedSince(*m_editInRun, *m_pane))
        m_editInRun.reset(); // the draft is now more than the run sends
    search();
}

void FixController::onEditSent(const MessageEdit &edit)
{
    if (!m_session || (edit.payload.original == edit.payload.edited && !edit.headers))
        return;
    m_sent = marked(edit);
    rememberSent(*m_sent);
    search();
}

//! So that it is offered again if it holds. An edit with several readings counts only once the user has chosen one.
void FixController::rememberSent(const MessageEdit &edit)
{
    const FixSources from{.edit = edit, .rules = RepublishRules::of(m_session->client()), .answer = m_answer};
    onWorker([from, all = m_session->letters().store().snapshot()] {
        const auto offer = findFixOffer(from, *all, std::atomic_bool(false));
        return offer ? offer->fix : fixOfEdit(*from.edit, from.rules.decoder()).value_or(SavedFix());
    }).then(this, [session = m_session, key = edit.letter.key()](const SavedFix &fix) {
        if (session && !fix.change.isNone())
            session->heldFixes().noteSent(fix, key);
    });
}

void FixController::onActed(const Verdict &verdict)
{
    if (!m_editInRun || verdict.letter != m_editInRun->letter.key())
        return;
    const bool isUnchanged = m_pane && !hasChangedSince(*m_editInRun, *m_pane);
    m_editInRun.reset();
    if (isUnchanged && verdict.action == RedriveAction::Republish && verdict.outcome == Outcome::Done)
        m_pane->draftController().remove({m_session->profile().id, verdict.letter});
}

//! A fix may reach the disk only where a draft of its message could.
bool FixController::mayBeDecrypted(const DeadLetter &letter) const
{
    const DraftRule rule = m_session ? m_session->policy().draftRule(letter, letter.protection) : DraftRule::NotKnown;
    return letter.protection != Protection::Plain || (rule != DraftRule::Keep && rule != DraftRule::Temporary);
}

MessageEdit FixController::marked(MessageEdit edit) const
{
    edit.payload.decrypted = edit.payload.decrypted || mayBeDecrypted(edit.letter);
    return edit;
}

FixSources FixController::sources() const
{
    FixSources sources{.sent = m_sent, .rules = RepublishRules::of(m_session->client()), .answer = m_answer};
    // After "Apply here", the fix stays on offer as it is, and is not inferred again from its own result.
    if (const auto edit = m_pane->edit(); edit && !m_pane->fixApplier().isApplied()) {
        sources.edit = marked(*edit);
        if (isSameEdit(sources.edit, m_dismissedEdit) || isSameEdit(sources.edit, m_sent)) {
            sources.edit.reset();
            return sources;
        }
    }
    const LetterStore &store = m_session->letters().store();
    if (const auto shown = m_pane->letter()) {
        if (const auto row = store.find(shown->key()); row >= 0)
            sources.shown = store.entry(row);
        if (sources.shown && isDecrypted(shown->protection))
            sources.opened = shown;
    }
    FixSources stored = storedSources(*m_session);
    sources.saved = std::move(stored.saved);
    sources.held = std::move(stored.held);
    return sources;
}

FixSources FixController::storedSources(Session &session) const
{
    FixSources sources{.rules = RepublishRules::of(session.client())};
    sources.saved = m_saved.offeredFixes(session.decisionScope());
    std::ranges::copy(fixesIn(FileBroker::of(&session)), std::back_inserter(sources.saved));
    std::erase_if(sources.saved, [this](const SavedFix &fix) { return m_dismissedNames.contains(fix.name); });
    std::ranges::copy_if(session.heldFixes().fixes(), std::back_inserter(sources.held),
                         [this](const SavedFix &fix) { return !isDismissed(fix); });
    return sources;
}

bool FixController::isDismissed(const SavedFix &fix) const
{
    return std::ranges::any_of(m_dismissedFixes, [&fix](const SavedFix &other) {
        return other.queue == fix.queue && other.cause == fix.cause
            && other.change.specification().steps == fix.change.specification().steps;
    });
}

void FixController::search()
{
    m_searchSoon.stop();
    if (!m_session || !m_pane)
        return;
    if (m_reviewDeadline.hasExpired())
        m_reviewWanted.reset();
    const FixSources from = sources();
    if (!from.edit && !from.sent && !from.shown) {
        m_search.cancel();
        return take(std::nullopt, from);
    }
    m_search.start(
        this,
        [from, all = m_session->letters().store().snapshot()](const std::atomic_bool &cancelled) {
            return std::make_optional(findFixOffer(from, *all, cancelled));
        },
        [this, from](std::optional<FixOffer> offer) { take(std::move(offer), from); });
}

void FixController::take(std::optional<FixOffer> offer, const FixSources &from)
{
    if (offer && offer->source == FixOffer::Source::Suggested && isDismissed(offer->fix))
        offer.reset();
    // Moving through a long list neither loses the count nor starts it again.
    const bool hasSameCount = offer && m_offer && !offer->matching && offer->source == m_offer->source
        && offer->fix.cause == m_offer->fix.cause && offer->fix.change == m_offer->fix.change
        && offer->candidates.size() == m_offer->candidates.size();
    if (hasSameCount)
        std::tie(offer->matching, offer->leftovers) = std::tie(m_offer->matching, m_offer->leftovers);
    m_offer = std::move(offer);
    m_offerSources = from;
    if (!hasSameCount)
        count();
    showOffer();
    const bool isWanted = m_offer && m_reviewWanted == m_offer->source;
    if (isWanted || from.edit) // otherwise the pane may still be composing the edit
        m_reviewWanted.reset();
    if (isWanted)
        review();
}

void FixController::count()
{
    if (!m_offer || m_offer->matching || m_offer->fix.change.isNone())
        return m_count.cancel();
    m_count.start(
        this,
        [offer = *m_offer, rules = m_offerSources.rules](const std::atomic_bool &cancelled) {
            return std::optional(countMatching(offer, rules, cancelled));
        },
        [this](const std::pair<qsizetype, Leftovers> &counted) {
            std::tie(m_offer->matching, m_offer->leftovers) = counted;
            showOffer();
        });
}

QCoro::Task<std::optional<SavedFix>> FixController::currentFix()
{
    const auto shown = m_pane ? m_pane->edit() : std::nullopt;
    const auto edit = shown ? marked(*shown) : m_latestEdit ? m_latestEdit : m_sent;
    m_editOfFix = edit;
    if (!edit)
        co_return std::nullopt;
    // The offer has the reading that the other messages and the user's answer have settled.
    const bool isOffered = m_offer && !m_offer->fix.change.isNone()
        && (m_offer->source == FixOffer::Source::Edit ? isSameEdit(edit, m_offerSources.edit)
                                                      : shown && m_pane->fixApplier().isApplied());
    if (isOffered) {
        const SavedFix &offered = m_offer->fix;
        co_return SavedFix{.queue = offered.queue,
                           .cause = offered.cause,
                           .change = offered.change.marked(edit->payload.decrypted, false)};
    }
    const auto decoder = MessageDecoder::of(m_session ? m_session->client() : nullptr);
    const auto fix = co_await onWorker(fixOfEdit, *edit, decoder);
    co_return fix ? std::optional(*fix) : std::nullopt;
}

void FixController::discardEditOfFix()
{
    if (m_session && m_pane && m_editOfFix && isSameEdit(m_editOfFix, m_latestEdit))
        m_pane->draftController().remove({m_session->profile().id, m_editOfFix->letter.key()});
}

bool FixController::needsUnlock() const
{
    return m_session && !isFileConnection(m_session->profile()) && m_session->writeLock().isLocked();
}

QString FixController::whyNotRepublish() const
{
    if (!m_session || isFileConnection(m_session->profile()) || needsUnlock())
        return {};
    const Reason reason = m_session->policy().may(RedriveAction::Republish, nullptr).reason;
    return reason == Reason::NothingSelected ? QString() : sentences::whyNot(reason);
}

void FixController::showOffer()
{
    const FixOffer *offer = m_session && m_pane && m_offer ? &*m_offer : nullptr;
    const bool isInFile = offer && isFileConnection(m_session->profile());
    const bool hasFix = offer && !offer->fix.change.isNone();
    const bool isAnswer
        = hasFix && m_answer && m_answer->specification().steps == offer->fix.change.specification().steps;
    const QString noFix = tr("No fix is on offer. Edit a message that has the same failure cause as others.");
    const QString whyNot = whyNotRepublish();
    const QString whyNotHere
        = hasFix && !m_pane->fixApplier().canApply() ? tr("The message is already edited.") : QString();
    WindowActions::permit(m_actions.review, hasFix && offer->matching != 0 ? whyNot : noFix);
    WindowActions::permit(m_actions.applyHere, hasFix && offer->example ? whyNotHere : noFix);
    WindowActions::permit(m_actions.choose,
                          isAnswer || (offer && offer->question) ? QString() : tr("There is nothing to choose."));
    WindowActions::permit(m_actions.lookUp,
                          offer && offer->noFix == NoFix::IndividualValue && !isInFile
                              ? whyNot
                              : tr("First enter the value in one message of a connection."));
    WindowActions::permit(m_actions.dismiss, offer ? QString() : noFix);
    if (!m_card)
        return;
    if (!offer)
        return m_card->hide();
    using enum FixCard::NextStep;
    m_card->showOffer(*offer,
                      {.next = isInFile    ? SaveInFile
                           : needsUnlock() ? Unlock
                                           : Review,
                       .isListComplete = isListComplete(m_session->loader()),
                       .whyNot = whyNot});
}

void FixController::applyHere()
{
    const auto shown = m_pane ? m_pane->letter() : std::nullopt;
    if (m_offer && shown && m_offerSources.shown && m_offerSources.shown.key() == shown->key())
        m_pane->fixApplier().apply(m_offer->fix.change);
}

void FixController::choose()
{
    if (m_card && m_offer && m_offer->question)
        return m_card->focusAnswers();
    m_answer.reset();
    search();
}

void FixController::answer(int index)
{
    if (!m_offer || !m_offer->question)
        return;
    m_answer = m_offer->question->answers.at(std::size_t(index)).change;
    search();
}

void FixController::apply()
{
    if (!m_offer || !m_session || !m_pane)
        return;
    const FixSources now = sources();
    const bool isCurrent = isSameEdit(now.edit, m_offerSources.edit) && isSameEdit(now.sent, m_offerSources.sent)
        && (m_offer->source == FixOffer::Source::SentEdit || now.shown == m_offerSources.shown);
    if (isCurrent)
        return review();
    const bool wasSentMeanwhile = m_offer->source == FixOffer::Source::Edit && isSameEdit(m_offerSources.edit, m_sent);
    m_reviewWanted = wasSentMeanwhile ? FixOffer::Source::SentEdit : m_offer->source;
    m_reviewDeadline.setRemainingTime(std::chrono::seconds(2));
    search();
}

void FixController::review()
{
    if (!m_offer || (!m_actions.review->isEnabled() && !m_actions.lookUp->isEnabled()))
        return;
    if (needsUnlock()) {
        auto *unlock = new UnlockDialog(m_session, m_window);
        connect(unlock, &QDialog::accepted, this, &FixController::apply, Qt::QueuedConnection);
        return unlock->open();
    }
    const SavedFix fix = m_offer->fix;
    if (isFileConnection(m_session->profile())) {
        Q_EMIT chosenForFile(fix);
        return;
    }
    auto *sheet = new PlanReview(fix, PlannedLetters::of(m_offer->candidates), m_session, m_window);
    sheet->dialog()->setNotice(notice(*m_offer));
    if (m_offerSources.shown)
        sheet->setEdited(m_offerSources.shown.key());
    m_many.review(sheet, m_offer->candidates); // first, so that runStarted() comes before the handler below
    if (m_offer->noFix == NoFix::IndividualValue)
        sheet->prepareLookup(m_offer->individualFields);
    const auto edit = m_pane->fixApplier().isApplied() ? m_pane->edit()
        : m_offer->source == FixOffer::Source::Edit    ? m_offerSources.edit
                                                       : std::nullopt;
    connect(sheet->dialog(), &ConfirmationDialog::confirmed, this,
            [this, sheet, edit, offer = *m_offer, from = m_offerSources] {
                if (edit && sheet->plan().head.change.specification().steps == offer.fix.change.specification().steps)
                    m_editInRun = edit;
                if (offer.source == FixOffer::Source::Edit || offer.source == FixOffer::Source::SentEdit)
                    dismiss(offer, from); // the others are offered for as long as they match
            });
}

QString FixController::notice(const FixOffer &offer) const
{
    const bool includesEdit = offer.source == FixOffer::Source::Edit && offer.includesShown && !offer.noFix;
    QStringList lines;
    if (includesEdit)
        lines.append(tr("Includes your edited message."));
    else if (m_pane->isEdited() && !m_pane->fixApplier().isApplied())
        lines.append(tr("Your edit of this message is not included."));
    if (!isListComplete(m_session->loader()))
        lines.append(tr("The list is incomplete. Only loaded messages are included."));
    const LetterTableModel &list = m_session->letters();
    const bool hasOtherDrafts = std::ranges::any_of(list.drafts(), [&](const LetterKey &key) {
        return list.store().find(key) >= 0 && !(m_offerSources.shown && key == m_offerSources.shown.key());
    });
    if (hasOtherDrafts)
        lines.append(tr("Drafts of other messages are ignored."));
    return lines.join(u' ');
}

void FixController::dismiss(const FixOffer &offer, const FixSources &from)
{
    switch (offer.source) {
    case FixOffer::Source::Edit:
        m_dismissedEdit = from.edit;
        break;
    case FixOffer::Source::SentEdit:
        m_dismissedEdit = std::exchange(m_sent, std::nullopt);
        break;
    case FixOffer::Source::Saved:
        m_dismissedNames.insert(offer.fix.name);
        [[fallthrough]];
    case FixOffer::Source::Held:
    case FixOffer::Source::Suggested:
        m_dismissedFixes.push_back(offer.fix);
        Q_EMIT dismissed();
        break;
    }
    m_count.cancel();
    m_offer.reset();
    showOffer();
    search();
}

} // namespace dlo
