// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/queuedecoders.h"
#include <QPushButton>
#include "views/connections/queuesettings/queuesection.h"

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace dlo {

class FileField;
class PlainLabel;

//! The decoders of a queue.
class DecodersSection final : public QueueSection
{
    Q_OBJECT

public:
    //! \a queues: the DLQ, then the message's source if it has one. \a shown is offered for a queue without decoders.
    DecodersSection(const QStringList &queues, std::vector<DecoderId> shown, Session &session);

    //! Also while it is shown, because saving reads the schema file again.
    [[nodiscard]] bool isChanged() const override { return m_isEdited || (isVisible() && !m_settings.steps.empty()); }
    QCoro::Task<QString> save() override;

private:
    [[nodiscard]] QLayout *buildSteps();
    void load();
    void showSteps();
    void onEdited();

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
    bool m_isEdited = false;
};

} // namespace dlo
