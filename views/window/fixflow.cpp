// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/fixflow.h"

#include "session/session.h"
#include "session/workspace.h"
#include "views/common/icons.h"
#include "views/common/sentences.h"
#include "views/letter/letterpane.h"
#include "views/redrive/manyflow.h"
#include "views/redrive/plandialog.h"
#include "views/window/fixofferbar.h"
#include "views/window/savedfixesdialog.h"
#include "views/window/windowactions.h"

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

FixFlow::FixFlow(Workspace &workspace, LetterPane &pane, ManyFlow &many, const QString &fixesFile, QWidget *window)
    : QObject(window)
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
    m_searchSoon.setSingleShot(true);
    m_searchSoon.setInterval(250);
    connect(&m_searchSoon, &QTimer::timeout, this, &FixFlow::search);
    connect(m_bar, &FixOfferBar::accepted, m_apply, &QAction::trigger);
    connect(m_bar, &FixOfferBar::dismissed, this, [this] {
        if (m_offer)
            dismiss(*m_offer, m_offerSources);
    });
    connect(&pane, &LetterPane::editChanged, this, &FixFlow::onEditChanged);
    connect(&pane, &LetterPane::editSent, this, &FixFlow::onEditSent);
    connect(&many, &ManyFlow::runStarted, this, [this] { m_editInRun.reset(); }); // a later run sends something else
    connect(&m_saved, &SavedFixes::changed, this, &FixFlow::search);
    connect(&workspace, &Workspace::currentChanged, this, &FixFlow::setSession);
    setSession(workspace.current());
    showOffer();
    m_saved.load(); // an error is shown by the dialog, which loads again, and by every attempt to save
}

void FixFlow::buildActions()
{
    m_apply->setObjectName("actionApplyFix"_L1);
    m_apply->setShortcuts(
        {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Return), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Enter)});
    m_apply->setStatusTip(tr("Repeat an edit or a saved fix on messages with the same failure cause"));
    connect(m_apply, &QAction::triggered, this, &FixFlow::apply);
    m_manage->setObjectName("actionSavedFixes"_L1);
    m_manage->setShortcut(QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_F));
    m_manage->setStatusTip(tr("List, rename and remove saved fixes"));
    WindowActions::permit(m_manage, {});
    connect(m_manage, &QAction::triggered, this, [this] { (new SavedFixesDialog(m_saved, m_window))->open(); });
}

void FixFlow::setSession(Session *session)
{
    if (m_session == session && session)
        return;
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    m_editInRun.reset();
    forgetOffers();
    if (!session)
        return;
    connect(session, &Session::permissionsChanged, this, &FixFlow::showOffer);
    connect(session, &Session::acted, this, &FixFlow::onActed);
    connect(&session->loader(), &LetterLoader::changed, this, &FixFlow::onListChanged);
    connect(&session->letters(), &LetterTableModel::totalChanged, this, &FixFlow::onListChanged);
    onListChanged();
}

void FixFlow::forgetOffers()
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

void FixFlow::onListChanged()
{
    if (!m_session)
        return;
    if (const auto &queue = m_session->loader().query().queue; std::exchange(m_queue, queue) != queue)
        forgetOffers();
    if (!m_searchSoon.isActive())
        m_searchSoon.start();
}

void FixFlow::onEditChanged()
{
    if (m_editInRun && hasChangedSince(*m_editInRun, *m_pane))
        m_editInRun.reset(); // the draft is now more than the run sends
    search();
}

void FixFlow::onEditSent(const MessageEdit &edit)
{
    if (edit.payload.original == edit.payload.edited)
        return;
    m_sent = marked(edit);
    search();
}

void FixFlow::onActed(const Verdict &verdict)
{
    if (!m_editInRun || verdict.letter != m_editInRun->letter.key())
        return;
    const bool isUnchanged = m_pane && !hasChangedSince(*m_editInRun, *m_pane);
    m_editInRun.reset();
    if (isUnchanged && verdict.action == RedriveAction::Republish && verdict.outcome == Outcome::Done)
        m_pane->deleteDraft(m_session->profile().id, verdict.letter);
}

//! A fix may reach the disk only where a draft of its message could.
MessageEdit FixFlow::marked(MessageEdit edit) const
{
    const DraftRule rule
        = m_session ? m_session->policy().draftRule(edit.letter, edit.letter.protection) : DraftRule::NotKnown;
    if (edit.letter.protection != Protection::Plain || (rule != DraftRule::Keep && rule != DraftRule::Temporary))
        edit.payload.decrypted = true;
    return edit;
}

FixSources FixFlow::sources() const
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

void FixFlow::search()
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

QString FixFlow::whyNot() const
{
    if (!m_session || !m_offer || m_offer->matching == 0)
        return tr("Edit a message that has the same failure cause as others.");
    const Reason reason = m_session->policy().may(RedriveAction::Republish, nullptr).reason;
    return reason == Reason::NothingSelected ? QString() : sentences::whyNot(reason);
}

void FixFlow::showOffer()
{
    const QString why = whyNot();
    WindowActions::permit(m_apply, why);
    if (m_bar && m_offer && m_session)
        m_bar->showOffer(*m_offer, isListComplete(m_session->loader()), why);
    else if (m_bar)
        m_bar->hide();
}

void FixFlow::apply()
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

void FixFlow::review()
{
    if (!m_offer || !whyNot().isEmpty())
        return;
    auto *sheet = new PlanDialog(m_offer->fix, PlannedLetters::of(m_offer->candidates), m_saved, m_session, m_window);
    sheet->setNotice(notice(*m_offer));
    if (m_offerSources.shown)
        sheet->setEdited(m_offerSources.shown.key());
    m_many.review(sheet, m_offer->candidates); // first, so that runStarted() comes before the handler below
    connect(sheet, &CarefulDialog::confirmed, this, [this, sheet, offer = *m_offer, from = m_offerSources] {
        if (offer.source == FixOffer::Source::Saved)
            return; // it is suggested for as long as it matches
        if (offer.includesShown && !offer.headersEdited && sheet->plan().head.change == offer.fix.change)
            m_editInRun = from.edit;
        dismiss(offer, from);
    });
}

QString FixFlow::notice(const FixOffer &offer) const
{
    const bool includesEdit = offer.source == FixOffer::Source::Edit && offer.includesShown;
    QStringList lines;
    if (includesEdit)
        lines.append(tr("Includes the message that you edited."));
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

void FixFlow::dismiss(const FixOffer &offer, const FixSources &from)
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
