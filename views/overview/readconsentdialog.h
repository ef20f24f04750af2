// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>
#include <QPointer>

class QCheckBox;

namespace dlo {

class PlainLabel;
class Session;

//! Asks before the changed DLQs of \a sessions are read, and then has them read. Deletes itself when closed.
class ReadConsentDialog final : public QDialog
{
    Q_OBJECT
public:
    ReadConsentDialog(QList<QPointer<Session>> sessions, QWidget *parent);

    void accept() override;

private:
    QList<QPointer<Session>> m_sessions;
    QCheckBox *m_remember;
    PlainLabel *m_error;
};

} // namespace dlo
