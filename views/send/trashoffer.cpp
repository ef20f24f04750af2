// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/trashoffer.h"

#include "journal/trash/trashencryption.h"
#include "redrive/preflight/preflight.h"
#include "session/session.h"
#include "views/send/confirmationdialog.h"

namespace dlo {

TrashOffer::TrashOffer(Session *session, QWidget *parent)
    : QCheckBox(tr("Keep this connection's decrypted payloads in the trash, encrypted"), parent)
    , m_session(session)
{
    setToolTip(tr("They can then be searched and redriven. The key is stored in the system keychain. Errors and "
                  "headers are not encrypted. You can change "
                  "this in the connection's settings."));
    connect(this, &QCheckBox::clicked, this, &TrashOffer::save);
    for (QWidget *ancestor = parent; ancestor; ancestor = ancestor->parentWidget()) {
        if (const auto *dialog = qobject_cast<ConfirmationDialog *>(ancestor)) {
            connect(dialog, &ConfirmationDialog::confirmed, this, [this] {
                if (isHidden() || !m_session)
                    return;
                const TrashEncryption &encryption = TrashEncryption::of(m_session->journal());
                if (const QString id = m_session->profile().id; encryption.choiceOf(id) == TrashChoice::Undecided)
                    std::ignore = encryption.choose(id, TrashChoice::LeaveOut); // or else the next review asks again
            });
            break;
        }
    }
}

void TrashOffer::showFor(const Preflight &preflight)
{
    if (!m_session)
        return;
    const TrashChoice choice = TrashEncryption::of(m_session->journal()).choiceOf(m_session->profile().id);
    setChecked(choice == TrashChoice::Encrypt);
    const bool lacksKey = preflight.haltError() && isTrashKeyError(*preflight.haltError());
    if (lacksKey || (choice == TrashChoice::Undecided && preflight.report().decrypted > 0))
        show();
}

void TrashOffer::save()
{
    if (!m_session)
        return;
    const auto saved = TrashEncryption::of(m_session->journal())
                           .choose(m_session->profile().id, isChecked() ? TrashChoice::Encrypt : TrashChoice::LeaveOut);
    if (saved) {
        Q_EMIT chosen();
    } else {
        toggle();
        Q_EMIT notSaved(saved.error());
    }
}

} // namespace dlo
