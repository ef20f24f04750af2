// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveplan.h"
#include "session/actionpolicy.h"

#include <QWidget>

#include <optional>

class QCheckBox;
class QLineEdit;

namespace dlo {

class PaceForm;
class PlainLabel;
class RouteForm;
class StartForm;

//! The folded options in the review of a plan: destination, pacing, start time and background details.
class AdvancedForm final : public QWidget
{
    Q_OBJECT
public:
    AdvancedForm(RedriveAction action, const ActionPolicy &policy, bool choosesDestination, QWidget *parent);

    void setHasFifoGroups(bool has);
    [[nodiscard]] std::optional<Destination> destination() const; //!< nothing: each message's source
    void setDestination(const std::optional<Destination> &to);
    [[nodiscard]] RunOptions pace() const;
    void setPace(const RunOptions &pace);
    //! Takes the order from \a suggested as the defaults that summary() compares with.
    void setDefaults(const RunOptions &suggested);
    [[nodiscard]] std::optional<EpochMs> startsAt() const; //!< nothing: immediately
    //! Why the settings cannot be used; empty if they can.
    [[nodiscard]] QString problem() const;

    void setDetails(const QString &text);
    [[nodiscard]] RouteForm &route() const { return *m_route; }

    [[nodiscard]] QStringList summary() const; //!< a phrase for each setting that is not at its default
    [[nodiscard]] bool hasChanges() const; //!< from the defaults

Q_SIGNALS:
    void effectsChanged(); //!< destination or order: the dry run is out of date
    void changed(); //!< problem() or summary() may have changed

private:
    QWidget *buildDestination(bool hasFifoGroups);

    QCheckBox *m_elsewhere = nullptr;
    QLineEdit *m_queue = nullptr;
    QLineEdit *m_partition = nullptr;
    RouteForm *m_route = nullptr;
    PaceForm *m_pace = nullptr;
    StartForm *m_start = nullptr;
    PlainLabel *m_details = nullptr;
    RunOptions m_defaults;
};

} // namespace dlo
