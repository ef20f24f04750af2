// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/bytebuffer.h"
#include "payload/bytesearch.h"

#include <QAbstractScrollArea>

#include <functional>
#include <optional>

class QMenu;

namespace dlo {

//! The base of the views that edit a ByteBuffer: cursor, selection, undo, the standard keys and their menu.
class ByteView : public QAbstractScrollArea
{
    Q_OBJECT
public:
    static constexpr qsizetype maxCopied = qsizetype(8) * 1024 * 1024; //!< bytes that fit on a clipboard

    virtual void setBuffer(const ByteBuffer &buffer, bool editable) = 0; //!< forgets the one before
    virtual void setEditable(bool editable) { m_editable = editable; } //!< the bytes stay
    [[nodiscard]] const ByteBuffer &buffer() const { return m_buffer; }
    [[nodiscard]] bool isEditable() const { return m_editable; }
    [[nodiscard]] qsizetype cursor() const { return m_cursor; }
    [[nodiscard]] bytesearch::Match selection() const;
    virtual void goTo(qsizetype offset) { moveTo(offset, false); }
    void select(qsizetype from, qsizetype size); //!< without taking the focus
    void revert(); //!< can be undone
    void fillMenu(QMenu *menu); //!< undo, copy and the like, for a menu that is shown once

Q_SIGNALS:
    void edited(qsizetype offset, qsizetype removed, qsizetype added);
    void moved(); //!< the cursor, or its insert mode changed
    void refused(const QString &why);
    void leaveRequested(); //!< Escape: the keyboard wants out

protected:
    explicit ByteView(QWidget *parent);

    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

    virtual void layOut() = 0;
    virtual void moveTo(qsizetype offset, bool selecting) = 0;
    virtual bool moveByKey(const QKeyEvent &event) = 0;
    virtual bool editByKey(const QKeyEvent &event) = 0;
    virtual void showStep(const ByteBuffer::Stepped &stepped) = 0; //!< after an undo, a redo or a revert
    virtual void selectAll() { select(0, m_buffer.size()); }
    virtual void removeSelection() = 0;
    virtual bool copy() = 0; //!< false: refused, or nothing is selected
    virtual void cut() = 0;
    virtual void paste() = 0;
    virtual void addCopyItems(QMenu *menu) = 0;

    [[nodiscard]] bool mayCopy(); //!< refuses more than maxCopied
    void addItem(QMenu *menu, const QString &text, const QKeySequence &key, bool enabled,
                 const std::function<void()> &what);

    ByteBuffer m_buffer;
    qsizetype m_cursor = 0;
    qsizetype m_anchor = 0;
    bool m_editable = false;

private:
    void step(const std::optional<ByteBuffer::Stepped> &stepped);
};

} // namespace dlo
