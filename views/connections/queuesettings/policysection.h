// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/connections/queuesettings/queuesection.h"

class QComboBox;
class QSpinBox;

namespace dlo {

class PlainLabel;

//! Sets or removes the redrive policy of a queue on the broker.
class PolicySection final : public QueueSection
{
    Q_OBJECT
public:
    PolicySection(const QString &queue, Session &session);

    [[nodiscard]] bool isChanged() const override { return m_isEdited; }
    [[nodiscard]] bool isRisky() const override { return m_isEdited && !entered(); }
    QCoro::Task<QString> save() override;

private:
    void load();
    void onEdited();
    void updateUi();
    [[nodiscard]] std::optional<RedrivePolicy> entered() const;
    [[nodiscard]] bool isUnknown() const;
    [[nodiscard]] QString problem() const;

    QComboBox *m_queue;
    QComboBox *m_deadLetters; //!< no current item: the policy is unknown
    QSpinBox *m_count;
    PlainLabel *m_now;
    PlainLabel *m_note;
    bool m_isEdited = false;
};

} // namespace dlo
