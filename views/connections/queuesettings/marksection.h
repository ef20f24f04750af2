// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/connections/queuesettings/queuesection.h"

#include <utility>

class QComboBox;
class QLineEdit;

namespace dlo {

class Banner;

//! Marks a queue as a DLQ, with a default destination, or as live.
class MarkSection final : public QueueSection
{
    Q_OBJECT
public:
    enum class Mark : std::uint8_t
    {
        None,
        DeadLetters,
        Live
    };

    MarkSection(const QString &queue, Session &session, ProfileStore &profiles);

    void choose(Mark mark);
    [[nodiscard]] bool isChanged() const override { return entered() != m_saved; }
    [[nodiscard]] bool isRisky() const override;
    QCoro::Task<QString> save() override;

private:
    using Value = std::pair<Mark, QString>; //!< with the destination

    [[nodiscard]] Value entered() const;
    [[nodiscard]] bool becomesDlq() const;
    void listDestinations();
    void updateUi();

    ProfileStore &m_profiles;
    QString m_queue;
    queuemarking::Risk m_risk;
    Value m_saved;
    QComboBox *m_mark;
    QComboBox *m_destination;
    Banner *m_warning;
};

//! Adds a queue to a connection that cannot list its queues.
class AddQueueSection final : public QueueSection
{
    Q_OBJECT
public:
    AddQueueSection(Session &session, ProfileStore &profiles);

    [[nodiscard]] bool isChanged() const override { return true; }
    QCoro::Task<QString> save() override;

private:
    ProfileStore &m_profiles;
    QLineEdit *m_queue;
};

} // namespace dlo
