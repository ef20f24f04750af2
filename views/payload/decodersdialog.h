// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/chain/queuedecoders.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace dlo {

class FileField;
class PlainLabel;

//! Sets the decoders of a queue. Accepted when they are saved; deletes itself when closed.
class DecodersDialog final : public QDialog
{
    Q_OBJECT

public:
    //! \a queues: the DLQ, then the message's source if it has one. \a shown is offered for a queue without decoders.
    DecodersDialog(std::shared_ptr<QueueDecoders> store, const QStringList &queues, std::vector<DecoderId> shown,
                   QWidget *parent);

private:
    [[nodiscard]] QLayout *buildSteps();
    void load();
    void showSteps();
    void save();

    std::shared_ptr<QueueDecoders> m_store;
    std::vector<DecoderId> m_shown;
    ChainSettings m_settings;
    QComboBox *m_queue;
    PlainLabel *m_steps;
    QPushButton *m_remove = nullptr;
    QLineEdit *m_command;
    QCheckBox *m_secret;
    FileField *m_schema;
    QLineEdit *m_type;
    QLineEdit *m_ids;
    PlainLabel *m_problem;
};

} // namespace dlo
