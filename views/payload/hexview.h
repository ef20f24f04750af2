// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/editor/byteview.h"
#include "views/payload/hexlayout.h"

namespace dlo {

/*! Bytes in hex and as characters, of any size: only what is on the screen is read. Typing overwrites, after Insert it
   inserts. Bytes that were changed are bold and underlined. */
class HexView final : public ByteView
{
    Q_OBJECT
public:
    explicit HexView(QWidget *parent = nullptr);

    void setBuffer(const ByteBuffer &buffer, bool editable) override;
    [[nodiscard]] bool isInserting() const { return m_inserting; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    bool focusNextPrevChild(bool next) override;

private:
    using Range = bytesearch::Match;
    [[nodiscard]] qsizetype offsetAt(const QPoint &place, bool *inText) const;
    [[nodiscard]] qint64 topLine() const;
    [[nodiscard]] int linesShown() const;
    void layOut() override;
    void moveTo(qsizetype offset, bool selecting) override;
    void ensureVisible();
    void paintLine(QPainter &painter, qint64 line, int top, const QByteArray &bytes, const std::vector<bool> &changed);
    void paintByte(QPainter &painter, qsizetype offset, int top, int byte, bool changed);
    bool moveByKey(const QKeyEvent &event) override;
    bool editByKey(const QKeyEvent &event) override;
    void typeDigit(int digit);
    void typeBytes(const QByteArray &bytes);
    void put(Range where, QByteArrayView with, bool joins = false);
    void remove(Range where);
    void showStep(const ByteBuffer::Stepped &stepped) override { moveTo(stepped.offset, false); }
    void addCopyItems(QMenu *menu) override;
    void removeSelection() override { remove(selection()); }
    bool copySelection(bool asText);
    bool copy() override { return copySelection(m_inText); }
    void cut() override;
    void paste() override;
    void tellPosition();

    HexLayout m_layout;
    int m_lineHeight = 16;
    qint64 m_linesPerStep = 1; //!< of the scroll bar, which counts in int
    bool m_inText = false; //!< the cursor is in the characters
    bool m_secondDigit = false;
    bool m_inserting = false;
};

} // namespace dlo
