// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/fixes/fixcontroller.h"

#include "session/fileconnection.h"
#include "session/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/common/windowactions.h"
#include "views/fixes/fixofferbar.h"
#include "views/fixes/savedfixesdialog.h"
#include "views/letter/letterpane.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/planreview.h"
#include "views/send/reviewdialog.h"
#include "views/text/sentences.h"

#include <QAction>
#include <QCoroFuture>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isSameEdit(const std::optional<MessageEdit> &one, const std::optional<MessageEdit> &other)
{
    if (!one || !other)
        return !one && !other;
    return one->letter.key() == other->letter.key() && one->payload == other->payload
        && one->headersEdited == other->headersEdited;
}

//! Also if the editor's text is invalid or still being typed. False while \a pane shows another message.
bool hasChangedSince(const MessageEdit &earlier, const LetterPane &pane)
{
    const auto shown = pane.letter();
    if (!shown || shown->key() != earlier.letter.key())
        return false;
    const auto now = pane.edit();
    return !now || now->payload.edited != earlier.payload.edited || now->headersEdited != earlier.headersEdited;
}

//! Also while a complete list is being refreshed.
bool isListComplete(const LetterLoader &loader)
{
    const bool isRefreshing
        = loader.state() == LetterLoader::State::Loading && loader.readAt() > 0 && loader.query().range.isDefault();
    return loader.tellsAll() || (isRefreshing && loader.unreadable() == 0 && loader.unseen().value_or(0) == 0);
}

} // namespace

FixController::FixController(Workspace &workspace, LetterPane &pane, BulkRedriveController &many,
                             const QString &fixesFile, QWidget *window)
    : SessionController(window)
    , m_pane(&pane)
    , m_many(many)
    , m_window(window)
    , m_bar(new FixOfferBar(&pane))
    , m_apply(new QAction(lineIcon(u"run"_s), tr("&Apply fix to similar messages…"), this))
    , m_manage(new QAction(lineIcon(u"edit"_s), tr("Saved &fixes…"), this))
    , m_saved(fixesFile)
{
    buildActions();
    pane.setOffer(m_bar);
    setUpDelay(m_searchSoon, std::chrono::milliseconds(250), this, &FixController::search);
    connect(m_bar, &FixOfferBar::accepted, m_apply, &QAction::trigger);
    connect(m_bar, &FixOfferBar::dismissed, this, [this] {
        if (m_offer)
            dismiss(*m_offer, m_offerSources);
    });
    connect(&pane, &LetterPane::editChanged, this, &FixController::onEditChanged);
    connect(&pane, &LetterPane::editSent, this, &FixController::onEditSent);
    connect(&many, &BulkRedriveController::runStarted, this,
            [this] { m_editInRun.reset(); }); // a later run sends something else
    connect(&m_saved, &SavedFixes::changed, this, &FixController::search);
    follow(workspace);
    showOffer();
    m_saved.load(); // an error is shown by the dialog, which loads again, and by every attempt to save
}

void FixController::buildActions()
{
    m_apply->setObjectName("actionApplyFix"_L1);
    m_apply->setShortcuts(
        {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Return), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Enter)});
    m_apply->setStatusTip(tr("Repeat an edit or a saved fix on messages with the same failure cause"));
    connect(m_apply, &QAction::triggered, this, &FixController::apply);
    m_manage->setObjectName("actionSavedFixes"_L1);
    m_manage->setShortcut(QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_F));
    m_manage->setStatusTip(tr("List, rename and remove saved fixes"));
    WindowActions::permit(m_manage, {});
    connect(m_manage, &QAction::triggered, this, [this] { (new SavedFixesDialog(m_saved, m_window))->open(); });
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
    if (edit.payload.original == edit.payload.edited)
        return;
    m_sent = marked(edit);
    search();
}

void FixController::onActed(const Verdict &verdict)
{
    if (!m_editInRun || verdict.letter != m_editInRun->letter.key())
        return;
    const bool isUnchanged = m_pane && !hasChangedSince(*m_editInRun, *m_pane);
    m_editInRun.reset();
    if (isUnchanged && verdict.action == RedriveAction::Republish && verdict.outcome == Outcome::Done)
        m_pane->deleteDraft(m_session->profile().id, verdict.letter);
}

//! A fix may reach the disk only where a draft of its message could.
MessageEdit FixController::marked(MessageEdit edit) const
{
    const DraftRule rule
        = m_session ? m_session->policy().draftRule(edit.letter, edit.letter.protection) : DraftRule::NotKnown;
    if (edit.letter.protection != Protection::Plain || (rule != DraftRule::Keep && rule != DraftRule::Temporary))
        edit.payload.decrypted = true;
    return edit;
}

FixSources FixController::sources() const
{
    FixSources sources{.sent = m_sent, .rules = RepublishRules::of(m_session->client())};
    if (const auto edit = m_pane->edit()) {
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
    }
    std::ranges::copy_if(m_saved.fixes(), std::back_inserter(sources.saved),
                         [this](const SavedFix &fix) { return !m_dismissedNames.contains(fix.name); });
    return sources;
}

void FixController::search()
{
    m_searchSoon.stop();
    if (!m_session || !m_pane)
        return;
    if (m_reviewDeadline.hasExpired())
        m_reviewWanted.reset();
    const FixSources from = sources();
    const auto take = [this, from](std::optional<FixOffer> offer) {
        m_offer = std::move(offer);
        m_offerSources = from;
        showOffer();
        const bool isWanted = m_offer && m_reviewWanted == m_offer->source;
        if (isWanted || from.edit) // otherwise the pane may still be composing the edit
            m_reviewWanted.reset();
        if (isWanted)
            review();
    };
    if (!from.edit && !from.sent && from.saved.empty()) {
        m_search.cancel();
        return take(std::nullopt);
    }
    m_search.start(
        *QThreadPool::globalInstance(), this,
        [from, all = m_session->letters().store().snapshot()](const std::atomic_bool &cancelled) {
            return std::make_optional(findFixOffer(from, *all, cancelled));
        },
        take);
}

QCoro::Task<std::optional<SavedFix>> FixController::currentFix()
{
    const auto shown = m_pane ? m_pane->edit() : std::nullopt;
    const auto edit = shown ? marked(*shown) : m_latestEdit ? m_latestEdit : m_sent;
    m_editOfFix = edit;
    if (!edit)
        co_return std::nullopt;
    auto deriving = QtConcurrent::run(fixOfEdit, *edit);
    const auto fix = co_await deriving;
    co_return fix ? std::optional(*fix) : std::nullopt;
}

void FixController::discardEditOfFix()
{
    if (m_session && m_pane && m_editOfFix && !m_editOfFix->headersEdited && isSameEdit(m_editOfFix, m_latestEdit))
        m_pane->deleteDraft(m_session->profile().id, m_editOfFix->letter.key());
}

QString FixController::whyNot() const
{
    if (!m_session || !m_offer || m_offer->matching == 0)
        return tr("Edit a message that has the same failure cause as others.");
    if (isFileConnection(m_session->profile()))
        return {};
    const Reason reason = m_session->policy().may(RedriveAction::Republish, nullptr).reason;
    return reason == Reason::NothingSelected ? QString() : sentences::whyNot(reason);
}

void FixController::showOffer()
{
    const QString why = whyNot();
    WindowActions::permit(m_apply, why);
    if (m_bar && m_offer && m_session)
        m_bar->showOffer(*m_offer, isListComplete(m_session->loader()), why, isFileConnection(m_session->profile()));
    else if (m_bar)
        m_bar->hide();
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
    if (!m_offer || !whyNot().isEmpty())
        return;
    if (isFileConnection(m_session->profile())) {
        Q_EMIT chosenForFile(m_offer->fix);
        return;
    }
    auto *sheet = new PlanReview(m_offer->fix, PlannedLetters::of(m_offer->candidates), m_saved, m_session, m_window);
    sheet->dialog()->setNotice(notice(*m_offer));
    if (m_offerSources.shown)
        sheet->setEdited(m_offerSources.shown.key());
    m_many.review(sheet, m_offer->candidates); // first, so that runStarted() comes before the handler below
    connect(sheet->dialog(), &ConfirmationDialog::confirmed, this,
            [this, sheet, offer = *m_offer, from = m_offerSources] {
                if (offer.source == FixOffer::Source::Saved)
                    return; // it is suggested for as long as it matches
                if (offer.includesShown && !offer.headersEdited && sheet->plan().head.change == offer.fix.change)
                    m_editInRun = from.edit;
                dismiss(offer, from);
            });
}

QString FixController::notice(const FixOffer &offer) const
{
    const bool includesEdit = offer.source == FixOffer::Source::Edit && offer.includesShown;
    QStringList lines;
    if (includesEdit)
        lines.append(tr("Includes your edited message."));
    if (offer.headersEdited)
        lines.append(tr("Header edits are not included."));
    if (!isListComplete(m_session->loader()))
        lines.append(tr("The list is incomplete. Only loaded messages are included."));
    const LetterTableModel &list = m_session->letters();
    const bool hasOtherDrafts = std::ranges::any_of(list.drafts(), [&](const LetterKey &key) {
        return list.store().find(key) >= 0 && !(includesEdit && key == offer.candidates.front().key());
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
        break;
    }
    m_offer.reset();
    showOffer();
    search();
}

} // namespace dlo
