// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handling.h"

#include <QPointer>
#include <QToolButton>

class QActionGroup;

namespace dlo {

class Session;

//! Chooses which states and which time range the list reads from the broker. Hidden unless Capabilities::readsRanges.
class RangeButton final : public QToolButton
{
    Q_OBJECT
public:
    explicit RangeButton(QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none
    void openChoices();

private:
    void addStates(QMenu *menu);
    void addTimes(QMenu *menu);
    void reflect();
    [[nodiscard]] ReadRange range() const;
    [[nodiscard]] QString timeText() const;
    void setTimes(std::optional<qint64> since, std::optional<qint64> until);

    QPointer<Session> m_session;
    QActionGroup *m_states; //!< in the order of StateFilter
};

} // namespace dlo
