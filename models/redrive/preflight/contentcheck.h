// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! How the copies differ from their dead letters, and whether they are valid.
class ContentCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(ContentCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    void checkChange(const CheckedMessage &message);
    void checkEncryption(const CheckedMessage &message);
    void addSample(const CheckedMessage &message);
    void describeFilled();
    void describeMixedEncryption();
    QCoro::Task<> decodeSamples();

    Finding::Rows m_invalid;
    QString m_invalidExample;
    qsizetype m_unvalidated = 0;
    Finding::Rows m_withUnknownFields;
    Finding::Rows m_missed;
    Finding::Rows m_stillInvalid;
    Finding::Rows m_changedEnvelopes;
    Finding::Rows m_movedEnvelopes;
    Finding::Rows m_unwrapped;
    QHash<FilledField, Finding::Rows> m_filled;
    Finding::Rows m_notCompared; //!< CheckedMessage::isNotCompared
    //! The changed messages, by destination and OutgoingMessage::encryptedPlaces.
    QMap<QString, QHash<QSet<QString>, Finding::Rows>> m_encrypted;
    qsizetype m_guessedSpellings = 0;
    bool m_mayMisspell = false;
    qsizetype m_sentDecrypted = 0;
};

} // namespace dlo
