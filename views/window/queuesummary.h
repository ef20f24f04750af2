// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "repeats/latestredrive.h"

#include <QFormLayout>
#include <QPointer>
#include <QScrollArea>
#include <QTimer>

namespace dlo {

class DepthStrip;
class PlainLabel;
class RunCard;
class Session;
class Workspace;

//! The state of the listed queue, for the Message pane while no message is shown. Works only while it is visible.
class QueueSummary final : public QScrollArea
{
    Q_OBJECT
public:
    QueueSummary(Workspace &workspace, const DepthStrip &depth, const RunCard &lastRun);

private:
    struct Times
    {
        std::optional<EpochMs> oldest = std::nullopt;
        std::optional<EpochMs> nextExpiry = std::nullopt;
    };

    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void findTimes();
    void showLastRedrive(const QString &queue);
    void refresh();
    [[nodiscard]] QString consumers() const;
    void setRow(QLatin1StringView name, const QString &title, const QString &text); //!< hidden while \a text is empty

    Workspace &m_workspace;
    const DepthStrip &m_depth;
    const RunCard &m_lastRun;
    LatestRedrive m_latest;
    QPointer<Session> m_session;
    LetterGroupsModel m_causes{nullptr};
    LatestJob<Times> m_findingTimes;
    Times m_times;
    QFormLayout *m_form;
    PlainLabel *m_title;
    QTimer m_tick;
};

} // namespace dlo
