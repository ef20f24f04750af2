// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "brokers/failures/failure.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <functional>
#include <optional>
#include <utility>

namespace dlo {

class Session;

//! A message across connections: the profile ID and the message's key.
using LetterId = std::pair<QString, LetterKey>;

/*! The message in the pane. Follows its row in the session's list and reads its details from the broker. It keeps three
   versions, which are all present or all absent: listed(), latest() and shown(). Of a failure record, the latter
   two have the payload and headers of the original message (RepublishRules). */
class CurrentLetter : public QObject
{
    Q_OBJECT
public:
    //! While \a isPayloadEdited, shown() keeps the payload on which the edit is based.
    explicit CurrentLetter(std::function<bool()> isPayloadEdited);

    void setSession(Session *session); //!< null: none
    //! Selects nothing if the session's list does not contain \a key.
    void select(const std::optional<LetterKey> &key);
    void refresh(); //!< compares with the list

    [[nodiscard]] Session *session() const;
    [[nodiscard]] const QString &connection() const { return m_connection; } //!< profile ID of the last session
    [[nodiscard]] const std::optional<LetterKey> &key() const { return m_key; }
    [[nodiscard]] std::optional<LetterId> id() const;
    //! The list's row, never decrypted here. This is what the journal gets.
    [[nodiscard]] const std::optional<DeadLetter> &listed() const { return m_listed; }
    //! With its details, and the payload that the broker has now.
    [[nodiscard]] const std::optional<DeadLetter> &latest() const { return m_latest; }
    //! With its details, and the payload that was loaded into the editor.
    [[nodiscard]] const std::optional<DeadLetter> &shown() const { return m_shown; }
    //! The payload of shown() is the original message of the failure record that listed() has.
    [[nodiscard]] bool isUnwrapped() const;
    //! The draft in the editor is of the whole failure record.
    [[nodiscard]] bool editsWrapper() const { return m_original && !isUnwrapped(); }
    //! shown() as the DLQ has it, with the failure record. Requires a message.
    [[nodiscard]] DeadLetter whole() const;
    [[nodiscard]] bool isGone() const { return m_gone; } //!< no longer in the DLQ
    [[nodiscard]] bool isBusy() const; //!< an action on it is in progress
    //! Changes with every select(), so that late results can be dropped.
    [[nodiscard]] quint64 generation() const { return m_generation; }

    //! The broker is being asked for the plain text.
    [[nodiscard]] bool isDecrypting() const { return m_decrypting; }
    void stopDecrypting() { m_decrypting = false; }
    void setShownPayload(const QByteArray &payload, Protection protection, const QString &keyName);
    void showLatest();

Q_SIGNALS:
    void shownChanged(); //!< except by select()
    void goneChanged(bool gone);
    void latestPayloadChanged(); //!< while the payload is edited
    void refreshed();
    //! \a reload: the editor was waiting for the payload, or shown() now has one that it did not have.
    void detailsRead(bool reload);
    void decryptionFailed(const dlo::Error &error);

private:
    void follow(const DeadLetter &row);
    void unwrap();
    QCoro::Task<void> readDetails();

    std::function<bool()> m_isPayloadEdited;
    QPointer<Session> m_session;
    QString m_connection;
    std::optional<LetterKey> m_key;
    std::optional<DeadLetter> m_listed;
    std::optional<DeadLetter> m_latest;
    std::optional<DeadLetter> m_shown;
    std::optional<WrappedMessage> m_original;
    QTimer m_detailsTimer;
    quint64 m_generation = 0;
    bool m_gone = false;
    bool m_decrypting = false;
};

} // namespace dlo
