// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/editor/text/byteview.h"
#include "views/editor/payload/hexlayout.h"

namespace dlo {

//! Bytes in hex and as characters, of any size: only what is on the screen is read.
class HexView final : public ByteView
{
    Q_OBJECT
public:
    explicit HexView(QWidget *parent = nullptr);

    void setBytes(const QByteArray &bytes) override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    bool focusNextPrevChild(bool next) override;

private:
    [[nodiscard]] qsizetype offsetAt(const QPoint &place, bool *inText) const;
    [[nodiscard]] qint64 topLine() const;
    [[nodiscard]] int linesShown() const;
    void layOut() override;
    void moveTo(qsizetype offset, bool selecting) override;
    void ensureVisible();
    void paintByte(QPainter &painter, qsizetype offset, int top, int byte);
    bool moveByKey(const QKeyEvent &event) override;
    void addCopyItems(QMenu *menu) override;
    void copySelection(bool asText);
    void copy() override { copySelection(m_inText); }
    void tellPosition();

    HexLayout m_layout;
    int m_lineHeight = 16;
    qint64 m_linesPerStep = 1; //!< of the scroll bar, which counts in int
    bool m_inText = false; //!< the cursor is in the characters
};

} // namespace dlo
