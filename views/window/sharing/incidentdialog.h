// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>

namespace dlo {

struct Incident;

//! What an incident file has on each failure cause. Deletes itself when closed. objectName "incidentDialog".
class IncidentDialog final : public QDialog
{
    Q_OBJECT
public:
    //! It is accepted when the user wants to continue on the broker.
    IncidentDialog(const Incident &incident, QWidget *parent);

    //! Plain text with the note, fixes and runs of the most frequent causes. For a worker.
    [[nodiscard]] static QString causesText(const Incident &incident);
};

} // namespace dlo
