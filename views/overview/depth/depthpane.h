// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthmark.h"
#include "monitoring/depth/depthspan.h"

#include <QElapsedTimer>
#include <QPointer>
#include <QSet>
#include <QTimer>
#include <QWidget>

class QSettings;
class QStackedWidget;

namespace dlo {

class Banner;
class BrushBar;
class CauseList;
class ChangeTracker;
class DepthChartView;
class DepthKeeper;
class DepthLegend;
class DepthLoader;
class DepthTools;
class ForecastCache;
class PlainLabel;
class Session;
struct DepthDrawing;

//! The total depth of the selected queues over time, stacked by failure cause. It loads data only while it is visible.
class DepthPane final : public QWidget
{
    Q_OBJECT
public:
    //! \a settings must outlive the pane.
    DepthPane(DepthKeeper &keeper, QSettings &settings, QWidget *parent = nullptr);

    void setSession(Session *session); //!< may be null
    //! For the overview, instead: the total of all their queues, with nothing to select and no footer.
    void setSessions(const QList<Session *> &sessions);
    void setKeys(const QList<DepthKey> &keys); //!< empty: all queues
    void setChangeTracker(ChangeTracker &changes); //!< which tells the causes that need a decision
    //! Only the marks and thresholds of the selected queues are drawn.
    void setMarks(const QList<DepthMark> &marks);
    void setThresholds(const QList<DepthThreshold> &thresholds);

    [[nodiscard]] QWidget *tools(); //!< the range and options buttons, for the caller to place
    [[nodiscard]] QBrush causeBrush(const QByteArray &key) const; //!< grey if the cause has no band of its own
    //! Makes the rows of \a list show the colours of their bands, and which band the user points at.
    void link(CauseList &list);
    [[nodiscard]] QList<DepthKey> shownKeys() const; //!< empty: all queues
    [[nodiscard]] DepthChartView *view() { return m_view; }
    [[nodiscard]] const DepthDrawing &drawing() const;
    [[nodiscard]] QList<QByteArray> shownCauses() const; //!< oldest first
    [[nodiscard]] std::optional<qint64> latestDepth() const; //!< empty if the current depth is not in the chart
    [[nodiscard]] DepthSpan span() const { return m_span; }
    [[nodiscard]] bool isFollowing() const { return m_range != Range::Fixed; }
    void showSpan(const DepthSpan &span);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] int heightForPlot(int plotHeight) const; //!< without a footer

Q_SIGNALS:
    void rangeChosen(qint64 from, qint64 to); //!< The list should be filtered to this period.
    void messagesRequested(); //!< The list should be shown.
    void causeColoursChanged();
    void causePointed(const QByteArray &key); //!< empty: none
    void shownKeysChanged();

protected:
    bool event(QEvent *event) override;

private:
    enum class Range : std::uint8_t
    {
        Automatic,
        UntilNow,
        Fixed,
    };

    void buildLayout();
    void connectNavigation();
    void connectSelection();
    void connectSaving();
    [[nodiscard]] EpochMs now() const;
    [[nodiscard]] QStringList causeNames(bool masked) const;
    void follow(const QList<Session *> &sessions);
    [[nodiscard]] bool showsBroker(const QString &broker) const;
    [[nodiscard]] QSet<QByteArray> decidedCauses() const;
    void askForSpan();
    void pointAt(std::optional<int> look);
    void resetScope();
    void applyChosenRange();
    void setSpan(const DepthSpan &span, Range range);
    void followPresent();
    void loadWithin(std::chrono::milliseconds delay);
    void load();
    void onLoaded();
    void updateChart();
    void updateAnnotations();
    void updateTooltip();
    void updateTexts();

    QPointer<DepthKeeper> m_keeper;
    QPointer<Session> m_session;
    QList<QPointer<Session>> m_sessions; //!< begins with m_session
    bool m_isOverview = false;
    QString m_broker;
    QList<DepthKey> m_keys;
    QList<DepthMark> m_marks;
    QList<DepthThreshold> m_thresholds;
    QPointer<ChangeTracker> m_changes;
    QSet<QByteArray> m_decided; //!< as of the last load
    QHash<QByteArray, int> m_looks; //!< by cause
    QList<DepthKey> m_shownKeys;
    DepthSpan m_span;
    Range m_range = Range::Automatic;
    bool m_needsFit = true;
    QTimer m_tick;
    QTimer m_loadTimer;
    QElapsedTimer m_loadStart;
    std::chrono::milliseconds m_loadDuration{0};
    DepthLoader *m_loader;
    ForecastCache *m_forecasts;
    DepthTools *m_tools;
    DepthChartView *m_view;
    DepthLegend *m_legend;
    PlainLabel *m_empty;
    Banner *m_notice;
    QStackedWidget *m_footer;
    PlainLabel *m_status;
    BrushBar *m_brush;
};

} // namespace dlo
