// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/sharing/incidentsourcedialog.h"

#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/text/visibletext.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

IncidentSourceDialog::IncidentSourceDialog(Workspace &workspace, const QString &queue, QWidget *parent)
    : QDialog(parent)
    , m_connection(new QComboBox(this))
    , m_queue(namedWidget<QComboBox>("incidentSourceQueue", this))
{
    setUpDialog(this, "incidentSource", tr("Choose a connection"));
    for (const ConnectionProfile &profile : workspace.profiles().profiles()) {
        if (!isFileConnection(profile))
            m_connection->addItem(visible(profile.name), profile.id);
    }
    m_queue->setEditable(true);
    m_queue->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_queue->setEditText(queue);

    auto *form = new QFormLayout;
    form->addRow(tr("Co&nnection:"), m_connection);
    form->addRow(tr("DL&Q:"), m_queue);
    auto *buttons = dialogButtons(this, QDialogButtonBox::Open | QDialogButtonBox::Cancel, &QDialog::accept);
    auto *column = dialogColumn(this);
    column->addWidget(wrappedLabel("incidentSourceNote"_L1, this,
                                   m_connection->count() > 0
                                       ? tr("The file names no broker. Where are its dead letters?")
                                       : tr("First add a connection to the broker that has these dead letters.")));
    column->addLayout(form);
    column->addWidget(buttons);

    const auto updateButton = [this, open = buttons->button(QDialogButtonBox::Open)] {
        open->setEnabled(!profileId().isEmpty() && !this->queue().isEmpty());
    };
    const auto listQueues = [this, &workspace] {
        const QString typed = this->queue();
        m_queue->clear();
        const Session *session = workspace.session(profileId());
        for (const Queue &each : session ? session->queues() : std::vector<Queue>()) {
            if (each.isDeadLetterQueue() || !session->info().capabilities.deadLetterQueues)
                m_queue->addItem(each.name);
        }
        m_queue->setEditText(typed);
    };
    connect(m_connection, &QComboBox::currentIndexChanged, this, listQueues);
    connect(m_queue, &QComboBox::editTextChanged, this, updateButton);
    listQueues();
    updateButton();
    resize(28 * fontMetrics().height(), sizeHint().height());
}

QString IncidentSourceDialog::profileId() const
{
    return m_connection->currentData().toString();
}

QString IncidentSourceDialog::queue() const
{
    return m_queue->currentText().trimmed();
}

} // namespace dlo
