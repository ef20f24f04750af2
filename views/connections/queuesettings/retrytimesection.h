// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/connections/queuesettings/queuesection.h"

class QComboBox;
class QLineEdit;

namespace dlo {

//! The retry time of a queue, or of a DLQ's source.
class RetryTimeSection final : public QueueSection
{
    Q_OBJECT
public:
    RetryTimeSection(const QString &selected, Session &session, ProfileStore &profiles);

    [[nodiscard]] bool isChanged() const override;
    QCoro::Task<QString> save() override;

private:
    void listQueues(const QString &selected);
    [[nodiscard]] QString savedTime() const;

    ProfileStore &m_profiles;
    QComboBox *m_queue;
    QLineEdit *m_time;
};

} // namespace dlo
