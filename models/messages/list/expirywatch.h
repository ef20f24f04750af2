// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "base/core/job.h"

#include <QObject>
#include <QPointer>
#include <QTimer>

#include <functional>
#include <optional>
#include <vector>

namespace dlo {

class LetterTableModel;

/*! Watches how many letters of a table the broker will drop soon. Letters of which that is not known do not count, nor
   do handled ones and, unless setCountsOverdue(), those whose time is over. Counted on a worker, when the letters
   change and every minute. GUI thread. */
class ExpiryWatch final : public QObject
{
    Q_OBJECT
public:
    static constexpr EpochMs soon = 24LL * 60 * 60 * 1000; //!< milliseconds

    struct Figures
    {
        qint64 letters = 0; //!< that expire within \c soon
        std::optional<EpochMs> first = std::nullopt; //!< when the first of them does

        bool operator==(const Figures &) const = default;
        //! Pure, any thread.
        [[nodiscard]] static Figures of(const EntryList &letters, EpochMs now, bool overdue = false);
    };

    explicit ExpiryWatch(QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    //! For a broker that drops expired letters only some time later.
    void setCountsOverdue(bool counts);
    void setClock(std::function<EpochMs()> clock); //!< another one, for tests
    [[nodiscard]] const Figures &figures() const { return m_figures; }
    [[nodiscard]] EpochMs now() const; //!< by the broker's clock
    void look(); //!< now, instead of a moment later

Q_SIGNALS:
    void changed(); //!< the figures, or the time that is left

private:
    void take(const Figures &figures);

    QPointer<LetterTableModel> m_letters;
    std::function<EpochMs()> m_clock;
    Figures m_figures;
    bool m_countsOverdue = false;
    LatestJob<Figures> m_job;
    QTimer m_delay;
    QTimer m_minute;
};

} // namespace dlo
