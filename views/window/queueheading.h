// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPointer>
#include <QWidget>

namespace dlo {

class ChangeTracker;
class PlainLabel;
class Session;

//! The name of the listed queue, its depth, and the change since the user last looked.
class QueueHeading final : public QWidget
{
    Q_OBJECT
public:
    explicit QueueHeading(const ChangeTracker &changes, QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none
    void setFiguresVisible(bool visible);

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();
    [[nodiscard]] QString title() const;
    [[nodiscard]] QString depthText() const;

    const ChangeTracker &m_changes;
    QPointer<Session> m_session;
    PlainLabel *m_title;
    PlainLabel *m_depth;
    PlainLabel *m_change;
    PlainLabel *m_since;
    bool m_hasFigures = true;
};

} // namespace dlo
