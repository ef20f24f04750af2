// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"
#include "views/common/text/sentences.h"

#include <QFrame>
#include <QPointer>

class QAction;
class QToolButton;

namespace dlo {

class PlainLabel;

/*! A message in the pane it concerns: what happened, what to do, perhaps one action, and a close button. Plain text
   that can be selected and wraps. Announced to screen readers as an alert. */
class Banner : public QFrame
{
    Q_OBJECT
public:
    using Kind = colours::State;

    explicit Banner(QWidget *parent = nullptr);

    //! Replaces what was shown. \a action and the \a other way are not owned; their buttons follow text and enabled
    //! state.
    void show(Kind kind, const sentences::Message &message, QAction *action = nullptr, QAction *other = nullptr);
    //! For a lasting state: what the user has closed stays closed until Message::what changes. An empty one dismisses.
    void showIfChanged(Kind kind, const sentences::Message &message, QAction *action = nullptr);
    void dismiss();
    //! False: it stays until dismiss() is called. True at first.
    void setClosable(bool closable);
    [[nodiscard]] Kind kind() const { return m_kind; }

Q_SIGNALS:
    void dismissed();

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    static void give(QToolButton *button, QAction *action);
    void applyColours();

    Kind m_kind = Kind::Info;
    QString m_state; //!< of showIfChanged()
    PlainLabel *m_text;
    PlainLabel *m_next;
    QToolButton *m_action;
    QToolButton *m_other;
    QToolButton *m_close;
};

} // namespace dlo
