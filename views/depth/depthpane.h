// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthchoice.h"
#include "views/depth/depthmark.h"

#include <QList>
#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <memory>
#include <optional>

class QSettings;

namespace dlo {

class Banner;
class BrushBar;
class DepthChartView;
class DepthContent;
class DepthKeeper;
class DepthLegend;
class DepthLoader;
class DepthSaver;
class DepthSource;
class DepthTools;
class PlainLabel;
class Session;

/*! Depth over time of the selected queues and groups: the eight that reach highest, and the sum of the others; from the
   kept history, or without one from the samples of this run. A gap in the samples is a gap in the line. Reads and draws
   only while it can be seen. objectNames: "depthChart", "depthLegend", "depthReadout", "depthEmpty", "depthBanner",
   "depthNotice" and those of DepthTools and BrushBar. */
class DepthPane final : public QWidget
{
    Q_OBJECT
public:
    static constexpr int mostSeries = DepthChoice::mostSeries;

    explicit DepthPane(QWidget *parent = nullptr);
    ~DepthPane() override;

    //! Where options are kept; must outlive this.
    void setSettings(QSettings *settings);
    void setKeeper(DepthKeeper *keeper); //!< null: none
    void setSession(Session *session); //!< null: none
    //! Empty: all queues.
    void setKeys(const QList<DepthKey> &keys);
    //! In any order. Only those of the selected queues and groups are drawn.
    void setMarks(const QList<DepthMark> &marks);
    void setThresholds(const QList<DepthThreshold> &thresholds);
    //! Curves from elsewhere than from the session, for tests and benchmarks.
    void setSource(std::unique_ptr<DepthSource> source);
    //! Another wall clock, for tests.
    void setClock(std::function<EpochMs()> clock);

    [[nodiscard]] QPointer<Session> session() const { return m_session; }
    [[nodiscard]] const QList<DepthKey> &keys() const;
    [[nodiscard]] int colourSlot(const DepthKey &key) const; //!< see seriesPen()
    //! Another source of the session's curves; null without a session.
    [[nodiscard]] std::unique_ptr<DepthSource> makeSource() const;
    [[nodiscard]] DepthChartView *view() { return m_view; }
    //! Those that are drawn each for itself, sorted.
    [[nodiscard]] QList<DepthKey> shownKeys() const;
    [[nodiscard]] DepthSpan span() const { return m_span; }
    [[nodiscard]] qint64 arrivals(const DepthSpan &span) const; //!< in all series, as far as the chart has read them
    [[nodiscard]] bool isFollowing() const { return m_following; }
    void showSpan(const DepthSpan &span); //!< and no longer follows the present

Q_SIGNALS:
    //! The letters that failed then are wanted.
    void rangeChosen(qint64 from, qint64 to);
    void scopeChanged(); //!< the session, the keys or the source; also while hidden

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool event(QEvent *event) override;

private:
    void build();
    void connectParts();
    void fitLegend();
    void chooseSource();
    void follow();
    void lookAt(const DepthSpan &span);
    void onSamples();
    [[nodiscard]] bool needsReading() const;
    void settleSoon();
    void settle();
    void read();
    void onLoaded();
    void compose(); //!< what is drawn
    void place(); //!< where it is drawn
    void reflectLegend();
    void reflectValues();
    void reflectBrush();
    void reflectEmptiness();
    void reflectTrouble();
    void reflectPolling();
    [[nodiscard]] QStringList caption() const;

    std::function<EpochMs()> m_clock;
    QPointer<Session> m_session;
    QPointer<DepthKeeper> m_keeper;
    QString m_broker; //!< of which the history is shown
    DepthSpan m_span;
    bool m_following = true;
    std::optional<EpochMs> m_simulatedUntil;
    bool m_samplesWait = false; //!< came too soon after the last reading, and may be the last for long
    qint64 m_largest = 0; //!< of the axis; grows at once and shrinks at rest
    EpochMs m_readAt = 0;
    QTimer m_tick;
    QTimer m_settle;
    DepthLoader *m_loader;
    std::unique_ptr<DepthContent> m_content;
    DepthTools *m_tools;
    DepthChartView *m_view;
    DepthLegend *m_legend;
    PlainLabel *m_readout;
    PlainLabel *m_polling;
    PlainLabel *m_empty;
    Banner *m_banner; //!< what goes wrong with the samples
    Banner *m_notice; //!< of the history, and of saving
    BrushBar *m_brush;
    DepthSaver *m_saver;
};

} // namespace dlo
