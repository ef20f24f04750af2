// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/decryptioncontroller.h"

#include "base/core/job.h"
#include "session/decryptionkeys.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "views/messages/message/draftcontroller.h"
#include "views/editor/payload/keysdialog.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadpanel.h"
#include "payload/chain/decryption.h"
#include "views/common/namedparts.h"

#include <QAction>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

DecryptionController::DecryptionController(CurrentLetter &current, const PayloadPanel &payload, DraftController &drafts,
                                           Banner &banner, QWidget *dialogParent)
    : m_current(current)
    , m_payload(payload)
    , m_drafts(drafts)
    , m_banner(banner)
    , m_dialogParent(dialogParent)
    , m_openKeys(namedAction("actionLetterKeys", tr("Decryption &keys…"), &banner))
    , m_showPlainText(namedAction("actionShowOpened", tr("Show p&lain text"), &banner))
{
    banner.setClosable(false);
    m_openKeys->setEnabled(false);
    connect(m_openKeys, &QAction::triggered, this, &DecryptionController::openKeysDialog);
    connect(m_showPlainText, &QAction::triggered, this, &DecryptionController::showPlainText);
    connect(&drafts, &DraftController::originalRestored, this, &DecryptionController::decrypt);
    connect(&current, &CurrentLetter::detailsRead, this, [this](bool reload) {
        if (reload)
            decrypt();
    });
}

void DecryptionController::setKeys(DecryptionKeys *keys)
{
    if (m_keys)
        m_keys->disconnect(this);
    m_keys = keys;
    m_openKeys->setEnabled(keys);
    if (keys)
        connect(keys, &DecryptionKeys::changed, this, &DecryptionController::decrypt);
    decrypt();
}

void DecryptionController::openKeysDialog()
{
    if (!m_keys)
        return;
    if (!m_dialog) {
        m_dialog = new KeysDialog(*m_keys, m_dialogParent); // deletes itself when closed
        m_dialog->setEnvelope(envelopeBytes());
    }
    m_dialog->show();
    raiseWindow(m_dialog);
}

bool DecryptionController::showsEnvelope() const
{
    const auto &shown = m_current.shown();
    return shown && shown->protection == Protection::Envelope && !m_current.isDecrypting();
}

//! Also after it has been decrypted. Empty if the broker returned no envelope.
QByteArray DecryptionController::envelopeBytes() const
{
    for (const auto *letter : {&m_current.shown(), &m_current.listed()}) {
        if (*letter && (*letter)->protection == Protection::Envelope)
            return (*letter)->payload.bytes();
    }
    return {};
}

void DecryptionController::decrypt()
{
    const auto attempt = ++m_attempt;
    m_running = false;
    m_plainText.reset();
    m_problem = envelope::Problem::WrongKeyOrDamaged;
    if (m_dialog)
        m_dialog->setEnvelope(envelopeBytes());
    if (!showsEnvelope() || !m_keys)
        return updateBanner();
    const QPointer self(this);
    m_keys->read(); // emits changed(), possibly at once
    if (!self || attempt != m_attempt)
        return;
    const auto tryKeys = [json = envelopeBytes(), usable = m_keys->usable()]() -> Attempt {
        auto opened = envelope::openWithAny(json, usable.values);
        if (!opened && Decryption({usable.values.begin(), usable.values.end()}).decode(json))
            return PlainText{.bytes = json, .keyName = {}}; // a producer's envelope, which the decoders open
        if (!opened)
            return std::unexpected(opened.error());
        return PlainText{.bytes = std::move(opened->plain), .keyName = usable.names[opened->key]};
    };
    if (m_current.shown()->payload.size() <= PayloadEditor::syncLimit)
        return finish(tryKeys());
    m_running = true;
    onWorker(tryKeys).then(this, [this, attempt](const Attempt &result) {
        if (attempt == m_attempt)
            finish(result);
    });
    updateBanner();
}

void DecryptionController::finish(const Attempt &attempt)
{
    m_running = false;
    if (attempt)
        m_plainText = *attempt;
    else
        m_problem = attempt.error();
    if (m_plainText && !m_payload.isEdited() && !m_drafts.isLoading())
        showPlainText();
    else
        updateBanner();
}

void DecryptionController::showPlainText()
{
    if (!m_plainText || !m_current.shown())
        return;
    const auto plain = *std::exchange(m_plainText, std::nullopt);
    m_current.setShownPayload(
        plain.bytes, plain.bytes == envelopeBytes() ? Protection::Plain : Protection::DecryptedHere, plain.keyName);
    m_drafts.replaceWithOriginal();
    updateBanner();
}

void DecryptionController::updateBanner()
{
    if (!showsEnvelope() || m_running)
        m_banner.dismiss();
    else if (m_plainText)
        m_banner.show(Banner::Kind::Info, explanation(), m_showPlainText);
    else
        m_banner.show(Banner::Kind::Warning, explanation(), m_openKeys);
    Q_EMIT stateChanged();
}

sentences::Message DecryptionController::explanation() const
{
    using Problem = envelope::Problem;
    if (m_plainText)
        return {tr("Key “%1” decrypts this payload. Your edits to the encrypted envelope are still shown.")
                    .arg(visible(m_plainText->keyName)),
                tr("Showing the plain text discards your edits.")};
    if (m_problem == Problem::BadBase64 || m_problem == Problem::BadSizes)
        return {tr("This payload looks encrypted, but its envelope is damaged or holds other data."),
                tr("No key can decrypt it. If it was never encrypted, you can send it unchanged.")};
    if (!m_keys || m_keys->keys().empty())
        return {tr("This payload is encrypted. The broker did not decrypt it, and no key is configured."),
                tr("Add the key that the broker used to encrypt it.")};
    if (!m_keys->isRead())
        return {tr("This payload is encrypted. Reading keys from the keychain…"),
                tr("A system dialog may be waiting for your input.")};
    for (const auto &key : m_keys->keys()) {
        if (key.place == DecryptionKeys::Place::NotRead && key.trouble) {
            const auto why = sentences::ofError(*key.trouble);
            return {tr("This payload is encrypted, and the keys could not be read. %1").arg(why.what), why.next};
        }
    }
    const auto usable = int(m_keys->usable().values.size());
    return {tr("This payload is encrypted, and none of the %Ln configured key(s) decrypts it.", nullptr, usable),
            tr("Add the key that encrypted it; the queue may have used a different key at the time. No key can decrypt "
               "a damaged envelope.")};
}

} // namespace dlo
