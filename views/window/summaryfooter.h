// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/latestjob.h"
#include "repeats/latestredrive.h"

#include <QWidget>

namespace dlo {

class PlainLabel;
class RunCard;
class Session;

/*! The last lines of a queue's Summary: its last redrive, unless the run card shows that, and its next expiry, unless
    that is near enough for a warning. It works only while it is visible. */
class SummaryFooter final : public QWidget
{
    Q_OBJECT
public:
    SummaryFooter(Journal &journal, const RunCard &runCard, QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void refresh();
    void findNextExpiry();
    [[nodiscard]] QString redriveText() const;

    const RunCard &m_runCard;
    QPointer<Session> m_session;
    LatestRedrive m_latest;
    LatestJob<std::optional<EpochMs>> m_expirySearch;
    std::optional<EpochMs> m_nextExpiry;
    bool m_hasListChanged = true;
    PlainLabel *m_redrive;
    PlainLabel *m_expiry;
    QTimer m_tick;
};

} // namespace dlo
