// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/progresspane.h"
#include "brokers/moves.h"

#include <QPointer>

class QProgressBar;
class QPushButton;

namespace dlo {

class Banner;
class PlainLabel;
class Session;

/*! How far a move is that the broker carries out, with a button that stops it where the broker can. objectName
 * "moveProgress". */
class MovePane final : public ProgressPane
{
    Q_OBJECT
public:
    MovePane(const QString &queue, Session *session, QWidget *parent);

    [[nodiscard]] bool isOpen() const override;
    [[nodiscard]] RunStatus status() const override;
    [[nodiscard]] Controls controls() const override;
    void stop() override;

private:
    void buildLayout();
    [[nodiscard]] std::optional<MoveTask> task() const;
    void reflect();
    void reflectNotes(const MoveTask &task);
    void reflectEnding(const MoveTask &task);

    QString m_queue;
    QPointer<Session> m_session;
    Banner *m_banner;
    PlainLabel *m_what;
    QProgressBar *m_bar;
    PlainLabel *m_text;
    PlainLabel *m_note;
    QPushButton *m_stop;
    QString m_stopTrouble;
    QString m_ending; //!< what the banner says
};

} // namespace dlo
