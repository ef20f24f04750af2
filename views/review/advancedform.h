// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveplan.h"

#include <QPointer>
#include <QWidget>

class QCheckBox;

namespace dlo {

class DestinationForm;
class PaceForm;
class PlainLabel;
class PlanDraft;
class Session;
class StartForm;

//! The folded options of a review: the destination and, for a run, pacing, start time and background details.
class AdvancedForm final : public QWidget
{
    Q_OBJECT
public:
    AdvancedForm(const QString &name, const PlanDraft &draft, bool choosesDestination, Session &session,
                 QWidget *parent);

    [[nodiscard]] DestinationForm &destination() const { return *m_destination; }
    void setHasFifoGroups(bool has);
    [[nodiscard]] std::optional<RunOptions> pace() const; //!< nothing for a single message
    //! summary() compares with them. With \a follows, an order or pacing at the old default takes the new one.
    void setDefaults(const RunOptions &defaults, bool follows);
    [[nodiscard]] std::optional<EpochMs> startsAt() const; //!< nothing: immediately
    void turnOffPacing();
    //! The user lets the run send after the connection has locked again.
    [[nodiscard]] bool outlastsUnlock() const;
    [[nodiscard]] QString problem() const; //!< why the settings cannot be used; empty if they can
    void setDetails(const QString &text);

    [[nodiscard]] QStringList summary() const; //!< a phrase for each setting that is not at its default
    [[nodiscard]] bool hasChanges() const; //!< from the defaults

Q_SIGNALS:
    void effectsChanged(); //!< destination or order: the dry run is out of date
    void changed(); //!< problem() or summary() may have changed

private:
    [[nodiscard]] bool needsUnlockLater() const;

    QPointer<Session> m_session;
    DestinationForm *m_destination;
    // Null for a single message.
    PaceForm *m_pace = nullptr;
    StartForm *m_start = nullptr;
    QCheckBox *m_outlasts = nullptr;
    PlainLabel *m_details = nullptr;
    RunOptions m_defaults;
};

} // namespace dlo
