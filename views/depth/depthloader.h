// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthchoice.h"
#include "views/depth/depthsource.h"

#include <QObject>

#include <memory>
#include <optional>
#include <stop_token>
#include <QPointer>
#include <QSettings>

namespace dlo {

/*! Reads what the chart is to draw. What is wanted next supersedes what is being read; until that is there, what was
   read before stays. More is read than is looked at, a span to each side, so that moving along needs no reading at
   first. GUI thread. */
class DepthLoader : public QObject
{
    Q_OBJECT
public:
    //! What was read.
    struct Loaded
    {
        DepthSpan span = {}; //!< of which
        DepthSpan wanted = {}; //!< that was looked at
        EpochMs bucket = 1; //!< stretches in which sums were made, see depthsums::stacked()
        std::vector<DepthSeriesShown> series = {};
        QList<DepthKey> selected = {}; //!< keys(), with queues in place of groups that have no curve
        qsizetype curves = 0; //!< how many there are, the others included
        bool isEmpty() const;
    };

    //! No more points than this are asked for at once: of 500 queues fewer each, and then the eight anew.
    static constexpr int mostPointsInAll = 400'000;

    explicit DepthLoader(QObject *parent = nullptr);
    ~DepthLoader() override;

    void setSettings(QSettings *settings); //!< where substituted colours are kept; null: nowhere
    //! Null: none. Forgets what was read.
    void setSource(std::unique_ptr<DepthSource> source);
    [[nodiscard]] bool hasSource() const { return m_source != nullptr; }
    //! Empty: all queues. A group of which nothing is told stands for its queue.
    void setKeys(const QList<DepthKey> &keys);
    [[nodiscard]] const QList<DepthKey> &keys() const { return m_keys; }
    //! \a pixels wide; one point for each is enough.
    void read(const DepthSpan &span, int pixels);
    [[nodiscard]] int colourSlot(const DepthKey &key) const { return m_choice.slotOf(key); }
    [[nodiscard]] bool isReading() const { return m_reading; }
    [[nodiscard]] const Loaded &loaded() const { return m_loaded; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; } //!< of the last reading

Q_SIGNALS:
    void changed(); //!< loaded() or error()

private:
    struct Wish
    {
        QList<DepthKey> keys;
        DepthSpan span;
        int pixels;
        std::stop_token stop;
    };
    QCoro::Task<void> run(Wish wish);
    void finish(std::optional<Error> error);
    [[nodiscard]] bool isLate(const Wish &wish) const { return wish.stop.stop_requested(); }

    std::unique_ptr<DepthSource> m_source;
    QList<DepthKey> m_keys;
    std::stop_source m_stop;
    DepthChoice m_choice;
    QPointer<QSettings> m_settings;
    Loaded m_loaded;
    std::optional<Error> m_error;
    bool m_reading = false;
};

} // namespace dlo
