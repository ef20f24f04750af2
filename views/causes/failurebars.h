// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/causes/barlayout.h"

#include <QTimer>
#include <QWidget>

namespace dlo {

/*! Draws how many letters failed when, and lets a stretch of time be brushed: by dragging, or with the arrow keys and
   Shift. Esc takes it back. objectName "failureBars". */
class FailureBars final : public QWidget
{
    Q_OBJECT
public:
    using Range = std::optional<std::pair<EpochMs, EpochMs>>;

    explicit FailureBars(QWidget *parent = nullptr);

    void setCounts(const FailureCounts &counts);
    void setRange(const Range &range); //!< as it is in force; tells nobody
    [[nodiscard]] const Range &range() const { return m_range; }
    //! What is under the pointer or the cursor, or else all, in words.
    [[nodiscard]] QString reading() const;
    [[nodiscard]] const BarLayout &bars() const { return m_bars; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void brushed(const dlo::FailureBars::Range &range); //!< by the person
    void readingChanged();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    void layOut();
    void brush(size_t from, size_t to, bool now);
    void tell();
    void clear();
    void moveCursor(size_t to, bool extend);
    void reflect();
    [[nodiscard]] QString words(size_t first, size_t last) const;

    FailureCounts m_counts;
    BarLayout m_bars;
    Range m_range;
    std::optional<size_t> m_pointed; //!< bar under the pointer
    std::optional<size_t> m_anchor; //!< bar where the brush began
    size_t m_cursor = 0; //!< bar, for keys
    bool m_dragging = false;
    QTimer m_tellLater; //!< a key that is held down
};

} // namespace dlo
