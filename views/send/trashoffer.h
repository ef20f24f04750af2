// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"

#include <QCheckBox>
#include <QPointer>

namespace dlo {

class Preflight;
class Session;

/*! The review's offer to keep decrypted payloads in the trash, encrypted. It appears until the connection has an
    answer, and again when the key is unavailable. Confirming the review without selecting it answers no. */
class TrashOffer : public QCheckBox
{
    Q_OBJECT

public:
    TrashOffer(Session *session, QWidget *parent);

    void showFor(const Preflight &preflight);

Q_SIGNALS:
    void chosen();
    void notSaved(const dlo::Error &error);

private:
    void save();

    QPointer<Session> m_session;
};

} // namespace dlo
