// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/verification/verification.h"
#include "views/common/banner.h"

class QToolButton;

namespace dlo {

class PlainLabel;

//! The result of an action: a banner with the full text, or one line that expands to it.
class VerdictBanner : public QWidget
{
    Q_OBJECT
public:
    explicit VerdictBanner(QWidget *parent = nullptr);

    //! \a action is not owned and may be null.
    void showFull(Banner::Kind kind, const sentences::Message &message, QAction *action);
    //! Only for a success that needs no attention.
    void showSummary(const QString &summary, const sentences::Message &message, QAction *action);
    //! Adds whether the redrive has held, until the next result is shown.
    void showVerification(const Verification &verification);
    void dismiss();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void applyColours();

    QWidget *m_line;
    PlainLabel *m_summary;
    QToolButton *m_action;
    QToolButton *m_details;
    Banner *m_full;
    PlainLabel *m_verification;
    Verification::State m_state = Verification::State::Waiting;
};

} // namespace dlo
