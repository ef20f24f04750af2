// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/verdict.h"
#include "triage/repair/messageedit.h"

#include <QPointer>
#include <QWidget>

#include <memory>
#include <optional>

class QSettings;
class QStackedWidget;
class QTabWidget;
class QVBoxLayout;

namespace dlo {

enum class DecoderId : std::uint8_t;
class Banner;
class CurrentLetter;
class DecryptionController;
class DecryptionKeys;
class DetailsView;
class DiagnosisController;
class DraftController;
class Drafts;
class DraftStore;
class EditTracker;
class FailureView;
class FixApplier;
class HeadersView;
class HistoryView;
class JournalArchive;
class LetterActionBar;
class LetterActions;
class LetterHeading;
class LetterNotice;
class LinkBar;
class MaskedTabs;
class NameController;
class PayloadPanel;
class PlainLabel;
class DecisionStore;
class RedriveController;
class SchemaStore;
class SchemaView;
class SendController;
class SentBefore;
class Session;

class VerdictBanner;
class VerdictController;

/*! One dead letter: its error, its payload in an editor, and its actions. Edits are kept per message and survive a
   refresh, another selection and the deletion of the message. The pane lays out the widgets and connects them to the
   controllers. Nothing passed to a setter is owned unless stated, and null means none. */
class LetterPane : public QWidget
{
    Q_OBJECT
public:
    //! Uses \a actions, which can exist in menus before the pane does. Null: it creates its own.
    explicit LetterPane(QWidget *parent = nullptr, LetterActions *actions = nullptr);
    ~LetterPane() override;

    void setSession(Session *session);
    void setArchive(JournalArchive *archive); //!< for the history
    //! Places a widget above the buttons, whatever is selected. Takes ownership. The widget shows and hides itself.
    void setOffer(QWidget *offer);

    void showLetter(const std::optional<LetterKey> &key); //!< of the session's list; none: nothing is selected
    void showSeveral(qsizetype count); //!< until the next showLetter()
    [[nodiscard]] std::optional<DeadLetter> letter() const; //!< as shown, with its details
    [[nodiscard]] std::vector<DecoderId> shownDecoders() const;
    [[nodiscard]] LetterActions *actions() const { return m_actions; }
    [[nodiscard]] FixApplier &fixApplier() const { return *m_fixApplier; }
    [[nodiscard]] DraftController &draftController() const { return *m_drafts; }
    [[nodiscard]] DecryptionController &decryption() const { return *m_decryption; }
    [[nodiscard]] RedriveController &redriveController() const { return *m_flow; }
    [[nodiscard]] SchemaView &schemaView() const { return *m_schema; }

    [[nodiscard]] bool isEdited() const; //!< the payload or the headers
    //! None while nothing is edited, or the payload is invalid or still being composed.
    [[nodiscard]] std::optional<MessageEdit> edit() const;
    [[nodiscard]] const Drafts &drafts() const; //!< in memory; includes the current edit after DraftController::flush()
    [[nodiscard]] bool hasUnsentEdits() const; //!< of any message
    //! An action on a message of \a connection has ended, here or on the History page.
    void showVerdict(const Verdict &verdict, const QString &connection);

Q_SIGNALS:
    void editChanged(); //!< edit() may have changed, also because another message is shown; debounced
    void editSent(const dlo::MessageEdit &edit); //!< an edited message was republished successfully
    void letterHandled(const dlo::Verdict &verdict);
    void exportRequested(); //!< of the shown message
    void decodersRequested(const QString &queue);
    void draftsChanged();
    void draftsNotKeptAnyMore(int count); //!< deleted from disk because their payloads turned out to be encrypted
    void undoRequested(const dlo::LetterKey &key); //!< undo the delete of this message
    void letterRequested(const dlo::LetterKey &key); //!< select this message in the list
    void keptRequested(qint64 entry); //!< open the trash at this journal entry; 0: at the newest

private:
    void buildTabs();
    void buildLayout();
    void connectControllers();
    void connectWidgets();
    void onActed(const Verdict &verdict);
    void onGoneChanged(bool gone);
    void updateFacts();
    void updateMasking();
    void updateFailureTab(bool hasFailure);
    void updateSiblings();
    void updateState();
    void updateHeaders();
    void updateDraftWarning();
    [[nodiscard]] QString whyNotRepublish() const;
    void focusEditor();
    void leaveEditor();

    LetterActions *m_actions;
    RedriveController *m_flow;
    QStackedWidget *m_pages;
    PlainLabel *m_empty;
    QWidget *m_page;
    LetterHeading *m_heading;
    QTabWidget *m_tabs;
    PayloadPanel *m_payload;
    SchemaView *m_schema;
    HeadersView *m_headers;
    DetailsView *m_details;
    HistoryView *m_history;
    FailureView *m_failure;
    PlainLabel *m_unwrapped;
    MaskedTabs *m_masked;
    LinkBar *m_links;
    SentBefore *m_sentBefore;
    LetterNotice *m_notice;
    Banner *m_keysBanner;
    Banner *m_draftBanner;
    PlainLabel *m_draftWarning;
    VerdictBanner *m_verdictBanner;
    LetterActionBar *m_actionBar;
    QVBoxLayout *m_footer = nullptr;
    QPointer<QWidget> m_focusBeforeEditor;

    std::unique_ptr<CurrentLetter> m_current;

    std::unique_ptr<DraftController> m_drafts;
    std::unique_ptr<DecryptionController> m_decryption;
    std::unique_ptr<EditTracker> m_edits;
    std::unique_ptr<SendController> m_sending;
    std::unique_ptr<VerdictController> m_verdicts;
    std::unique_ptr<DiagnosisController> m_diagnosis;
    std::unique_ptr<NameController> m_names;
    std::unique_ptr<FixApplier> m_fixApplier;
    std::optional<LetterKey> m_goneByRun;
};

} // namespace dlo
