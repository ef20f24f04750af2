// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "redrive/redriverequest.h"
#include "payload/editabletext.h"

#include <QObject>
#include <QPointer>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QSettings;
class QWidget;

namespace dlo {

class DiffView;
class PlainLabel;
class ReviewDialog;
class RouteForm;
class SentBeforeForm;
class Session;

//! What is about to be done with one message. A value.
struct SendPlan
{
    RedriveAction action = RedriveAction::Replay; //!< Replay, Republish or Remove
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

//! Reviews one message, with its edits, in a ReviewDialog named "send" or "delete". The dialog owns it.
class MessageReview final : public QObject
{
    Q_OBJECT
public:
    //! \a settings remembers how the diff is shown, unless it is null. \a window: the dialog's parent.
    MessageReview(const SendPlan &plan, Session *session, QSettings *settings, QWidget *window);

    [[nodiscard]] ReviewDialog *dialog() const { return m_dialog; }
    [[nodiscard]] RedriveRequest request() const; //!< as the fields are now

private:
    void describeDelete();
    void addChoices();
    void addPayload(QSettings *settings);
    void addHeaders();
    void addOptions();
    void addDestination(QFormLayout *form);
    void offerPlaces();
    void showSubject(std::optional<qsizetype> bytes);
    void showPrepared();
    void showReset(const QByteArray &before, const QByteArray &after);
    void showDestination();
    void updateConfirmation();
    void recheck();

    [[nodiscard]] const DeadLetter &row() const { return m_plan.row ? *m_plan.row : m_plan.letter; }
    [[nodiscard]] Destination origin() const { return m_plan.letter.home(); }
    [[nodiscard]] Destination destination() const;
    [[nodiscard]] std::vector<Header> sentHeaders() const;
    [[nodiscard]] std::optional<bool> isStoredOtherwise() const;
    [[nodiscard]] QString confirmation() const;
    [[nodiscard]] QString whyNot() const;
    [[nodiscard]] QString whyNotHeaders() const;
    [[nodiscard]] QString whyNotThere() const;

    ReviewDialog *m_dialog;
    SendPlan m_plan;
    QPointer<Session> m_session;
    std::optional<qsizetype> m_bytes; //!< as the subject states them
    // A delete has none of these.
    PlainLabel *m_hidden = nullptr; //!< the invisible characters in the destination
    QCheckBox *m_envelope = nullptr;
    SentBeforeForm *m_sentBefore = nullptr;
    QComboBox *m_queue = nullptr;
    QComboBox *m_partition = nullptr;
    RouteForm *m_route = nullptr;
    PlainLabel *m_id = nullptr;
    QWidget *m_content = nullptr; //!< the diff of the edit, or the line that says that there is none
    DiffView *m_resetDiff = nullptr; //!< replaces it while a retry count in the payload is reset
    bool m_hasForeignCopy = false; //!< someone else has redriven it
    bool m_hasFidelity = false;
};

} // namespace dlo
