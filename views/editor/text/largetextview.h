// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/document/textrows.h"
#include "views/editor/text/byteview.h"
#include "views/editor/text/shownrow.h"

#include <QBasicTimer>

#include <memory>
#include <optional>

namespace dlo {

/*! Text of any size, with lines of any length, to be read: only what is on the screen is read and laid out.
   The bytes are taken for UTF-8 and stay as they are; those that are not are cells of their own. Lines are broken where
   the window ends (TextRows). No colours of a language, no folding: for those there is TextEditor.

    Positions are bytes. */
class LargeTextView final : public ByteView
{
    Q_OBJECT
public:
    explicit LargeTextView(QWidget *parent = nullptr);

    void setBytes(const QByteArray &bytes) override;
    void goTo(qsizetype offset) override;

    //! Marks all of them that can be seen; null: none.
    void setMatches(std::shared_ptr<const std::vector<TextMatch>> matches);
    //! Underlines what is wrong there.
    void setProblem(std::optional<qsizetype> offset);
    void zoomBy(int steps);
    void resetZoom();

Q_SIGNALS:
    void replaced(); //!< by setBytes()

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void timerEvent(QTimerEvent *event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    static constexpr int margin = 4; //!< pixels left of the text

    // Rows on the screen
    [[nodiscard]] TextRows rows() const { return {m_bytes, m_width}; }
    [[nodiscard]] int rowsShown() const;
    [[nodiscard]] qsizetype lastTop() const;
    void measure();
    void layOut() override;
    void readRows();
    void scrollTo(qsizetype top);
    void scrollRows(qsizetype count);
    void onBarAction(int action);
    void ensureVisible();
    void moveTo(qsizetype offset, bool selecting) override;
    void tellPosition();
    // Painting and places
    [[nodiscard]] ShownRow shown(const TextRow &row) const;
    void lay(QTextLayout &layout, const ShownRow &text, const QList<QTextLayout::FormatRange> &formats = {}) const;
    [[nodiscard]] QList<QTextLayout::FormatRange> selectedIn(const TextRow &row, const ShownRow &text) const;
    void paintRow(QPainter &painter, const TextRow &row, int top);
    void addMarks(const TextRow &row, const ShownRow &text, QList<QTextLayout::FormatRange> &formats) const;
    [[nodiscard]] qreal xOf(qsizetype offset) const;
    [[nodiscard]] qsizetype placeInRow(const TextRow &row, qreal x) const;
    [[nodiscard]] qsizetype offsetAt(const QPoint &place) const;
    void dragTo(const QPoint &place);
    // Keys
    bool moveByKey(const QKeyEvent &event) override;
    [[nodiscard]] qsizetype nextCharacter(qsizetype offset) const;
    [[nodiscard]] qsizetype previousCharacter(qsizetype offset) const;
    [[nodiscard]] qsizetype nextWord(qsizetype offset) const;
    [[nodiscard]] qsizetype previousWord(qsizetype offset) const;
    void moveByRows(qsizetype count, bool selecting);
    void goHome(bool selecting);
    void goToEnd(bool selecting);
    void addCopyItems(QMenu *menu) override;
    void selectAll() override;
    void copy() override;

    std::vector<TextRow> m_rows; //!< on the screen, from m_top
    StandIns m_standIns;
    QFont m_plainFont; //!< without the zoom
    QBasicTimer m_dragScroll;
    std::shared_ptr<const std::vector<TextMatch>> m_matches;
    std::optional<qsizetype> m_problem;
    std::optional<qreal> m_goalX; //!< of Up and Down
    qreal m_cell = 8; //!< width of a character
    int m_rowHeight = 16;
    int m_wheel = 0; //!< eighths of a degree that are less than a row
    int m_zoom = 0;
    qsizetype m_width = 80; //!< bytes in a row
    qsizetype m_top = 0; //!< start of the first row on the screen
    qsizetype m_bytesPerStep = 1; //!< of the scroll bar, which counts in int
    bool m_scrolling = false;
    bool m_zooming = false;
};

} // namespace dlo
