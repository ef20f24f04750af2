// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>

class QComboBox;

namespace dlo {

class Workspace;

//! Asks where the messages of a file are that names no broker. Deletes itself when closed.
class IncidentSourceDialog final : public QDialog
{
    Q_OBJECT
public:
    IncidentSourceDialog(Workspace &workspace, const QString &queue, QWidget *parent);

    [[nodiscard]] QString profileId() const;
    [[nodiscard]] QString queue() const;

private:
    QComboBox *m_connection;
    QComboBox *m_queue;
};

} // namespace dlo
