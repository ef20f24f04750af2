// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "repeats/latestredrive.h"

#include <QPointer>
#include <QScrollArea>
#include <QTimer>

#include <array>

class QVBoxLayout;

namespace dlo {

class CauseBar;
class ConsumerTable;
class DepthStrip;
class NumberTile;
class PlainLabel;
class RunCard;
class Session;
class TrendChart;
class Workspace;

//! The state of the listed queue, for the Message pane while no message is shown. Works only while it is visible.
class QueueSummary final : public QScrollArea
{
    Q_OBJECT
public:
    QueueSummary(Workspace &workspace, const DepthStrip &depth, const RunCard &lastRun);

Q_SIGNALS:
    void causeRequested(const QString &clause, const QString &text); //!< the filter term, and what it stands for
    void visibilityChanged();

private:
    static constexpr size_t mostCauses = 5;

    //! Of the listed messages.
    struct Times
    {
        std::optional<EpochMs> oldest = std::nullopt;
        std::optional<EpochMs> nextExpiry = std::nullopt;
        qint64 recent = 0; //!< failed in the hour before \c asOf
        qint64 untimed = 0;
        EpochMs asOf = 0;
    };

    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void changeEvent(QEvent *event) override;
    void build();
    void setMutedColour();
    PlainLabel *addHeading(QLatin1StringView name, const QString &text);
    PlainLabel *addLine(QLatin1StringView name, const QString &description);
    void findTimes();
    void refresh();
    [[nodiscard]] bool isRead() const;
    void showDepth(bool isLive);
    void showTimes();
    void showCauses(bool isLive);
    void requestCause(size_t bar);
    void showConsumers();
    void showLastRedrive(const QString &queue);

    Workspace &m_workspace;
    const DepthStrip &m_depth;
    const RunCard &m_lastRun;
    LatestRedrive m_latest;
    QPointer<Session> m_session;
    LetterGroupsModel m_causes{nullptr};
    LatestJob<Times> m_findingTimes;
    std::optional<Times> m_times; //!< nothing: the list has changed since
    QVBoxLayout *m_column;
    PlainLabel *m_title = nullptr;
    NumberTile *m_count = nullptr;
    NumberTile *m_recent = nullptr;
    NumberTile *m_oldest = nullptr;
    PlainLabel *m_expiry = nullptr;
    PlainLabel *m_chartHeading = nullptr;
    PlainLabel *m_trend = nullptr;
    TrendChart *m_chart = nullptr;
    PlainLabel *m_causesHeading = nullptr;
    PlainLabel *m_causesHint = nullptr;
    std::array<CauseBar *, mostCauses> m_bars{};
    std::array<QByteArray, mostCauses> m_keys; //!< GroupValue::key of m_bars
    PlainLabel *m_consumersHeading = nullptr;
    ConsumerTable *m_consumers = nullptr;
    PlainLabel *m_consumersHint = nullptr;
    PlainLabel *m_redriveHeading = nullptr;
    PlainLabel *m_redrive = nullptr;
    QTimer m_tick;
};

} // namespace dlo
