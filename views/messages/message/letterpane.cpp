// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/letterpane.h"

#include "monitoring/dlq/dlqindex.h"
#include "payload/masking/displaymask.h"
#include "session/schemastore.h"
#include "session/session.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/messages/message/decryptioncontroller.h"
#include "views/messages/message/detailsview.h"
#include "views/messages/message/diagnosiscontroller.h"
#include "views/messages/message/draftcontroller.h"
#include "views/messages/message/edittracker.h"
#include "views/messages/message/failureview.h"
#include "views/messages/message/fixapplier.h"
#include "views/messages/message/historyview.h"
#include "views/messages/message/letteractionbar.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/message/letterheading.h"
#include "views/messages/message/letternotice.h"
#include "views/messages/message/maskedtabs.h"
#include "views/messages/message/namecontroller.h"
#include "views/messages/message/sendcontroller.h"
#include "views/messages/message/linkbar.h"
#include "views/messages/message/sentbefore.h"
#include "views/messages/message/verdictbanner.h"
#include "views/messages/message/verdictcontroller.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/schemaview.h"
#include "views/review/redrivecontroller.h"
#include "views/review/send/unlockdialog.h"
#include "views/editor/payload/payloadbar.h"
#include "views/editor/payload/payloadviews.h"
#include "views/common/dialogparts.h"

#include <QAction>
#include <QStackedWidget>
#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

LetterPane::LetterPane(QWidget *parent, LetterActions *actions)
    : QWidget(parent)
    , m_actions(actions ? actions : new LetterActions(this))
    , m_flow(new RedriveController(this))
    , m_pages(new QStackedWidget(this))
    , m_empty(wrappedLabel("letterEmpty", m_pages))
    , m_page(new QWidget(m_pages))
    , m_heading(new LetterHeading(m_page))
    , m_tabs(namedWidget<QTabWidget>("letterTabs", m_page))
    , m_payload(new PayloadPanel(m_tabs))
    , m_schema(new SchemaView(m_payload->editor(), m_payload))
    , m_headers(new HeadersView(m_tabs))
    , m_details(new DetailsView(m_tabs))
    , m_history(new HistoryView(m_tabs))
    , m_failure(new FailureView(m_tabs))
    , m_unwrapped(wrappedLabel("letterUnwrapped", m_payload))
    , m_masked(new MaskedTabs(*m_tabs, *m_payload, *m_headers))
    , m_links(new LinkBar(m_page))
    , m_sentBefore(new SentBefore(m_page))
    , m_notice(namedWidget<LetterNotice>("letterNotice", m_page))
    , m_keysBanner(hiddenBanner("letterKeysNotice", m_page))
    , m_draftBanner(hiddenBanner("letterDraftNotice", m_page))
    , m_draftWarning(wrappedLabel("letterDraftStatus", m_page))
    , m_verdictBanner(new VerdictBanner(this))
    , m_actionBar(new LetterActionBar(m_actions, this))
    , m_current(std::make_unique<CurrentLetter>([this] { return m_payload->isEdited(); }))

{
    setObjectName("letterPane"_L1);
    buildTabs();
    buildLayout();

    m_drafts = std::make_unique<DraftController>(*m_current, *m_payload, *m_headers, *m_draftBanner, *m_notice);
    m_decryption = std::make_unique<DecryptionController>(*m_current, *m_payload, *m_drafts, *m_keysBanner, this);
    m_edits = std::make_unique<EditTracker>(*m_current, *m_payload, *m_headers);
    m_sending = std::make_unique<SendController>(*m_current, *m_payload, *m_headers, *m_drafts, *m_edits, *m_actions,
                                                 *m_flow, *m_notice);
    m_verdicts = std::make_unique<VerdictController>(*m_current, *m_actions, *m_flow, *m_verdictBanner);
    m_diagnosis = std::make_unique<DiagnosisController>(*m_current, *m_heading, *m_payload, *m_masked, *m_notice);
    m_names = std::make_unique<NameController>(*m_current, *m_heading, *m_payload);
    m_fixApplier = std::make_unique<FixApplier>(*m_current, *m_payload, *m_headers, *m_drafts, *m_notice);
    connectControllers();
    connectWidgets();
    showLetter(std::nullopt);
}

LetterPane::~LetterPane()
{
    // The children outlive the controllers, and some emit signals while they are destroyed.
    const auto descendants = findChildren<QObject *>();
    for (auto *child : descendants)
        child->disconnect(this);
}

void LetterPane::buildTabs()
{
    m_tabs->setDocumentMode(true);
    m_payload->setRevertAction(m_actions->revert());
    m_payload->addBelow(m_schema);
    m_unwrapped->setText(tr("This is the original message inside a failure record. Republish sends only this."));
    m_unwrapped->hide();
    m_payload->addBelow(m_unwrapped);
    m_failure->hide();
    m_history->setNotesSeen(true);
    m_tabs->addTab(m_payload, tr("&Payload"));
    m_tabs->addTab(m_headers, tr("He&aders"));
    m_tabs->addTab(m_details, tr("De&tails"));
    m_tabs->addTab(m_history, tr("H&istory"));
}

void LetterPane::buildLayout()
{
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMargin(24);

    style::setMuted(m_empty);
    style::setPageBackground(this);

    // Notices and results take their space from the bottom of the editor, so the tabs and the buttons stay in place.
    auto *page = innerColumn(m_page, style::smallGap);
    page->addWidget(m_heading);
    page->addWidget(m_tabs, 1);
    page->addWidget(m_links);
    page->addWidget(m_sentBefore);
    page->addWidget(m_notice);
    page->addWidget(m_keysBanner);
    page->addWidget(m_draftBanner);
    page->addWidget(m_draftWarning);
    m_pages->addWidget(m_empty);
    m_pages->addWidget(m_page);
    m_footer = nestedColumn(style::gap);
    m_footer->addWidget(m_actionBar);
    auto *column = innerColumn(this, style::smallGap);
    column->setContentsMargins(style::pageMargins - QMargins(0, 0, 0, style::smallGap));
    column->addWidget(m_pages, 1);
    column->addWidget(m_verdictBanner);
    column->addLayout(m_footer);
}

void LetterPane::connectControllers()
{
    const auto *current = m_current.get();
    connect(current, &CurrentLetter::shownChanged, this, &LetterPane::updateFacts);
    connect(current, &CurrentLetter::goneChanged, this, &LetterPane::onGoneChanged);
    connect(current, &CurrentLetter::refreshed, this, &LetterPane::updateState);
    connect(current, &CurrentLetter::refreshed, this, &LetterPane::updateSiblings);
    connect(current, &CurrentLetter::detailsRead, this, &LetterPane::updateState);
    connect(current, &CurrentLetter::decryptionFailed, this, [this](const Error &error) {
        const auto why = sentences::ofError(error);
        m_notice->post(LetterNotice::Topic::Other, Banner::Kind::Warning,
                       {tr("The broker did not decrypt the payload. %1").arg(why.what), why.next});
    });
    connect(m_drafts.get(), &DraftController::stateChanged, this, &LetterPane::updateState);
    connect(m_drafts.get(), &DraftController::warningChanged, this, &LetterPane::updateDraftWarning);
    connect(m_drafts.get(), &DraftController::draftsChanged, this, &LetterPane::draftsChanged);
    connect(m_drafts.get(), &DraftController::evicted, this, &LetterPane::draftsNotKeptAnyMore);
    connect(m_decryption.get(), &DecryptionController::stateChanged, this, &LetterPane::updateState);
    connect(m_fixApplier.get(), &FixApplier::applied, this, &LetterPane::focusEditor);
    connect(m_edits.get(), &EditTracker::changed, this, &LetterPane::editChanged);
    connect(m_sending.get(), &SendController::stateChanged, this, &LetterPane::updateState);
    connect(m_sending.get(), &SendController::attentionNeeded, m_tabs, &QTabWidget::setCurrentWidget);
    connect(m_sending.get(), &SendController::editSent, this, &LetterPane::editSent);
    connect(m_verdicts.get(), &VerdictController::letterRequested, this, &LetterPane::letterRequested);
    connect(m_verdicts.get(), &VerdictController::undoRequested, this, &LetterPane::undoRequested);
    connect(m_flow, &RedriveController::ended, this, &LetterPane::showVerdict);
    connect(m_flow, &RedriveController::exportRequested, this, &LetterPane::exportRequested);
}

void LetterPane::connectWidgets()
{
    addActions(m_actions->all());
    connect(m_actions->edit(), &QAction::triggered, this, &LetterPane::focusEditor);
    connect(m_actions->healthyFile(), &QAction::triggered, m_diagnosis.get(), &DiagnosisController::chooseHealthyFile);
    connect(m_payload->views(), &PayloadViews::queueDecodersRequested, this, [this] {
        if (const auto &shown = m_current->shown())
            Q_EMIT decodersRequested(shown->address.queue);
    });
    connect(m_actions->revert(), &QAction::triggered, m_payload->views(), &PayloadViews::revert);
    connect(m_actionBar, &LetterActionBar::unlockRequested, this, [this] {
        if (auto *session = m_current->session())
            (new UnlockDialog(session, this))->open(); // deletes itself when closed
    });
    connect(m_payload, &PayloadPanel::stateChanged, this, &LetterPane::updateState);
    connect(m_payload->views(), &PayloadViews::leaveRequested, this, &LetterPane::leaveEditor);
    connect(m_headers, &HeadersView::changed, this, &LetterPane::updateHeaders);
    connect(m_headers, &HeadersView::leaveRequested, this, &LetterPane::leaveEditor);
    connect(m_history, &HistoryView::letterRequested, this, &LetterPane::letterRequested);
    connect(m_history, &HistoryView::keptRequested, this, &LetterPane::keptRequested);
    connect(m_failure, &FailureView::failureRead, this, &LetterPane::updateFailureTab);
    connect(m_masked, &MaskedTabs::errorMasked, this, [this](const QString &error) {
        if (auto letter = m_current->shown()) {
            letter->error = error;
            const Session *session = m_current->session();
            if (session
                && session->policy().partitionKind() == PartitionKind::Number) // the heading names the place in the DLQ
                letter->address.partition = letter->address.partitionId;
            m_heading->showLetter(*letter, session ? session->brokerClock() : BrokerClock());
            m_names->showName();
        }
    });
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &LetterPane::updateMasking);
}

void LetterPane::setSession(Session *session)
{
    auto *previous = m_current->session();
    if (session && session == previous)
        return;
    showLetter(std::nullopt); // saves the draft under the previous connection and its rules
    if (previous) {
        previous->disconnectFrom(this);
        previous->redriver().disconnect(this);
    }
    m_current->setSession(session);
    m_flow->setSession(session);
    m_actions->setSession(session);
    if (session) {
        const auto onData = [this] {
            m_drafts->evictEncrypted();
            updateSiblings();
        };
        connect(&session->loader(), &LetterLoader::changed, this, onData);
        connect(session, &Session::dataChanged, this, onData);
        connect(session, &Session::decodersChanged, this, [this] { m_drafts->reloadDecoders(); });
        connect(session, &Session::permissionsChanged, this, &LetterPane::updateState);
        connect(session, &Session::stateChanged, this, &LetterPane::updateState);
        connect(session, &Session::stateChanged, this, [this] { m_links->showLetter(*m_current); });
        connect(&session->redriver(), &Redriver::busyChanged, this, &LetterPane::updateState);
        connect(session, &QObject::destroyed, this, [this] { setSession(nullptr); });
    }
    m_verdicts->clear();
    showLetter(std::nullopt);
}

std::vector<DecoderId> LetterPane::shownDecoders() const
{
    return m_payload->views()->controller().decoders();
}

void LetterPane::setArchive(JournalArchive *archive)
{
    m_history->setArchive(archive);
    m_sentBefore->setArchive(archive);
}

void LetterPane::setOffer(QWidget *offer)
{
    m_footer->insertWidget(0, offer);
    // The offer is last in the window's tab order, but belongs before the buttons. Qt can only move a control behind
    // another one, so put its controls behind the first button and then that button behind them.
    auto *const firstButton = m_actionBar->findChild<QWidget *>("buttonRedrive"_L1);
    QWidget *previous = firstButton;
    const auto controls = QList<QWidget *>{offer} + offer->findChildren<QWidget *>();
    for (auto *control : controls) {
        if (control->window() == window() && (control->focusPolicy() & Qt::TabFocus)) {
            setTabOrder(previous, control);
            previous = control;
        }
    }
    if (previous != firstButton)
        setTabOrder(previous, firstButton);
}

void LetterPane::showLetter(const std::optional<LetterKey> &key)
{
    if (key && key == m_current->key() && !m_current->isGone())
        return m_current->refresh();
    m_headers->commit();
    m_drafts->flush();
    m_sending->cancel();
    m_notice->dismiss();
    m_actions->setSeveral(false);
    m_edits->reset();
    m_current->select(key);
    m_diagnosis->restart();

    auto *session = m_current->session();
    const auto &letter = m_current->listed();
    if (letter) {
        m_history->setListed(&session->letters());
        m_history->setSession(session);
        connect(session, &Session::acted, this, &LetterPane::onActed, Qt::UniqueConnection);
        updateFacts();
        updateSiblings();
    } else {
        m_history->clear();
        m_failure->clear();
        m_empty->setText(session ? tr("Select a message to see its error and payload.")
                                 : tr("Open a connection and select a message to see its error and payload."));
    }
    m_drafts->load();
    m_pages->setCurrentWidget(letter ? m_page : m_empty);
    m_actionBar->setVisible(letter.has_value());
    m_decryption->decrypt();
    m_schema->setQueue(session ? session->profile().id : QString(), letter ? letter->address.queue : QString());
    m_verdicts->showForCurrent();
    updateState();
}

void LetterPane::showSeveral(qsizetype count)
{
    showLetter(std::nullopt);
    m_empty->setText(tr("%Ln message(s) selected", nullptr, int(count)));
    m_actions->setSeveral(true);
    m_actionBar->show();
}

std::optional<DeadLetter> LetterPane::letter() const
{
    return m_current->shown() ? std::optional(m_current->whole()) : std::nullopt;
}

bool LetterPane::isEdited() const
{
    return m_drafts->isEdited();
}

std::optional<MessageEdit> LetterPane::edit() const
{
    return m_edits->edit();
}

const Drafts &LetterPane::drafts() const
{
    return m_drafts->drafts();
}

bool LetterPane::hasUnsentEdits() const
{
    return !drafts().isEmpty() || isEdited();
}

void LetterPane::showVerdict(const Verdict &verdict, const QString &connection)
{
    m_sending->finish(verdict, connection);
    m_verdicts->add(verdict, connection);
    updateState();
    Q_EMIT letterHandled(verdict);
}

void LetterPane::onActed(const Verdict &verdict)
{
    if (!verdict.letterGone || verdict.letter != m_current->key())
        return;
    m_goneByRun = verdict.letter;
    if (m_current->isGone()) // the list may have lost it first
        onGoneChanged(true);
}

void LetterPane::onGoneChanged(bool gone)
{
    const bool hasStates = m_current->session() && m_current->session()->policy().listsHandled();
    if (!gone)
        return m_notice->withdraw(LetterNotice::Topic::Gone);
    if (m_verdicts->wasHandled(*m_current->key()))
        return;
    if (m_goneByRun == m_current->key())
        m_notice->post(LetterNotice::Topic::Gone, Banner::Kind::Info,
                       {tr("Your run has processed this message."),
                        isEdited() ? tr("Your draft is kept here and can be copied.") : QString()});
    else
        m_notice->post(LetterNotice::Topic::Gone, Banner::Kind::Warning,
                       {hasStates ? tr("This message has left the list: its state changed, or retention removed it.")
                                  : tr("This message is no longer in the DLQ. It may have been redriven or deleted."),
                        isEdited() ? tr("Your draft is kept here and can be copied.") : QString()});
}

void LetterPane::updateFacts()
{
    const auto letter = m_current->whole();
    m_unwrapped->setVisible(m_current->isUnwrapped());
    const bool countsReceives = m_current->session() && m_current->session()->policy().countsOnlyReceives();
    m_heading->setCountsReceives(countsReceives);
    m_details->setCountsReceives(countsReceives);
    updateMasking(); // and with it the heading
    m_details->setNumbersPartitions(m_current->session()
                                    && m_current->session()->policy().partitionKind() == PartitionKind::Number);
    m_details->showLetter(letter);
    if (const auto *session = m_current->session()) {
        m_sentBefore->showLetter(session->broker(), *m_current->key());
        m_history->showLetter(session->broker(), letter);
    }
}

void LetterPane::updateMasking()
{
    if (!m_current->shown())
        return;
    const auto letter = m_current->whole(); // masking rules apply to its envelope too
    const auto masks = DisplayMask::activeFor(m_current->connection());
    m_masked->showLetter(letter, masks, DisplayMask::decoderFor(m_current->connection()));
    m_links->showLetter(*m_current);
    const auto *session = m_current->session();
    if (const Broker *broker = session ? session->client() : nullptr)
        m_failure->showLetter(letter, broker->failureRules(), masks);
    else
        m_failure->showLetter(letter, {}, masks);
}

void LetterPane::updateFailureTab(bool hasFailure)
{
    const int index = m_tabs->indexOf(m_failure);
    if (hasFailure && index < 0)
        m_tabs->addTab(m_failure, tr("Fai&lure"));
    else if (!hasFailure && index >= 0)
        m_tabs->removeTab(index);
}

void LetterPane::updateSiblings()
{
    auto *session = m_current->session();
    if (!session || !m_current->key())
        return;
    const LetterKey key = m_current->listed()->key();
    const auto siblings = session->index().siblings(key, session->counts().of(key.queue));
    m_heading->showSiblings(siblings.groups);
    m_details->showSiblings(siblings);
}

QString LetterPane::whyNotRepublish() const
{
    if (!m_current->key())
        return {};
    if (m_current->isDecrypting())
        return tr("Requesting the decrypted payload from the broker…");
    if (m_decryption->isRunning())
        return tr("Trying the decryption keys…");
    if (m_sending->isPreparing())
        return tr("Preparing the message…");
    if (m_drafts->isLoading())
        return tr("Loading the draft…");
    if (m_payload->isLoading())
        return tr("Loading the payload…");
    return m_payload->hasPayload() ? QString() : tr("The broker returned no payload to send.");
}

void LetterPane::updateState()
{
    const auto *session = m_current->session();
    const auto &key = m_current->key();
    m_schema->setProtection(m_payload->shownProtection());
    m_schema->setEditorShown(m_payload->views()->view() != PayloadView::Hex);
    m_actionBar->setBusy(m_current->isBusy() || m_sending->isPreparing());
    m_actionBar->setLocked(session && session->writeLock().isLocked());
    m_actions->setState({.letter = m_current->shown(),
                         .blocked = !m_current->isGone() ? QString()
                             : session && session->policy().marksHandled()
                             ? tr("This message has left the list.")
                             : tr("This message is no longer in the DLQ."),
                         .republishBlocked = whyNotRepublish(),
                         .edited = m_payload->isEdited(),
                         .hasEditedHeaders = m_headers->edited().has_value(),
                         .unresolved = session && key && session->policy().unresolved(*key)});
    updateDraftWarning();
    m_history->setDraft(m_drafts->editedAt());
    m_tabs->setTabText(m_masked->indexOf(m_payload), m_payload->isEdited() ? tr("&Payload •") : tr("&Payload"));
    updateHeaders();
}

void LetterPane::updateHeaders()
{
    const auto *session = m_current->session();
    m_headers->setRules(session ? session->info().capabilities.headers : HeaderRules());
    auto blocked = m_current->isBusy() ? Reason::Busy : Reason::None;
    if (session && session->writeLock().isLocked())
        blocked = Reason::ReadOnlyConnection;
    m_headers->setBlocked(sentences::whyNot(blocked));
    m_masked->setEdited(m_payload->isEdited() || m_headers->isEdited());
    if (const auto &shown = m_current->shown(); shown && session)
        m_tabs->setTabVisible(m_masked->indexOf(m_headers),
                              session->policy().hasHeaders() || !shown->headers.empty() || m_headers->isEdited());
    m_tabs->setTabText(m_masked->indexOf(m_headers), m_headers->isEdited() ? tr("He&aders •") : tr("He&aders"));
    if (m_notice->isAbout(LetterNotice::Topic::InvalidHeaders) && m_headers->whyNotSendable().isEmpty())
        m_notice->dismiss();
}

void LetterPane::updateDraftWarning()
{
    showLine(m_draftWarning, m_drafts->warning());
}

void LetterPane::focusEditor()
{
    if (!m_current->key())
        return;
    if (auto *before = window()->focusWidget(); before && !isAncestorOf(before))
        m_focusBeforeEditor = before;
    if (m_masked->focusReveal())
        return;
    m_tabs->setCurrentWidget(m_payload);
    m_payload->views()->focusView();
}

void LetterPane::leaveEditor()
{
    if (m_focusBeforeEditor && m_focusBeforeEditor->isVisible())
        m_focusBeforeEditor->setFocus(Qt::OtherFocusReason);
    else
        m_tabs->setFocus(Qt::OtherFocusReason);
}

} // namespace dlo
