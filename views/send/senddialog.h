// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "redrive/redriverequest.h"
#include "payload/editabletext.h"
#include "views/send/confirmationdialog.h"

#include <QPointer>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QSettings;
class QVBoxLayout;

namespace dlo {

class DialogBody;
class DiffView;
class FidelityView;
class PlainLabel;
class PreflightPanel;
class RouteForm;
class Session;

//! What is about to be sent. A value.
struct SendPlan
{
    RedriveAction action = RedriveAction::Replay; //!< Replay or Republish
    bool choosesDestination = false;
    DeadLetter letter = {}; //!< as shown
    QByteArray payload = {}; //!< for Republish
    EditableText base = {}; //!< for the comparison
    QString typed = {};
    bool edited = false; //!< the payload
    std::optional<std::vector<Header>> headers = std::nullopt; //!< for Republish: edited, in place of the letter's own
    bool isEnvelope = false; //!< payload has the form of the broker's envelope, whoever put it there
    std::optional<DeadLetter> row = std::nullopt; //!< as the broker listed it, where that is not as shown
    QByteArray wrapper = {}; //!< for Republish: the failure record, if \c letter is its original message
};

//! Before a replay or a republish: where to, under which id, what changes, and who else is affected.
class SendDialog : public ConfirmationDialog
{
    Q_OBJECT
public:
    //! \a settings remembers how the comparison is shown; null: nothing does.
    SendDialog(const SendPlan &plan, Session *session, QSettings *settings, QWidget *parent);

    [[nodiscard]] const SendPlan &plan() const { return m_plan; }
    [[nodiscard]] Destination destination() const;
    //! None when the broker is to put it back where it came from.
    [[nodiscard]] std::optional<Destination> changedDestination() const;
    [[nodiscard]] bool removesOriginal() const;

    [[nodiscard]] RedriveRequest request() const; //!< as the fields are now

private:
    void addDestination(QFormLayout *form);
    void addFixedPlace(QFormLayout *form);
    void offerPlaces();
    void addFacts(QFormLayout *form);
    void addChoices(QVBoxLayout *column, QSettings *settings);
    void addWhatIsSent(QVBoxLayout *column, QSettings *settings);
    void addHeaders(QVBoxLayout *column);
    void showPrepared();
    void showReset(const QByteArray &before, const QByteArray &after);
    [[nodiscard]] std::vector<Header> sentHeaders() const;
    [[nodiscard]] Destination origin() const;
    [[nodiscard]] std::optional<bool> isStoredOtherwise() const;
    [[nodiscard]] QString whyNot() const;
    [[nodiscard]] QString whyNotHeaders() const;
    [[nodiscard]] QString whyNotThere(const Destination &to) const;
    void reflectHidden();
    void update();
    void recheck();

    SendPlan m_plan;
    QPointer<Session> m_session;
    DialogBody *m_body;
    QComboBox *m_queue;
    QComboBox *m_partition;
    RouteForm *m_route;
    PlainLabel *m_hidden; //!< what cannot be seen of the names
    PreflightPanel *m_preflight;
    FidelityView *m_fidelity;
    QCheckBox *m_keep;
    QCheckBox *m_envelope;
    PlainLabel *m_reason;
    QPushButton *m_confirm;
    PlainLabel *m_id = nullptr;
    PlainLabel *m_size = nullptr;
    QWidget *m_content = nullptr; //!< the diff of the edit, or the line that says that there is none
    DiffView *m_resetDiff = nullptr; //!< replaces it while a retry count in the payload is reset
};

} // namespace dlo
