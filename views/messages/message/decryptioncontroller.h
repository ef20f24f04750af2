// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/document/envelope.h"
#include "views/common/text/sentences.h"

#include <QObject>
#include <QPointer>

#include <expected>
#include <optional>

class QAction;

namespace dlo {

class Banner;
class CurrentLetter;
class DecryptionKeys;
class DraftController;
class KeysDialog;
class PayloadPanel;

//! Decrypts the current message with the user's keys if the broker did not, and explains in a banner why it cannot.
class DecryptionController : public QObject
{
    Q_OBJECT
public:
    DecryptionController(CurrentLetter &current, const PayloadPanel &payload, DraftController &drafts, Banner &banner,
                         QWidget *dialogParent);

    void setKeys(DecryptionKeys *keys); //!< not owned; null: none
    void openKeysDialog();
    void decrypt(); //!< if an envelope is shown; large ones on a worker
    [[nodiscard]] bool isRunning() const { return m_running; }

Q_SIGNALS:
    void stateChanged();

private:
    struct PlainText
    {
        QByteArray bytes = {};
        QString keyName = {};
    };
    using Attempt = std::expected<PlainText, envelope::Problem>;

    [[nodiscard]] bool showsEnvelope() const;
    [[nodiscard]] QByteArray envelopeBytes() const;
    void finish(const Attempt &attempt);
    void showPlainText();
    void updateBanner();
    [[nodiscard]] sentences::Message explanation() const;

    CurrentLetter &m_current;
    const PayloadPanel &m_payload;
    DraftController &m_drafts;
    Banner &m_banner;
    QWidget *m_dialogParent;
    QAction *m_openKeys;
    QAction *m_showPlainText;
    QPointer<DecryptionKeys> m_keys;
    QPointer<KeysDialog> m_dialog;
    std::optional<PlainText> m_plainText; //!< held back because the envelope was edited
    envelope::Problem m_problem = envelope::Problem::WrongKeyOrDamaged;
    quint64 m_attempt = 0;
    bool m_running = false;
};

} // namespace dlo
