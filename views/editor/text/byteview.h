// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/document/textsearch.h"

#include <QAbstractScrollArea>

#include <functional>

class QMenu;

namespace dlo {

//! The base of the read-only views of bytes: cursor, selection, the standard keys and their menu.
class ByteView : public QAbstractScrollArea
{
    Q_OBJECT
public:
    static constexpr qsizetype maxCopied = qsizetype(8) * 1024 * 1024; //!< bytes that fit on a clipboard

    virtual void setBytes(const QByteArray &bytes) = 0;
    [[nodiscard]] const QByteArray &bytes() const { return m_bytes; }
    [[nodiscard]] qsizetype cursor() const { return m_cursor; }
    [[nodiscard]] TextMatch selection() const;
    [[nodiscard]] QByteArray selectedBytes() const; //!< none of more than maxCopied
    virtual void goTo(qsizetype offset) { moveTo(offset, false); }
    void select(qsizetype from, qsizetype size); //!< without taking the focus
    void fillMenu(QMenu *menu); //!< copy and select all, for a menu that is shown once

Q_SIGNALS:
    void moved(); //!< the cursor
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
    virtual void selectAll() { select(0, m_bytes.size()); }
    virtual void copy() = 0;
    virtual void addCopyItems(QMenu *menu) = 0;

    [[nodiscard]] bool mayCopy(); //!< refuses more than maxCopied
    void addItem(QMenu *menu, const QString &text, const QKeySequence &key, bool enabled,
                 const std::function<void()> &what);

    QByteArray m_bytes;
    qsizetype m_cursor = 0;
    qsizetype m_anchor = 0;
};

} // namespace dlo
